/** Guesses a name for a session's client from the paths and values of its ephemeral znodes. */

import { decodeUtf8 } from '#core/base/utf8.ts';

export interface ClientIdentityHint {
  /** A short name for the client. */
  readonly name: string | null;
  /** The client's host name or IP address. */
  readonly machine: string | null;
}

/** The maximum length of znode data that is treated as a client's name. */
const MAX_NAME_LENGTH = 40;
/** The maximum size of znode data that is searched for a client's name or host. */
export const MAX_PARSED_BYTES = 16 * 1024;

const IP = String.raw`\d{1,3}(?:\.\d{1,3}){3}`;
const ADDRESS = new RegExp(`^(${IP})(?::\\d{1,5})?$`);
/** Matches the JSON host field that Kafka, Curator's service discovery and many others write. */
const HOST_FIELD = /"(?:host|address|hostname|ip)"\s*:\s*"([^"\\]{1,253})"/;

/** Extracts a client name or a host from the data of an ephemeral znode, to identify the client that owns the znode. */
export function parseClientIdentityHint(data: Uint8Array | null): ClientIdentityHint {
  const text = data === null || data.length > MAX_PARSED_BYTES ? '' : decodeUtf8(data).trim();
  const address = ADDRESS.exec(text)?.[1];
  if (address !== undefined) return { name: null, machine: address };
  const isName =
    text.length > 0 &&
    text.length <= MAX_NAME_LENGTH &&
    /^[\p{L}\p{N}][\p{L}\p{N} ._:@/()-]*$/u.test(text) &&
    /\p{L}/u.test(text);
  return { name: isName ? text : null, machine: HOST_FIELD.exec(text)?.[1] ?? null };
}

/** Paths that are typical of one kind of client. Any client can create them, so these names are guesses. */
const CLIENT_PATH_PATTERNS: readonly (readonly [path: RegExp, name: string])[] = [
  [/\/brokers\/ids\/(-?\d+)$/, 'Kafka broker $1'],
  [/\/live_nodes\/([^/]+?)_[^/]*$/, 'Solr $1'],
  [/^\/hbase[^/]*\/rs\/([^/,]+)[^/]*$/, 'HBase region server $1'],
  [/^\/hbase[^/]*\/master$/, 'HBase master'],
  [/\/ActiveStandbyElectorLock$/, 'Active Hadoop service'],
  [/\/(?:ledgers|bookies)\/available\/([^/]+)$/, 'BookKeeper $1'],
  [/\/(?:services?|discovery|registry)\/([^/]+)\/[^/]+$/, '$1'],
  [/\/(?:members?|instances|workers)\/([^/]+)$/, '$1'],
];

/**
 * Guesses a client's name from the paths of its ephemeral znodes, or else uses the name found in their data. Returns
 * null if neither gives a name.
 */
export function guessClientName(paths: readonly string[], hint: ClientIdentityHint | undefined): string | null {
  return guessClientNameFromPaths(paths) ?? hint?.name ?? null;
}

export function guessClientNameFromPaths(paths: readonly string[]): string | null {
  for (const [pattern, name] of CLIENT_PATH_PATTERNS) {
    const match = paths.map((path) => pattern.exec(path)).find((found) => found !== null);
    if (match) return name.replace('$1', match[1] ?? '');
  }
  return null;
}
