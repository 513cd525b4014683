/**
 * Parses the JSON replies of Apache's AdminServer (Commands, 3.5 and later) to `connections`, `dump`, `watches`,
 * `watches_by_path` and `configuration`. Session ids appear there as numbers that are too large for a double.
 */

import { DECIMAL_ID_PATTERN, parseDecimalSessionId } from './decimal-id.ts';
import { formatClientAddress, type ParsedConsConnection } from './parse-cons.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * Parses a reply into its fields, keeping large integers as strings.
 *
 * @returns Null if the text is not a command's reply, or reports an error.
 */
export function parseAdminServerReply(text: string): Fields | null {
  let value: unknown;
  try {
    // Quote large integers so that they keep their precision. String literals are matched first, so digits inside them
    // are not changed.
    value = JSON.parse(
      text.replace(/"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g, (token) =>
        DECIMAL_ID_PATTERN.test(token) && token.length > 15 ? `"${token}"` : token,
      ),
    );
  } catch {
    return null;
  }
  if (!isFields(value) || typeof value['command'] !== 'string' || (value['error'] ?? null) !== null) return null;
  return value;
}

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const toCount = (value: unknown): number | null => (typeof value === 'number' && value >= 0 ? value : null);

/** Parses the reply to `connections`, for both the plaintext and the secure port. */
export function parseAdminConnectionsReply(fields: Fields): ParsedConsConnection[] {
  return ['connections', 'secure_connections'].flatMap((name) => {
    const all = fields[name];
    return Array.isArray(all) ? all.filter(isFields).flatMap(parseConnection) : [];
  });
}

function parseConnection(entry: Fields): ParsedConsConnection[] {
  const [, host = '', port = ''] = /^(?:[^/]*\/)?(.+):(\d{1,5})$/.exec(String(entry['remote_socket_address'])) ?? [];
  if (port === '') return [];
  const session = parseDecimalSessionId(entry['session_id']);
  const operation = entry['last_operation'];
  return [
    {
      address: formatClientAddress(host, Number(port)),
      session: session === 0n ? null : session,
      lastOperation: typeof operation === 'string' && operation !== 'NA' ? operation : null,
      sinceMs: toCount(entry['established']),
      timeoutMs: toCount(entry['session_timeout']),
      received: toCount(entry['packets_received']),
      sent: toCount(entry['packets_sent']),
      queued: toCount(entry['outstanding_requests']),
      avgLatencyMs: toCount(entry['avg_latency']),
    },
  ];
}

/**
 * Parses the reply to `dump` into the ephemeral paths of each session. The session expiry times in the reply are
 * ignored, because they use the server's internal clock.
 */
export const parseAdminDumpEphemerals = (fields: Fields): Map<bigint, string[]> =>
  parsePathsBySession(fields['session_id_to_ephemeral_paths']);

const JSON_TOKEN = /\s*("[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]:,]|[^\s"{}[\]:,]+)/y;
/** No path is this long, and neither are the other fields of a list of watches. */
const MAX_RETAINED_LENGTH = 8_000_000;

/**
 * Returns a parser for the consecutive parts of a reply to `watches` or `watches_by_path`. No part may end within a
 * number. The parser returns the reply so far without its lists, or an empty string if the reply is invalid.
 */
export function createAdminWatchListParser(onWatch: (session: bigint, path: string) => void): (part: string) => string {
  let unparsed = '';
  let outline = '';
  let depth = 0;
  let key = '';
  const parseToken = (token: string): void => {
    if (token === '}' || token === ']') depth--;
    if (depth <= 1) outline += token;
    if (token === '{' || token === '[') depth++;
    if (depth <= 1 || '{}[]:,'.includes(token)) return;
    const value = token.startsWith('"') ? (JSON.parse(token) as string) : token;
    if (depth === 2) key = value;
    else {
      const [id, path] = key.startsWith('/') ? [value, key] : [key, value];
      const session = parseDecimalSessionId(id);
      if (session !== null && path.startsWith('/')) onWatch(session, path);
    }
  };
  let isValid = true;
  return (part) => {
    if (!isValid) return '';
    const text = unparsed + part;
    let end = 0;
    try {
      for (JSON_TOKEN.lastIndex = 0; ; end = JSON_TOKEN.lastIndex) {
        const token = JSON_TOKEN.exec(text)?.[1];
        if (token === undefined) break;
        parseToken(token);
      }
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      isValid = false;
    }
    unparsed = text.slice(end);
    isValid &&= unparsed.length + outline.length <= MAX_RETAINED_LENGTH;
    return isValid ? outline : '';
  };
}

function parsePathsBySession(value: unknown): Map<bigint, string[]> {
  return new Map(
    Object.entries(isFields(value) ? value : {}).flatMap(([id, paths]) => {
      const session = parseDecimalSessionId(id);
      return session === null || !Array.isArray(paths)
        ? []
        : [[session, paths.filter((path) => typeof path === 'string')] as const];
    }),
  );
}

/**
 * Returns the client port from the reply to `configuration`. It identifies the server if several run on one machine.
 */
export const parseAdminClientPort = (fields: Fields): number | null => toCount(fields['client_port']);
