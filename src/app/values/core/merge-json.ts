/** Merges two edits of one-line JSON, field by field. Names and values keep their spelling. */

import {
  detectSingleLineJsonStyle,
  formatSingleLineJson,
  minifyJson,
  visitJsonTokens,
} from '#core/values/json-text.ts';
import { mergeText } from './merge-text.ts';

/** Each level reads its text again. */
const MAX_DEPTH = 32;

/** Splits a minified object or list into its members. A name includes its colon, and is empty in a list. */
function listMembers(text: string): [name: string, value: string][] {
  const members: [string, string][] = [];
  let depth = 0;
  let nameStart = 1;
  let valueStart = 1;
  visitJsonTokens(text, ({ kind, start, end }) => {
    if (depth === 1 && kind === ':') valueStart = end;
    if (depth === 1 && ',]}'.includes(kind) && start > valueStart) {
      members.push([text.slice(nameStart, valueStart), text.slice(valueStart, start)]);
      nameStart = valueStart = end;
    }
    depth += Number('[{'.includes(kind)) - Number(']}'.includes(kind));
  });
  return members;
}

/** The sides are the base, mine and theirs. An empty text stands for a missing field, and null for a conflict. */
function mergeValue(sides: readonly string[], depth: number): string | null {
  const [base = '', mine = '', theirs = ''] = sides;
  if (mine === base) return theirs;
  if (theirs === base || theirs === mine) return mine;
  // A list of scalars, such as the replicas of a partition, is one value.
  if (sides.every((text) => text.startsWith('[{'))) {
    const toLines = (text: string): string =>
      listMembers(text)
        .map(([, value]) => value)
        .join('\n');
    const lines = mergeText(toLines(base), toLines(mine), toLines(theirs));
    return lines === null ? null : `[${lines.replaceAll('\n', ',')}]`;
  }
  if (depth === MAX_DEPTH || !sides.every((text) => text.startsWith('{'))) return null;
  const members = sides.map(listMembers);
  const fields = members.map((each) => new Map(each));
  const hasDuplicateName = fields.some(({ size }, at) => size !== members[at]?.length);
  const [baseNames = [], myNames = [], theirNames = []] = fields.map((each) => [...each.keys()]);
  const names = baseNames.join() === theirNames.join() ? [...myNames, ...theirNames] : [...theirNames, ...myNames];
  const merged = Array.from(new Set(names), (name) => {
    const value = mergeValue(
      fields.map((each) => each.get(name) ?? ''),
      depth + 1,
    );
    return value && name + value;
  });
  const hasTwoSpellings = new Set(names.map((name): unknown => JSON.parse(name.slice(0, -1)))).size < merged.length;
  return hasDuplicateName || hasTwoSpellings || merged.includes(null) ? null : `{${merged.filter(Boolean).join()}}`;
}

/** Returns null if both sides have changed the same field, or if a text's layout could not be restored exactly. */
export function mergeOneLineJson(...sides: [base: string, mine: string, theirs: string]): string | null {
  const [base, mine, theirs] = sides.map(detectSingleLineJsonStyle);
  if (!base || !mine || !theirs) return null;
  const merged = mergeValue(
    sides.map((text) => minifyJson(text) ?? ''),
    0,
  );
  return merged && formatSingleLineJson(merged, mine.gap === base.gap && mine.tail === base.tail ? theirs : mine);
}
