/** Formats the text output of `zooscope sessions` and `zooscope who`. These functions have no side effects. */

import { formatCount, formatTimeSpan } from '#core/base/units.ts';
import type {
  ClientSession,
  IncompleteConnectionListReason,
  SessionLastSeen,
  ZnodeOwnerAndWatchers,
  SessionsReport,
} from '../contract.ts';
import { formatIncompleteLines } from '#core/model/completeness.ts';
import { formatConfidenceLabel } from '#core/model/confidence.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import type { SessionWatches } from '../service/watch-tally.ts';

const MAX_TOP_WATCHERS = 3;
const MIN_NOTABLE_WATCHES = 1_000;

const SESSION_TABLE_HEADERS = [
  'SESSION',
  'CLIENT',
  'ADDRESS',
  'SERVER',
  'CREATED ON',
  'AGE',
  'LAST OP',
  'REQUESTS',
  'EPHEMERALS',
  'WATCHES',
  'TIMEOUT',
  'EXPIRES',
];
const formatOrEmpty = <T>(value: T | null, text: (value: T) => string): string => (value === null ? '' : text(value));

/** Formats the expiry time of a disconnected session. Connected sessions show none, because they keep renewing it. */
const formatExpiry = ({ connected, expiresAtMs }: ClientSession, nowMs: number): string => {
  if (connected !== false) return '';
  return expiresAtMs === null ? 'after the session timeout' : `in ${formatTimeSpan(expiresAtMs - nowMs)}`;
};

export function formatSessionsTable({ sessions, atMs }: Pick<SessionsReport, 'sessions' | 'atMs'>): string {
  return formatTextTable(
    SESSION_TABLE_HEADERS,
    sessions.map((clientSession) => [
      formatHexId(clientSession.session),
      formatClientName(clientSession),
      formatClientAddress(clientSession),
      clientSession.server ?? (clientSession.connected === false ? 'not connected' : 'unknown'),
      clientSession.server === null ? (clientSession.originServer ?? '') : '',
      formatOrEmpty(clientSession.sinceMs, (ms) => formatTimeSpan(atMs - ms)),
      clientSession.lastOperation ?? '',
      formatOrEmpty(clientSession.requests, formatCount),
      formatOrEmpty(clientSession.ephemerals, formatCount),
      formatOrEmpty(clientSession.watches, formatCount),
      formatOrEmpty(clientSession.timeoutMs, formatTimeSpan),
      formatExpiry(clientSession, atMs),
    ]),
  );
}

const formatClientName = ({ who, whoFromPath }: Pick<ClientSession, 'who' | 'whoFromPath'>): string =>
  who === null ? '' : `${escapeForDisplay(who)}${whoFromPath ? formatConfidenceLabel('inferred') : ''}`;

/**
 * Formats where and when a session was last seen. The client's name is always labelled "inferred", because the saved
 * record does not say how the name was determined.
 */
export const formatSessionLastSeen = ({ address, who, server, atMs }: SessionLastSeen): string =>
  `${address}${who === null ? '' : ` (${formatClientName({ who, whoFromPath: true })})`} to ${server} until ${new Date(atMs).toISOString()}`;

const formatClientAddress = ({ address, hostFromData }: ClientSession): string =>
  address ?? (hostFromData === null ? '' : `${escapeForDisplay(hostFromData)} (from znode data)`);

const GAP_REASONS: Readonly<Record<IncompleteConnectionListReason, string>> = {
  noList: 'a server did not return a valid list of its connections',
  otherPort: 'cons lists only the connections on the queried port, and a server may have clients on another port',
  membersUnknown: "the ensemble's member list could not be read",
  membersMissing: 'an ensemble member is not reachable from here. Add its client address to the connection string',
};

/**
 * Returns an array with one note, which explains why it is unknown whether some sessions are connected. The array is
 * empty if `gap` is null, which means that the servers listed all their connections.
 */
