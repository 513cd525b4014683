/** Detects whether a text is JSON, XML, YAML or Java properties. */

import { findJsonSyntaxProblem } from './json-text.ts';

export type TextValueKind = 'json' | 'xml' | 'yaml' | 'properties' | 'text';

/**
 * The number of UTF-16 code units that format detection examines. JSON is an exception: it is validated in full, up to
 * MAX_JSON_VALIDATION_LENGTH.
 */
const DETECTION_SAMPLE_LENGTH = 4096;
const MAX_JSON_VALIDATION_LENGTH = 2_000_000;
/** Matches an object up to its first colon, also with the punctuation that a Chinese input method types. */
const JSON_OBJECT_START = /^\s*(?:\[\s*)?\{\s*["“][^"”\n]*["”]\s*[:：]/;
/** Matches a key with its equals sign, such as `routes[0].filters[1]=`. */
const PROPERTY_START = /^\s*[\w.\-/$@]+(?:\[[^\]]*\][\w.\-/$@]*)*\s*=/;

/** Guesses the format of a text from its content. */
export function detectTextKind(text: string): TextValueKind {
  const head = text.slice(0, DETECTION_SAMPLE_LENGTH).trimStart();
  if (/^[[{]/.test(head) && looksLikeJson(text)) return 'json';
  if (/^<(\?xml|!DOCTYPE|!--|[A-Za-z_][\w.:-]*[\s/>])/.test(head)) return 'xml';
  const lines = head.split(/\r\n?|\n/).filter((line) => line.trim() !== '');
  // The last line of the sample may be incomplete.
  if (text.length > DETECTION_SAMPLE_LENGTH) lines.pop();
  if (isProperties(lines)) return 'properties';
  return isYaml(lines) ? 'yaml' : 'text';
}

function looksLikeJson(text: string): boolean {
  if (text.length > MAX_JSON_VALIDATION_LENGTH)
    return /^\s*(\{\s*("|\})|\[)/.test(text.slice(0, DETECTION_SAMPLE_LENGTH));
  const problem = findJsonSyntaxProblem(text);
  // Broken JSON still counts, so that the editor shows its error. Text after a complete value may be JSON Lines.
  return problem === null || (problem.fault !== 'trailing' && JSON_OBJECT_START.test(text));
}

/** Returns whether every line is a `key=value` pair, a comment, or a continuation after a backslash. */
function isProperties(lines: readonly string[]): boolean {
  let pairs = 0;
  let isContinuation = false;
  for (const line of lines) {
    const isPair = PROPERTY_START.test(line);
    if (isPair) pairs++;
    else if (!isContinuation && !/^\s*[#!]/.test(line)) return false;
    isContinuation = line.endsWith('\\');
  }
  return pairs > 0;
}

/**
 * Returns whether the lines look like YAML: either they start with `---`, or there are at least two and every
 * unindented line is a `key: value` pair, a list item, a comment, a document separator, a closing bracket or a template
 * tag.
 */
function isYaml(lines: readonly string[]): boolean {
  if (lines[0] !== undefined && /^---(\s|$)/.test(lines[0])) return true;
  if (lines.length < 2) return false;
  let keys = 0;
  for (const line of lines) {
    if (/^\s*(- )?["']?[\w.\-/ ]+["']?:(\s|$)/.test(line)) keys++;
    else if (!/^\s*(#|- |-$|---\s*$|[\]}]["']?\s*$|\{[{%])/.test(line) && !/^\s{2,}\S/.test(line)) return false;
  }
  return keys > 0;
}
