/**
 * `clientPort=2181 # for clients`: in a properties file a comment has a line of its own, and what stands behind a value
 * belongs to it. That is seldom meant.
 */

import { parseProperties } from './properties.ts';

const COMMENT = /\s#/;
/** They may hold anything. */
const SECRET = /password$/i;

/** The keys whose values go on with what looks like a comment. */
export function keysWithComments(text: string): string[] {
  return [...parseProperties(text)].flatMap(([key, value]) => (COMMENT.test(value) && !SECRET.test(key) ? [key] : []));
}

/** What was wrong with a value, with a word on the comment behind it, if there is one. */
export function withWordOnComments(message: string): string {
  return COMMENT.test(message)
    ? `${message}. What stands behind a # belongs to the value: comments have lines of their own`
    : message;
}
