/**
 * Detects trailing comments such as `clientPort=2181 # for clients`. In a properties file, that text is part of the
 * value, which the author rarely intends.
 */

import { parseProperties } from './properties.ts';

const COMMENT = /\s#/;
/** Passwords are exempt from the check, because they may contain any character. */
const SECRET = /password$/i;

/** Returns the keys whose values end in text that looks like a comment. */
export function keysWithComments(text: string): string[] {
  return [...parseProperties(text)].flatMap(([key, value]) => (COMMENT.test(value) && !SECRET.test(key) ? [key] : []));
}

/** Appends a hint to an error message if the invalid value seems to include a trailing comment. */
export function withWordOnComments(message: string): string {
  return COMMENT.test(message)
    ? `${message}. What stands behind a # belongs to the value: comments have lines of their own`
    : message;
}
