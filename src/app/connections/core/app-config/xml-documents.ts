/** Reads XML into the same kind of tree as YAML. Attributes and child elements both become fields. */

import { parseXml, XmlElement, XmlError } from '@rgrove/parse-xml';
import { createLineFinder } from '#core/base/line-finder.ts';
import { LocatedText, type ParsedDocuments } from './documents.ts';

const PROLOG = /^\s*<\?xml\s[^>]*>|<!DOCTYPE[^<>[]*(?:\[[^[\]]*\]\s*)?>/g;

export function parseXmlDocuments(text: string): ParsedDocuments {
  // A copied fragment can have several top-level elements, so it needs a root. The line numbers must not change.
  const content = `<fragment>${text.replace(PROLOG, (prolog) => prolog.replace(/[^\n]/g, ''))}</fragment>`;
  const findLine = createLineFinder(content);
  try {
    const { root } = parseXml(content, { ignoreUndefinedEntities: true, includeOffsets: true });
    return { documents: root === null ? [] : [toTree(root, findLine)], problem: null };
  } catch (error) {
    // A RangeError means that the elements are nested too deeply.
    if (!(error instanceof XmlError || error instanceof RangeError)) throw error;
    const line = error instanceof XmlError ? error.line : 1;
    return { documents: [], problem: { kind: 'syntax', format: 'XML', line } };
  }
}

function toTree(element: XmlElement, findLine: (offset: number) => number): unknown {
  const { attributes } = element;
  const locate = (value: string): LocatedText => new LocatedText(value, findLine(element.start));
  const children = element.children.filter((child) => child instanceof XmlElement);
  const text = children.length === 0 ? element.text.trim() : '';
  // ClickHouse reads such an element from an environment variable, and uses its text as the default.
  const variable = attributes['from_env'];
  if (variable !== undefined) return locate(text === '' ? `\${${variable}}` : `\${${variable}:${text}}`);
  if (text !== '' && (attributes['name'] ?? attributes['key']) === undefined) return locate(text);
  const fields = new Map<string, unknown[]>(Object.entries(attributes).map(([name, value]) => [name, [locate(value)]]));
  if (text !== '') fields.set('value', [locate(text)]);
  for (const child of children) {
    const name = child.name.replace(':', '.');
    if (!fields.has(name)) fields.set(name, []);
    fields.get(name)?.push(toTree(child, findLine));
  }
  return Object.fromEntries([...fields].map(([name, values]) => [name, values.length === 1 ? values[0] : values]));
}
