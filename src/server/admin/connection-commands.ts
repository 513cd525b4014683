/** Implements the four-letter commands cons, crst, srst and dump (ServerCnxn.dumpConnectionInfo, ExpiryQueue.dump). */

import type { SessionExpiryBucket } from '../processors/sessions.ts';
import type { ServerStateForAdminCommands, ClientConnectionAdminStatus } from './admin-view.ts';
import { toUnsignedHex, joinLinesWithTrailingNewline } from './java-format.ts';

/** The value of Java's SelectionKey.OP_READ. */
const OP_READ = 1;

/**
 * Formats one connection for the output of `cons` or `stat`.
 *
 * @param brief Whether to omit the session details, as `stat` does.
 */
export function formatConnectionLine(connection: ClientConnectionAdminStatus, brief: boolean): string {
  const { stats, sessionId } = connection;
  const ops = connection.reading ? OP_READ : 0;
  const head = ` /${connection.remoteAddress}:${connection.remotePort}[${ops}]`;
  let inner = `queued=${connection.outstanding},recved=${stats.received},sent=${stats.sent}`;
  if (!brief && sessionId !== 0n) {
    inner += `,sid=0x${toUnsignedHex(sessionId)},lop=${stats.lastOperation},est=${connection.establishedMs},to=${connection.timeoutMs}`;
    if (stats.lastCxid >= 0) inner += `,lcxid=0x${stats.lastCxid.toString(16)}`;
    inner += `,lzxid=0x${toUnsignedHex(stats.lastZxid)},lresp=${stats.lastResponseMs},llat=${stats.lastLatencyMs}`;
    inner += `,minlat=${stats.latency.min},avglat=${Math.floor(stats.latency.average)},maxlat=${stats.latency.max}`;
  }
  return `${head}(${inner})`;
}

/** Returns the connections on the secure or the plaintext client port (ServerCnxnFactory.getConnections). */
export function listConnectionsOnPort(
  view: ServerStateForAdminCommands,
  onSecurePort: boolean,
): readonly ClientConnectionAdminStatus[] {
  return view.connections().filter((connection) => connection.onSecurePort === onSecurePort);
}

export function runConsCommand(view: ServerStateForAdminCommands, onSecurePort: boolean): string {
  return joinLinesWithTrailingNewline([
    ...listConnectionsOnPort(view, onSecurePort).map((connection) => formatConnectionLine(connection, false)),
    '',
  ]);
}

export function runCrstCommand(view: ServerStateForAdminCommands, onSecurePort: boolean): string {
  for (const connection of listConnectionsOnPort(view, onSecurePort)) connection.stats.reset();
  return 'Connection stats reset.\n';
}

/**
 * Resets the server statistics. Unlike the AdminServer's `stat_reset`, it also resets a leader's proposal sizes
 * (StatResetCommand, Commands.StatResetCommand).
 */
export function runSrstCommand(view: ServerStateForAdminCommands): string {
  view.stats.reset();
  view.ensemble?.leading?.resetProposalSizes();
  return 'Server stats reset.\n';
}

export function runDumpCommand(view: ServerStateForAdminCommands): string {
  const local = view.localSessionBuckets();
  const known = view.knownSessions();

  const out = ['SessionTracker dump:'];
  if (local !== null) out.push(...formatExpiryBuckets(view, 'Local ', local));
  const prefix = local === null ? '' : 'Global ';
  out.push(
    ...(known === null ? formatExpiryBuckets(view, prefix, view.sessionBuckets()) : formatGlobalSessions(known)),
  );

  out.push('ephemeral nodes dump:');
  const owners = view.tree.sessionsWithEphemerals();
  out.push(`Sessions with Ephemerals (${owners.length}):`);
  for (const id of owners)
    out.push(`0x${toUnsignedHex(id)}:`, ...view.tree.ephemeralsOf(id).map((path) => `\t${path}`));

  const connections = view.connectionBuckets();
  out.push('Connections dump:', `Connections ${formatBucketCounts(connections.map((bucket) => bucket.connections))}`);
  for (const { deadlineMs, connections: all } of connections) {
    out.push(`${all.length} expire at ${view.formatDate(deadlineMs)}:`);
    for (const { remoteAddress, remotePort, sessionId } of all) {
      out.push(`\tip: /${remoteAddress}:${remotePort} sessionId: 0x${toUnsignedHex(sessionId)}`);
    }
  }

  return joinLinesWithTrailingNewline(out);
}

function formatExpiryBuckets(
  view: ServerStateForAdminCommands,
  prefix: string,
  buckets: readonly SessionExpiryBucket[],
): string[] {
  const lists = buckets.flatMap(({ deadlineMs, sessions }) => [
    `${sessions.length} expire at ${view.formatDate(deadlineMs)}:`,
    ...sessions.map((id) => `\t0x${toUnsignedHex(id)}`),
  ]);
  return [`${prefix}Session ${formatBucketCounts(buckets.map(({ sessions }) => sessions))}`, ...lists];
}

/** Formats the global sessions as a learner reports them (LearnerSessionTracker.dumpSessions). */
function formatGlobalSessions(known: ReadonlyMap<bigint, number>): string[] {
  const inOrder = [...known].sort(([a], [b]) => (a < b ? -1 : 1));
  return [
    `Global Sessions(${known.size}):`,
    ...inOrder.map(([id, timeoutMs]) => `0x${toUnsignedHex(id)}\t${timeoutMs}ms`),
  ];
}

function formatBucketCounts(buckets: readonly (readonly unknown[])[]): string {
  return `Sets (${buckets.length})/(${buckets.reduce((sum, bucket) => sum + bucket.length, 0)}):`;
}
