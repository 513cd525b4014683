/** Reads the keys of a properties file, with the extensions of Spring Boot's OriginTrackedPropertiesLoader. */

import { configFileMessages } from '../../messages/config-file.ts';
import {
  findDocumentSeparators,
  readPropertyLines,
  splitPropertyLine,
  unescapeProperty,
  type PropertyLine,
} from '../../values/properties-text.ts';
import { isMisreadAsLatin1, type PropertiesFile } from '../../values/text-file.ts';
import { InvalidExportTextError } from '../format/invalid-text.ts';
import { createBadExportError } from '../format/layout.ts';
import { assertKeyLength, assertZnodeCount, splitPropertyName, type ConfigKey } from './keys.ts';

const JSON_OR_XML_START = /^\s*(?:<\?xml |\{\s*(?:\n|"[^"\n]*"\s*:))/;
const YAML_PARENT = /^[^\s=][^=]*:\s*$/;
const YAML_CHILD = /^(?:[ \t][^=]*:(?:\s|$)| *- )/;

/** Any text is a valid properties file, so another format would be imported as meaningless keys. */
function rejectOtherFormats(text: string): void {
  if (JSON_OR_XML_START.test(text)) throw createBadExportError(1, configFileMessages.notProperties());
  const lines = text.split('\n');
  let followsParent = false;
  for (const { line, isComment } of readPropertyLines(text)) {
    if (isComment) continue;
    const raw = lines[line - 1] ?? '';
    if (followsParent && YAML_CHILD.test(raw)) throw createBadExportError(line, configFileMessages.notProperties());
    followsParent = YAML_PARENT.test(raw);
  }
}

/** Returns the keys of each document. */
export function readPropertiesDocuments(file: PropertiesFile): ConfigKey[][] {
  // Each of several concatenated files may start with a byte order mark.
  const text = file.text.replace(/^\ufeff/gm, '');
  rejectOtherFormats(text);
  const documents: ConfigKey[][] = [];
  let keyCount = 0;
  let startsDocument = true;
  const separators = findDocumentSeparators(text);
  for (const each of readPropertyLines(text)) {
    startsDocument ||= separators.has(each.line);
    if (each.isComment) continue;
    // Java would read an entry in GBK or UTF-8 as Latin-1 too, and its garbled text would end up in a znode.
    if (file.isLatin1 && isMisreadAsLatin1(each.text)) throw new InvalidExportTextError(each.line);
    if (startsDocument) documents.push([]);
    startsDocument = false;
    for (const key of readEntry(each)) {
      assertZnodeCount(++keyCount, each.line);
      documents.at(-1)?.push(key);
    }
  }
  return documents;
}

function* readEntry({ text, line }: PropertyLine): Generator<ConfigKey> {
  const unescape = (raw: string): string => {
    const decoded = unescapeProperty(raw);
    if (decoded === null) throw createBadExportError(line, configFileMessages.invalidEscape());
    return decoded;
  };
  const toKey = (name: string, raw: string): ConfigKey => {
    assertKeyLength([name], line);
    return { names: splitPropertyName(name), value: unescape(raw), line };
  };
  const [rawKey, rawValue] = splitPropertyLine(text);
  const key = unescape(rawKey).replace(/^ +|(?<! ) +$/g, '');
  if (!key.endsWith('[]')) yield toKey(key, rawValue);
  else for (const [index, item] of splitList(rawValue).entries()) yield toKey(`${key.slice(0, -2)}[${index}]`, item);
}

/** Splits the value of `name[]=a,b` at its unescaped commas. A final comma starts no item. */
function splitList(raw: string): string[] {
  const items: string[] = [];
  let start = 0;
  for (const { 0: token, index } of raw.matchAll(/\\.|,/g)) {
    if (token !== ',') continue;
    items.push(raw.slice(start, index));
    start = index + 1;
  }
  if (start < raw.length || items.length === 0) items.push(raw.slice(start));
  return items.map((item) => item.replace(/^[ \t\f]+/, ''));
}
