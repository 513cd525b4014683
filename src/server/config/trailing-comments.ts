/**
 * Detects trailing comments such as `clientPort=2181 # for clients`. In a properties file, that text is part of the
 * value, which the author rarely intends.
 */

import { parseJavaProperties } from './java-properties.ts';

const TRAILING_COMMENT = /\s#/;
/** Passwords are exempt from the check, because they may contain any character. */
const PASSWORD_KEY = /password$/i;

/** Returns the keys whose values end in text that looks like a comment. */
export function findKeysWithTrailingComments(text: string): string[] {
  return [...parseJavaProperties(text)].flatMap(([key, value]) =>
    TRAILING_COMMENT.test(value) && !PASSWORD_KEY.test(key) ? [key] : [],
  );
}

/** Appends a hint to an error message if the invalid value seems to include a trailing comment. */
export function appendTrailingCommentHint(message: string): string {
  return TRAILING_COMMENT.test(message)
    ? `${message}. The text after # is part of the value. Put comments on separate lines`
    : message;
}
