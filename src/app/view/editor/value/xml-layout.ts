/**
 * Pretty-prints and minifies XML. Both return null for text that is not well-formed. Only whitespace between tags
 * changes, and only in elements that contain nothing but other elements, so text content is never altered.
 */

import { indentOf } from '../../../../core/values/json-text.ts';
import { xmlProblem } from './xml-text.ts';

/**
 * Matches one token of well-formed XML: a comment, CDATA section, processing instruction, doctype, end tag, start tag
 * or text.
 */
const PART =
  /<!--[\s\S]*?-->|<!\[CDATA\[[\s\S]*?\]\]>|<\?[\s\S]*?\?>|<!DOCTYPE(?:[^[>]|\[[\s\S]*?\])*>|<\/[^>]*>|<(?:"[^"]*"|'[^']*'|[^'">])*>|[^<]+/g;
const PRESERVES = /\sxml:space\s*=\s*["']preserve["']/;

interface Part {
  readonly text: string;
  readonly kind: 'open' | 'close' | 'text' | 'other';
  /** For a start tag, whether the whole element is copied unchanged. */
  verbatim: boolean;
}

/** Pretty-prints XML. Each element that contains only elements is split over several lines. */
export const formatXml = (text: string, lineBreak = '\n'): string | null =>
  layOut(text, (depth) => lineBreak + indentOf(depth));

/** Removes the whitespace between tags. */
export const minifyXml = (text: string): string | null => layOut(text, () => '');

/** @param separator Returns the text to insert between two tokens at a given depth. */
function layOut(text: string, between: (depth: number) => string): string | null {
  if (xmlProblem(text) !== null) return null;
  const out: string[] = [];
  let depth = 0;
  /** The nesting depth inside an element that is being copied unchanged. */
  let copied = 0;
  for (const part of partsOf(text)) {
    const { kind } = part;
    if (copied > 0) {
      out.push(part.text);
      if (kind === 'open') copied++;
      else if (kind === 'close') copied--;
      continue;
    }
    if (kind === 'text') continue;
    if (kind === 'close') depth--;
    if (out.length > 0) out.push(between(depth));
    out.push(part.text);
    if (kind !== 'open') continue;
    if (part.verbatim) copied = 1;
    else depth++;
  }
  return out.join('');
}

function partsOf(text: string): Part[] {
  const open: { part: Part; elements: number; says: boolean }[] = [];
  return (text.match(PART) ?? []).map((piece) => {
    const part: Part = { text: piece, kind: kindOf(piece), verbatim: false };
    const around = open.at(-1);
    if (part.kind === 'close') {
      open.pop();
      if (around !== undefined)
        around.part.verbatim = around.says || around.elements === 0 || PRESERVES.test(around.part.text);
      return part;
    }
    if (around !== undefined) {
      if (part.kind === 'text' ? piece.trim() !== '' : piece.startsWith('<![CDATA[')) around.says = true;
      else if (part.kind !== 'text') around.elements++;
    }
    if (part.kind === 'open') open.push({ part, elements: 0, says: false });
    return part;
  });
}

function kindOf(piece: string): Part['kind'] {
  if (!piece.startsWith('<')) return 'text';
  if (piece.startsWith('</')) return 'close';
  return /^<[!?]/.test(piece) || piece.endsWith('/>') ? 'other' : 'open';
}
