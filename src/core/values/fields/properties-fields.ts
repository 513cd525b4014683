import { findDocumentSeparators, readPropertyLines, splitPropertyLine, unescapeProperty } from '../properties-text.ts';
import { extendPath, ROOT_PATH, type Field, type FieldEntry, type FieldParser } from './model.ts';

/** Matches the line continuations at an offset, with the indentation that follows them. */
const CONTINUATIONS = /(?:\\(?:\r\n?|\n)[ \t\f]*)*/y;
const INDENTATION = /[ \t\f]*/y;

/** Returns one flat map for each document. Its keys are as they are written, and `splitDottedKey` gives their steps. */
export const parsePropertiesFields: FieldParser = (text) => {
  const lineStarts = [0, ...Array.from(text.matchAll(/\r\n?|\n/g), (match) => match.index + match[0].length)];
  const separators = findDocumentSeparators(text);
  const documents: Field[] = [];
  let entries: FieldEntry[] = [];

  function endDocument(end: number): void {
    documents.push({ kind: 'map', path: ROOT_PATH, range: { start: documents.at(-1)?.range.end ?? 0, end }, entries });
    entries = [];
  }

  for (const { text: joined, isComment, line } of readPropertyLines(text)) {
    const lineStart = lineStarts[line - 1] ?? 0;
    if (isComment) {
      if (separators.has(line)) endDocument(lineStart);
      continue;
    }

    const entry = readEntry(text, skip(INDENTATION, text, lineStart), joined);
    if (entry === null) return null;
    entries.push(entry);
  }

  endDocument(text.length);
  return documents;
};

/** @param joined The entry that begins at `start`, without its line continuations. */
function readEntry(text: string, start: number, joined: string): FieldEntry | null {
  const [rawKey, rawValue] = splitPropertyLine(joined);
  const key = unescapeProperty(rawKey);
  const value = unescapeProperty(rawValue);
  if (key === null || value === null) return null;

  const keyEnd = advance(text, start, rawKey.length);
  const separatorEnd = advance(text, keyEnd, joined.length - rawKey.length - rawValue.length);
  const valueStart = rawValue === '' ? separatorEnd : skip(CONTINUATIONS, text, separatorEnd);
  const range = { start: valueStart, end: advance(text, valueStart, rawValue.length) };

  return {
    key,
    keyRange: { start, end: keyEnd },
    value: { kind: 'scalar', path: extendPath(ROOT_PATH, key), range, type: 'string', style: 'plain', value },
  };
}

function skip(pattern: RegExp, text: string, from: number): number {
  pattern.lastIndex = from;
  pattern.test(text);
  return pattern.lastIndex;
}

/** Returns the offset after `count` characters of an entry. Line continuations do not count. */
function advance(text: string, from: number, count: number): number {
  let at = from;
  for (let left = count; left > 0;) {
    if (text[at] === '\\') at = skip(CONTINUATIONS, text, at);
    const length = text[at] === '\\' ? 2 : 1;
    at += length;
    left -= length;
  }
  return at;
}
