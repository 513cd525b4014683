/**
 * Extracts a container's environment variables from an env file, a `docker run -e` command, a Compose file, a
 * Kubernetes manifest, or the JSON output of `docker inspect` or `kubectl get`. References to other variables are not
 * expanded.
 */

import { memberOf, textOf } from './found.ts';

/** Environment variables by name. A value is null if it is defined elsewhere (`${OTHER}`, `valueFrom`). */
export type Variables = Map<string, string | null>;

const DEPTH_MAX = 16;
const OPTION = /(?:^|\s)(?:-e|--env)[ \t=]+((?:"[^"]*"|'[^']*'|[^\s"'])+)/g;
const ASSIGNMENT = /^["']?([\w-]+)["']?[ \t]*[=:](.*)$/;

/** Collects the environment variables at any depth of a JSON document. */
export function variablesOfJson(json: unknown, found: Variables = new Map(), depth = 0): Variables {
  if (typeof json !== 'object' || json === null || depth > DEPTH_MAX) return found;
  if (textOf(json, 'name') !== '')
    found.set(textOf(json, 'name'), memberOf(json, 'value') === undefined ? null : textOf(json, 'value'));
  for (const [key, value] of Object.entries(json)) {
    if (typeof value !== 'string') variablesOfJson(value, found, depth + 1);
    else if (!Array.isArray(json)) found.set(key, value);
    else if (value.includes('=')) found.set(value.slice(0, value.indexOf('=')), value.slice(value.indexOf('=') + 1));
  }
  return found;
}

/**
 * Collects the environment variables in a text. Each is either an assignment on one line, or a `name:` line followed by
 * a `value:` line.
 */
export function variablesOfText(text: string): Variables {
  const found: Variables = new Map();
  const lines = text
    .split(/[\r\n]+/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
  let named: string | null = null;
  for (const assignment of lines.flatMap(assignmentsOf)) {
    const [, key, written = ''] = ASSIGNMENT.exec(assignment) ?? [];
    if (key === undefined) continue;
    const value = valueOf(written.trim());
    if (key === 'name' && value !== null) found.set(value, null);
    else found.set(key === 'value' ? (named ?? key) : key, value);
    named = key === 'name' ? value : null;
  }
  return found;
}

function assignmentsOf(line: string): string[] {
  const options = [...line.matchAll(OPTION)].map(([, word = '']) => word);
  const words = options.length > 0 ? options : [line.replace(/^(?:-|export|ENV)\s+/, '')];
  // "NAME=value" becomes NAME="value".
  return words.map((word) => word.replace(/^(["'])([\w-]+=)/, '$2$1'));
}

function valueOf(written: string): string | null {
  const single = /^'((?:[^']|'')*)'/.exec(written)?.[1];
  if (single !== undefined) return single.replaceAll("''", "'");
  const value =
    /^"((?:[^"\\]|\\.)*)"/.exec(written)?.[1]?.replace(/\\(["\\])/g, '$1') ??
    written.replace(/(^|\s)#(\s.*|$)|\s#.*/, '').trim();
  return /\$[{(]|(^|:)\$[A-Z_]+$|\{\{|^[>|][+-]?$/.test(value) ? null : value;
}
