/**
 * Pretty-prints and minifies XML. Both functions return null if the text is not well-formed. They change only the
 * whitespace between tags, and only in elements that contain nothing but other elements. Text content is therefore
 * never altered.
 */

import { getIndentForDepth } from '#core/values/json-text.ts';
import { findXmlSyntaxProblem } from '#core/values/syntax/xml-text.ts';

/**
 * Matches one token of well-formed XML: a comment, CDATA section, processing instruction, doctype, end tag, start tag
 * or text.
 */
const XML_TOKEN =
  /<!--[\s\S]*?-->|<!\[CDATA\[[\s\S]*?\]\]>|<\?[\s\S]*?\?>|<!DOCTYPE(?:[^[>]|\[[\s\S]*?\])*>|<\/[^>]*>|<(?:"[^"]*"|'[^']*'|[^'">])*>|[^<]+/g;
const PRESERVE_SPACE = /\sxml:space\s*=\s*["']preserve["']/;

interface XmlToken {
  readonly text: string;
  readonly kind: 'open' | 'close' | 'text' | 'other';
  /** For a start tag, whether the whole element is copied unchanged. */
  verbatim: boolean;
}

/** Pretty-prints XML. Each element that contains only elements is split over several lines. */
export const formatXml = (text: string, lineBreak = '\n'): string | null =>
  reformat(text, (depth) => lineBreak + getIndentForDepth(depth));

/** Removes the whitespace between tags. */
export const minifyXml = (text: string): string | null => reformat(text, () => '');

/**
 * Rebuilds XML with new whitespace between its tags. Returns null if the XML is not well-formed.
 *
 * @param separator Returns the text to insert between two tokens at a given depth.
 */
function reformat(text: string, separator: (depth: number) => string): string | null {
  if (findXmlSyntaxProblem(text) !== null) return null;
  const out: string[] = [];
  let depth = 0;
  /** The nesting depth inside an element that is being copied unchanged. */
  let verbatimDepth = 0;
  for (const token of tokenize(text)) {
    const { kind } = token;
    if (verbatimDepth > 0) {
      out.push(token.text);
      if (kind === 'open') verbatimDepth++;
      else if (kind === 'close') verbatimDepth--;
      continue;
    }
    if (kind === 'text') continue;
    if (kind === 'close') depth--;
    if (out.length > 0) out.push(separator(depth));
    out.push(token.text);
    if (kind !== 'open') continue;
    if (token.verbatim) verbatimDepth = 1;
    else depth++;
  }
  return out.join('');
}

function tokenize(text: string): XmlToken[] {
  const open: { token: XmlToken; elements: number; hasText: boolean }[] = [];
  return (text.match(XML_TOKEN) ?? []).map((source) => {
    const token: XmlToken = { text: source, kind: kindOf(source), verbatim: false };
    const parent = open.at(-1);
    if (token.kind === 'close') {
      open.pop();
      if (parent !== undefined)
        parent.token.verbatim = parent.hasText || parent.elements === 0 || PRESERVE_SPACE.test(parent.token.text);
      return token;
    }
    if (parent !== undefined) {
      if (token.kind === 'text' ? source.trim() !== '' : source.startsWith('<![CDATA[')) parent.hasText = true;
      else if (token.kind !== 'text') parent.elements++;
    }
    if (token.kind === 'open') open.push({ token, elements: 0, hasText: false });
    return token;
  });
}

function kindOf(source: string): XmlToken['kind'] {
  if (!source.startsWith('<')) return 'text';
  if (source.startsWith('</')) return 'close';
  return /^<[!?]/.test(source) || source.endsWith('/>') ? 'other' : 'open';
}
