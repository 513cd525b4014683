/**
 * Parses the JSON replies of Apache's AdminServer (Commands, 3.5 and later) to `connections`, `dump`, `watches`,
 * `watches_by_path` and `configuration`. Session ids appear there as numbers that are too large for a double.
 */

import { ANY_ID, parseDecimalId } from './decimal-id.ts';
import { clientAddress, type ClientConnection } from './parse-cons.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * Parses a reply into its fields, keeping large integers as strings.
 *
 * @returns Null if the text is not a command's reply, or reports an error.
 */
export function parseAdmin(text: string): Fields | null {
  let value: unknown;
  try {
    // Strings are matched first, so that digits in a path stay as they are.
    value = JSON.parse(
      text.replace(/"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g, (word) =>
        ANY_ID.test(word) && word.length > 15 ? `"${word}"` : word,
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
const count = (value: unknown): number | null => (typeof value === 'number' && value >= 0 ? value : null);

/** Parses the reply to `connections`, for both the plaintext and the secure port. */
export function connectionsOf(fields: Fields): ClientConnection[] {
  return ['connections', 'secure_connections'].flatMap((name) => {
    const all = fields[name];
    return Array.isArray(all) ? all.filter(isFields).flatMap(connectionOf) : [];
  });
}

function connectionOf(entry: Fields): ClientConnection[] {
  const [, host = '', port = ''] = /^(?:[^/]*\/)?(.+):(\d{1,5})$/.exec(String(entry['remote_socket_address'])) ?? [];
  if (port === '') return [];
  const session = parseDecimalId(entry['session_id']);
  const operation = entry['last_operation'];
  return [
    {
      address: clientAddress(host, Number(port)),
      session: session === 0n ? null : session,
      lastOperation: typeof operation === 'string' && operation !== 'NA' ? operation : null,
      sinceMs: count(entry['established']),
      timeoutMs: count(entry['session_timeout']),
      received: count(entry['packets_received']),
      sent: count(entry['packets_sent']),
      queued: count(entry['outstanding_requests']),
      avgLatencyMs: count(entry['avg_latency']),
    },
  ];
}

/**
 * Parses each session's ephemeral znodes from the reply to `dump`. Its expiry times are ignored, because they use the
 * server's internal clock.
 */
export const ephemeralsOf = (fields: Fields): Map<bigint, string[]> =>
  pathsBySession(fields['session_id_to_ephemeral_paths']);

/** Parses the reply to `watches`. */
export const watchesBySessionOf = (fields: Fields): Map<bigint, string[]> =>
  pathsBySession(fields['session_id_to_watched_paths']);

/** Parses the reply to `watches_by_path`. */
export function watchesByPathOf(fields: Fields): Map<string, bigint[]> {
  const all = fields['path_to_session_ids'];
  return new Map(
    Object.entries(isFields(all) ? all : {}).map(([path, ids]) => [
      path,
      (Array.isArray(ids) ? ids : []).flatMap((id) => parseDecimalId(id) ?? []),
    ]),
  );
}

function pathsBySession(value: unknown): Map<bigint, string[]> {
  return new Map(
    Object.entries(isFields(value) ? value : {}).flatMap(([id, paths]) => {
      const session = parseDecimalId(id);
      return session === null || !Array.isArray(paths)
        ? []
        : [[session, paths.filter((path) => typeof path === 'string')] as const];
    }),
  );
}

/**
 * Returns the client port from the reply to `configuration`. It identifies the server if several run on one machine.
 */
export const clientPortOf = (fields: Fields): number | null => count(fields['client_port']);
