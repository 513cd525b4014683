/**
 * Reads the JSON of Apache's AdminServer (Commands, of releases from 3.5 on): `connections`, `dump`, `watches`,
 * `watches_by_path`, `configuration`. Session ids are numbers there that no double holds.
 */

import { ANY_ID, parseDecimalId } from './decimal-id.ts';
import { clientAddress, type ClientConnection } from './parse-cons.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * An answer's fields, its large numbers as text.
 *
 * @returns null when it is no answer of a command, or says what went wrong instead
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

/** Those of `connections`, on both ports. */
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

/** Who owns which ephemeral nodes, of `dump`. Its deadlines are by a clock of the server's own, and are left. */
export const ephemeralsOf = (fields: Fields): Map<bigint, string[]> =>
  pathsBySession(fields['session_id_to_ephemeral_paths']);

/** Of `watches`. */
export const watchesBySessionOf = (fields: Fields): Map<bigint, string[]> =>
  pathsBySession(fields['session_id_to_watched_paths']);

/** Of `watches_by_path`. */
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

/** Which server it is, of `configuration`: several may stand on one machine. */
export const clientPortOf = (fields: Fields): number | null => count(fields['client_port']);
