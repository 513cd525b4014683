/**
 * An element is a map whose `tag` is the element's name. It has an entry such as `@id` for each attribute, and last the
 * entry XML_CONTENT_KEY, which is the list of its child elements and texts. Comments, processing instructions and the
 * whitespace between elements are left out.
 */

import { parseXml, XmlElement, XmlError, XmlText } from '@rgrove/parse-xml';
import {
  catchDeepNesting,
  extendPath,
  ROOT_PATH,
  XML_CONTENT_KEY,
  type Field,
  type FieldEntry,
  type FieldParser,
  type LinkedPath,
} from './model.ts';

/** Matches the next attribute of a well-formed start tag, such as ` id = "a"`. */
const ATTRIBUTE = /(\s+)([^\s=>]+)\s*=\s*("[^"]*"|'[^']*')/gy;

export const parseXmlFields: FieldParser = (text) =>
  catchDeepNesting(() => {
    try {
      // The parser needs quadratic time for CRLF line endings, so each CR is read as a space. That keeps the offsets.
      const { root } = parseXml(text.replaceAll('\r', ' '), { includeOffsets: true, ignoreUndefinedEntities: true });
      return root === null ? null : [readElement(text, root, ROOT_PATH)];
    } catch (error) {
      if (error instanceof XmlError) return null;
      throw error;
    }
  });

function readElement(text: string, element: XmlElement, path: LinkedPath): Field {
  // The parser gives Infinity for the end of a text that contains a surrogate pair.
  const range = { start: element.start, end: Math.min(element.end, text.length) };
  const nameRange = { start: range.start + 1, end: range.start + 1 + element.name.length };

  const contentPath = extendPath(path, XML_CONTENT_KEY);
  const items = readContent(text, element, contentPath);
  const contentRange = { start: items[0]?.range.start ?? range.end, end: items.at(-1)?.range.end ?? range.end };
  const content: Field = { kind: 'list', path: contentPath, range: contentRange, items };

  const entries = readAttributes(text, element, nameRange.end, path);
  entries.push({ key: XML_CONTENT_KEY, keyRange: nameRange, value: content });
  return { kind: 'map', path, range, tag: element.name, entries };
}

/** The parser gives the values of attributes, but not their offsets. */
function readAttributes(text: string, element: XmlElement, from: number, parent: LinkedPath): FieldEntry[] {
  ATTRIBUTE.lastIndex = from;

  return Array.from(text.matchAll(ATTRIBUTE), ({ 0: whole, 1: gap = '', 2: name = '', 3: quoted = '', index }) => {
    const key = `@${name}`;
    const keyStart = index + gap.length;
    const end = index + whole.length;
    const value: Field = {
      kind: 'scalar',
      path: extendPath(parent, key),
      range: { start: end - quoted.length, end },
      type: 'string',
      style: quoted.startsWith('"') ? 'double' : 'single',
      value: element.attributes[name] ?? '',
    };
    return { key, keyRange: { start: keyStart, end: keyStart + name.length }, value };
  });
}

function readContent(text: string, { children }: XmlElement, parent: LinkedPath): Field[] {
  const items: Field[] = [];

  for (const child of children) {
    const path = extendPath(parent, items.length);
    if (child instanceof XmlElement) {
      items.push(readElement(text, child, path));
    } else if (child instanceof XmlText && child.text.trim() !== '') {
      const range = { start: child.start, end: child.end };
      items.push({ kind: 'scalar', path, range, type: 'string', style: 'plain', value: child.text });
    }
  }

  return items;
}
