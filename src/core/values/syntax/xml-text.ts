/**
 * Checks whether a text is well-formed XML 1.0. The parser skips the content of a DTD, so it never expands a declared
 * entity and never fetches anything.
 */

import { parseXml, XmlError } from '@rgrove/parse-xml';
import { offsetToLineColumn, type TextSyntaxProblem } from '../json-text.ts';

export type XmlErrorKind =
  | 'empty'
  | 'text'
  | 'tag'
  | 'attribute'
  | 'doubled'
  | 'mismatch'
  | 'unclosed'
  | 'reference'
  | 'comment'
  | 'roots'
  | 'declaration'
  | 'character'
  | 'deep';
export type XmlSyntaxProblem = TextSyntaxProblem<XmlErrorKind>;

/** Maps the XML parser's error messages to error kinds, because the parser has no error codes. The first match wins. */
const FAULTS_BY_MESSAGE: readonly (readonly [RegExp, XmlErrorKind])[] = [
  [/^Duplicate attribute/, 'doubled'],
  [/^(Attribute value|Unclosed (attribute|start tag)|Unescaped `<`|Value of the `xml:space`)/, 'attribute'],
  [/^Unclosed end tag/, 'tag'],
  [/^(Unterminated reference|Invalid character reference|Character reference|Named entity)/, 'reference'],
  [/^Unclosed (comment|CDATA)/, 'comment'],
  [/^(Invalid character \(|The string `--`|Element content may not)/, 'character'],
];
/**
 * Matches the XML parser's generic error messages, which only say that parsing stopped. For these messages, the real
 * cause is derived from the text at the error position.
 */
const UNEXPECTED_CONTENT = /^(Missing end tag|Root element is missing|Extra content)/;

/** Returns the first reason why a text is not well-formed XML, or null if it is well-formed. */
export function findXmlSyntaxProblem(text: string): XmlSyntaxProblem | null {
  try {
    // Replace each CR with a space, because the parser needs quadratic time for text with CRLF line endings. XML allows
    // a space wherever it allows CR, and the error offsets stay the same.
    parseXml(text.replaceAll('\r', ' '), { resolveUndefinedEntity: acceptEntityName });
    return null;
  } catch (error) {
    // An error that is not an XmlError must be a stack overflow, because the parser is recursive. The error class for a
    // stack overflow differs between browsers, so it cannot be checked directly.
    if (!(error instanceof XmlError)) return { fault: 'deep', at: 0, line: 1, column: 1 };
    const at = toUtf16Offset(text, error.pos);
    return { fault: classifyError(error.message, text.slice(at)), at, ...offsetToLineColumn(text, at) };
  }
}

/** Accepts any entity reference with a valid name and leaves it unchanged, because a DTD may declare any entity. */
const acceptEntityName = (reference: string): string | null => (/^&[^\d.;-]/.test(reference) ? reference : null);

/**
 * Determines the kind of an XML error from the parser's message.
 *
 * @param rest The text from the position of the error onwards.
 */
function classifyError(message: string, rest: string): XmlErrorKind {
  if (!UNEXPECTED_CONTENT.test(message)) {
    return FAULTS_BY_MESSAGE.find(([pattern]) => pattern.test(message))?.[1] ?? 'declaration';
  }
  if (rest.startsWith(']]>')) return 'character';
  if (!rest.startsWith('<')) {
    if (message.startsWith('Missing end tag')) return 'unclosed';
    return rest === '' ? 'empty' : 'text';
  }
  if (rest.startsWith('</')) return 'mismatch';
  if (rest.startsWith('<!DOCTYPE')) return 'declaration';
  return message.startsWith('Extra content') && /^<[\p{L}_:]/u.test(rest) ? 'roots' : 'tag';
}

/**
 * Converts an offset in code points, as the parser reports it, to an offset in UTF-16 units, as the editor needs it.
 */
function toUtf16Offset(text: string, codePoints: number): number {
  let offset = 0;
  for (let count = 0; count < codePoints; count++) offset += (text.codePointAt(offset) ?? 0) > 0xffff ? 2 : 1;
  return offset;
}
