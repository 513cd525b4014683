/**
 * Parses the reply to `cons` of ZooKeeper 3.4 and later (ServerCnxn.dumpConnectionInfo) and of ClickHouse Keeper
 * (KeeperTCPHandler::dumpStats). A connection may have no session. Fields that a line lacks are null.
 */

import { splitIntoIndependentLines } from '#core/base/utf8.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { parseHexId } from '#core/model/zxid.ts';

/** One connection of a client to one server. */
export interface ParsedConsConnection {
  /** The client's address, such as `10.0.5.17:40112`. An IPv6 address is in brackets. */
  readonly address: string;
  /** The session id, or null if the connection has no session. */
  readonly session: bigint | null;
  /** The server's abbreviation for the last operation, such as `GETD`. */
  readonly lastOperation: string | null;
  /** When the connection was established, in milliseconds by the server's wall clock. */
  readonly sinceMs: number | null;
  readonly timeoutMs: number | null;
  readonly received: number | null;
  readonly sent: number | null;
  readonly queued: number | null;
  readonly avgLatencyMs: number | null;
}

/** ZooKeeper prints ` name/address:port[1](…)`, and Keeper prints ` address:port(…)`. */
const CONNECTION_LINE = /^\s*(?:[^\s/]*\/)?([^\s/]+):(\d{1,5})(?:\[\d*\])?\((.*=.*)\)\s*$/;
/** Matches a blank line, or the line of a connection that closed while ZooKeeper was writing the reply. */
const IGNORED_LINE = /^\s*(?:null\[\d*\]\(.*\)\s*)?$/;

/**
 * Parses the reply to `cons`. Returns null if it lists no connection. Lines in an unknown format are skipped; see
 * `hasUnreadableConsLine`.
 */
export function parseCons(text: string): ParsedConsConnection[] | null {
  const clients = splitIntoIndependentLines(text).flatMap((line) => {
    const match = CONNECTION_LINE.exec(line);
    if (match === null) return [];
    const [, host = '', port = '', inner = ''] = match;
    return [{ address: formatClientAddress(host, Number(port)), ...parseConnectionStats(inner) }];
  });
  return clients.length === 0 ? null : clients;
}

/** Whether the reply was truncated, or has a line in an unknown format. */
export function hasUnreadableConsLine(text: string): boolean {
  return text.split('\n').some((line) => !CONNECTION_LINE.test(line) && !IGNORED_LINE.test(line));
}

/**
 * Formats a client's address consistently. Java prints IPv6 addresses with brackets since version 14, and without them
 * before.
 */
export const formatClientAddress = (host: string, port: number): string =>
  formatServer({ host: host.replace(/^\[(.*)\]$/, '$1').replace(/^0(:0){6}:1$/, '::1'), port });

function parseConnectionStats(inner: string): Omit<ParsedConsConnection, 'address'> {
  const values = new Map(
    inner.split(',').map((pair) => {
      const index = pair.indexOf('=');
      return [pair.slice(0, index), pair.slice(index + 1)];
    }),
  );
  const readCount = (key: string): number | null => {
    const text = values.get(key);
    return text !== undefined && /^\d{1,15}$/.test(text) ? Number(text) : null;
  };
  const session = parseHexId(values.get('sid') ?? '');
  return {
    // ClickHouse Keeper prints the session id -1 until the handshake has completed.
    session: session === 0n || session === -1n ? null : session,
    lastOperation: values.get('lop') ?? null,
    sinceMs: readCount('est'),
    timeoutMs: readCount('to'),
    received: readCount('recved'),
    sent: readCount('sent'),
    queued: readCount('queued'),
    avgLatencyMs: readCount('avglat'),
  };
}
