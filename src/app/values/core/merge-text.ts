/** Merges two edits of a text, setting by setting. A list is one setting, and whatever is unclear is a conflict. */

import { diff3Merge } from 'node-diff3';
import { unescapeProperty } from '#core/values/properties-text.ts';
import { detectTextKind, type TextValueKind } from '#core/values/text-kind.ts';

/** The merge blocks the window, and its time can grow with the square of the number of siblings. */
export const MAX_MERGE_SIBLINGS = 5_000;
const MAX_DEPTH = 32;
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|(?<!\s)\s*[[\]{},]/g;
/** Matches the end of a line that is neither blank, a comment nor continued. */
const LINE_END = /(?=\r?\n)(?<![^\\]\\)(?<=^[ \t]*[^\s#!].*)/m;
/** Captures the whitespace, comments and comma before a setting, and its name. */
const SETTING = /^((?:[\s,]|[#!].*)*)(?:export )?("[^"\n]*"|<\S+ (?:name|key|id)=(?:"[^"]*"|'[^']*')|[^\s=:>]*)/;
/** Captures the name of a Hadoop-style property, which is a child element. */
const PROPERTY_NAME = /^<property>[^]*?<name>([^<]*)/;

/** A line with a higher level belongs to the one before it, as does a list item or a closing tag at its indentation. */
function parseSetting(text: string, kind: TextValueKind) {
  const [, lead = '', name = ''] = SETTING.exec(text) ?? [];
  const indent = kind === 'json' || kind === 'properties' ? 0 : lead.length - lead.lastIndexOf('\n') - 1;
  const level = /^(?:\[.+\]|---)$/.test(name) ? -1 : indent + Number(/^(?:-$|[\]}]|<\/)/.test(name)) / 2;
  const rest = text.slice(lead.length);
  const label = PROPERTY_NAME.exec(rest)?.[1]?.trim() ?? '';
  // The lines `hosts[0].name` and `hosts[1].weight` belong to one list.
  const key = (unescapeProperty(name.replace(/["']/g, '')) ?? name).replace(/(?<=.)\[\d+\].*/, '');
  return { lead, rest, level, id: `${level} ${key} ${label}` };
}

/** Cuts the outermost object around its fields. A list counts as two levels, so it is never cut. */
function splitJson(text: string): string[] {
  const cuts = [0];
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(JSON_TOKEN)) {
    if (depth === 1 && /[,}]$/.test(token)) cuts.push(index);
    depth += { '{': 1, '}': -1, '[': 2, ']': -2 }[token.trim()] ?? 0;
    if (depth === 1 && token.endsWith('{')) cuts.push(index + token.length);
  }
  return cuts.map((start, at) => text.slice(start, cuts[at + 1])).filter(Boolean);
}

function splitLines(text: string, kind: TextValueKind, hasParentLine: boolean): string[] {
  if (hasParentLine && /^(?:-\s|.*\[\s*\n)/.test(text)) return [text];
  const settings: string[] = [];
  let current = Infinity;
  for (const [at, line] of text.split(LINE_END).entries()) {
    const { level } = parseSetting(line, kind);
    settings.push(level > current ? `${settings.pop()}${line}` : line);
    if (at > 0 || !hasParentLine) current = Math.min(current, level);
  }
  return settings;
}

/** Returns the side that differs from the base, or null if mine and theirs differ in different ways. */
function pickChanged<T>(sides: readonly T[]): T | null {
  const [base, mine, theirs] = sides.map((side) => JSON.stringify(side));
  return (mine === base ? sides[2] : theirs === base || theirs === mine ? sides[1] : null) ?? null;
}

/** The sides are the base, mine and theirs. Settings of the same name form a list. Returns null for a conflict. */
export function mergeText(sides: readonly string[], kind = detectTextKind(sides[0] ?? ''), depth = 0): string | null {
  const lists = sides.map((text) => (kind === 'json' ? splitJson(text) : splitLines(text, kind, depth > 0)));
  if (depth > MAX_DEPTH || lists.some(({ length }) => length > MAX_MERGE_SIBLINGS || (depth > 0 && length < 2)))
    return null;
  const ids = lists.map((list) => list.map((text) => parseSetting(text, kind).id));
  const byId = new Map(ids.flat().map((id) => [id, sides.map((): string[] => [])]));
  lists.forEach((list, side) => list.forEach((text, at) => byId.get(ids[side]?.[at] ?? '')?.[side]?.push(text)));
  function mergeSetting(texts: string[][]): (string | null)[] {
    if (texts.some(({ length }) => length !== 1)) return [null];
    const parsed = texts.flat().map((text) => parseSetting(text, kind));
    const lead = pickChanged(parsed.map((each) => each.lead));
    const rests = parsed.map((each) => each.rest);
    const rest = pickChanged(rests) ?? mergeText(rests, kind, depth + 1);
    return [lead === null || rest === null ? null : lead + rest];
  }
  const merged = new Map(Array.from(byId, ([id, texts]) => [id, pickChanged(texts) ?? mergeSetting(texts)]));
  // JSON fields have no order, so both sides may add some in one place.
  const parts = diff3Merge(ids[1] ?? [], ids[0] ?? [], ids[2] ?? [])
    .flatMap(
      ({ ok, conflict }) => ok ?? (kind === 'json' && !conflict?.o.length ? [conflict?.b, conflict?.a].flat() : ''),
    )
    .map((id = '') => merged.get(id)?.shift() ?? null);
  return parts.includes(null) || [...merged.values()].flat().length > 0 ? null : parts.join('');
}