export const explainIncompleteConnectionList = (gap: IncompleteConnectionListReason | null): string[] =>
  gap === null ? [] : [`a session may be connected even if no server lists it, because ${GAP_REASONS[gap]}`];

function suggestFullScan(nodeCount: number | null, manyEphemerals: number | null): string {
  if (manyEphemerals !== null)
    return `the ensemble has ${formatCount(manyEphemerals)} ephemeral znodes. To list all their owners, run "zooscope sessions --all-ephemerals"`;
  const size = nodeCount === null ? '' : `the tree has ${formatCount(nodeCount)} znodes. `;
  return `${size}To find the owners of all ephemeral znodes, run "zooscope sessions --deep"`;
}

/** Formats notes for standard error that say what the table lacks and how to get it. */
export function formatSessionTableNotes({
  servers,
  more,
  scannedPaths,
  incomplete,
  nodeCount,
  manyEphemerals,
  gap,
  setting,
}: Omit<SessionsReport, 'connectionId'>): string {
  const unlistedServers = servers.filter(({ listSource }) => listSource === null);
  const known = servers.flatMap(({ server, connections }) =>
    connections === null ? [] : [`${server} ${formatCount(connections)}`],
  );
  return [
    ...(unlistedServers.length === 0
      ? []
      : [`cannot list the connections of ${unlistedServers.map(({ server }) => server).join(', ')}`]),
    ...(unlistedServers.length > 0 && known.length > 0 ? [`connections per server: ${known.join(', ')}`] : []),
    ...(unlistedServers.length === 0 ? explainIncompleteConnectionList(gap) : []),
    ...(scannedPaths.length > 0 ? ['the owners of ephemeral znodes were found by reading the tree'] : []),
    ...formatIncompleteLines(incomplete),
    ...(incomplete.some(({ kind }) => kind === 'scope' || kind === 'limit' || kind === 'withheld')
      ? [suggestFullScan(nodeCount, manyEphemerals)]
      : []),
    ...(more > 0 ? [`${formatCount(more)} more ${more === 1 ? 'session is' : 'sessions are'} not shown`] : []),
    ...(setting === null ? [] : [`to see the missing information, add this line to each server's zoo.cfg: ${setting}`]),
  ]
    .map((line) => `${line}\n`)
    .join('');
}

/** Says how many watches the servers are about to send, according to `wchs`. */
export function formatWatchListCost({ servers }: Pick<SessionsReport, 'servers'>): string {
  const counts = servers.map(
    ({ server, watches }) => `${watches === null ? 'an unknown number' : formatCount(watches)} on ${server}`,
  );
  return `listing the data watches: ${counts.join(', ')}. A server delays its clients while it sends its list\n`;
}

/** Names the sessions with very many watches, and the subtrees in which they have most of them. */
export function formatTopWatchers(
  sessions: readonly ClientSession[],
  getWatches: (session: ClientSession) => SessionWatches | null,
): string {
  return sessions
    .flatMap((client) => {
      const watches = getWatches(client);
      return watches && (watches.isPartial || watches.count >= MIN_NOTABLE_WATCHES) ? [{ client, ...watches }] : [];
    })
    .sort((a, b) => b.count - a.count)
    .slice(0, MAX_TOP_WATCHERS)
    .flatMap(({ client: { session, address }, count, isPartial, subtrees }) => [
      `session ${formatHexId(session)}${address === null ? '' : ` (${address})`} has ${isPartial ? 'at least ' : ''}${formatCount(count)} data watches\n`,
      ...subtrees.map(({ path, watches }) => `  ${formatCount(watches)} below ${escapeForDisplay(path)}\n`),
    ])
    .join('');
}

