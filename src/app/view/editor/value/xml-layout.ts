/**
 * XML laid out and packed. In: text. Out: text, or null where it is not well-formed. Must hold: only space between tags
 * comes or goes, and only where an element holds nothing but other elements: what an element says stays as it is.
 */

import { indentOf } from '../../../../core/values/json-text.ts';
import { xmlProblem } from './xml-text.ts';

/** All parts of a well-formed text: comment, CDATA, instruction, document type, end tag, tag, text. */
const PART =
  /<!--[\s\S]*?-->|<!\[CDATA\[[\s\S]*?\]\]>|<\?[\s\S]*?\?>|<!DOCTYPE(?:[^[>]|\[[\s\S]*?\])*>|<\/[^>]*>|<(?:"[^"]*"|'[^']*'|[^'">])*>|[^<]+/g;
const PRESERVES = /\sxml:space\s*=\s*["']preserve["']/;

interface Part {
  readonly text: string;
  readonly kind: 'open' | 'close' | 'text' | 'other';
  /** Of a start tag: its element is copied as it is, with all that is in it. */
  verbatim: boolean;
}

/** The same XML with each element that holds only elements over several lines. */
export const formatXml = (text: string, lineBreak = '\n'): string | null =>
  layOut(text, (depth) => lineBreak + indentOf(depth));

/** The same XML without space between tags. */
export const minifyXml = (text: string): string | null => layOut(text, () => '');

/** @param between what stands between two parts, at a depth */
function layOut(text: string, between: (depth: number) => string): string | null {
  if (xmlProblem(text) !== null) return null;
  const out: string[] = [];
  let depth = 0;
  /** How deep we are in what is copied as it is. */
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