/** Formats the details of one session, with one line for each known field. */
export function formatSessionDetails(
  clientSession: ClientSession,
  nodes: readonly string[],
  watched: readonly string[] | null,
  nowMs: number,
): string {
  const unlistedWatches = watched === null ? 0 : (clientSession.watches ?? 0) - watched.length;
  const fields: readonly (readonly [label: string, text: string])[] = [
    ['session', formatHexId(clientSession.session)],
    ['client', formatClientName(clientSession)],
    ['address', formatClientAddress(clientSession)],
    ['server', formatServer(clientSession, nowMs)],
    ['last seen', clientSession.last === null ? '' : formatSessionLastSeen(clientSession.last)],
    ['last op', clientSession.lastOperation ?? ''],
    ['requests', formatOrEmpty(clientSession.requests, formatCount)],
    ['timeout', formatOrEmpty(clientSession.timeoutMs, formatTimeSpan)],
    ['expires', formatExpiry(clientSession, nowMs)],
    ...nodes.map((path, at) => [at === 0 ? 'owns' : '', escapeForDisplay(path)] as const),
    [nodes.length === 0 ? 'owns' : '', describeUnlistedNodes(clientSession, nodes.length)],
    ...(watched ?? []).map((path, at) => [at === 0 ? 'watches' : '', escapeForDisplay(path)] as const),
    ['', unlistedWatches > 0 ? `(and ${formatCount(unlistedWatches)} more)` : ''],
  ];
  return fields
    .filter(([, text]) => text !== '')
    .map(([label, text]) => `  ${label.padEnd(10)}${text}\n`)
    .join('');
}

function describeUnlistedNodes({ ephemerals, countsAllEphemerals }: ClientSession, listed: number): string {
  if (!countsAllEphemerals)
    return listed === 0 ? 'unknown' : "(may be incomplete, because the leader's dump output was not available)";
  return ephemerals !== null && ephemerals > listed ? `(and ${formatCount(ephemerals - listed)} more)` : '';
}

function formatServer({ server, originServer, sinceMs, connected }: ClientSession, nowMs: number): string {
  if (server !== null)
    return `${server}${sinceMs === null ? '' : `, since ${new Date(sinceMs).toISOString()} (${formatTimeSpan(nowMs - sinceMs)})`}`;
  const origin = originServer === null ? '' : `session created on ${originServer}`;
  if (connected === false) return ['not connected to any server', origin].filter((text) => text !== '').join('; ');
  return origin === '' ? 'unknown' : `unknown; ${origin}`;
}

/**
 * Formats the owner and the watchers of a znode.
 *
 * @param nodes All ephemeral znodes of the owning session.
 */
export function formatNodeOwnerAndWatchers(
  { path, stat, owner, watchers, listsAllWatchers, gap, setting }: ZnodeOwnerAndWatchers,
  nodes: readonly string[],
  nowMs: number,
): string {
  const created = new Date(Number(stat.ctime)).toISOString();
  const lines =
    owner === null
      ? [
          `${escapeForDisplay(path)} is persistent, so no session owns it. ZooKeeper does not record which client created it`,
          `  created   ${created}, modified ${new Date(Number(stat.mtime)).toISOString()}`,
        ]
      : [
          `${escapeForDisplay(path)} is ephemeral. It was created at ${created} by this session:`,
          formatSessionDetails(owner, nodes, null, nowMs).trimEnd(),
        ];
  const watcherLines = (watchers ?? []).map(
    (clientSession, at) =>
      `  ${(at === 0 ? 'watched by' : '').padEnd(10)} ${[formatClientAddress(clientSession), formatClientName(clientSession), formatHexId(clientSession.session)].filter((text) => text !== '').join('  ')}`,
  );
  if (watchers !== null && !listsAllWatchers)
    watcherLines.push('  some servers did not list their watches, so there may be other watchers');
  else if (watchers?.length === 0) watcherLines.push('  no session has a data watch on this znode');
  return [
    ...lines,
    ...watcherLines,
    ...explainIncompleteConnectionList(gap),
    ...(setting === null ? [] : [`to see the missing information, add this line to each server's zoo.cfg: ${setting}`]),
    '',
  ].join('\n');
}
