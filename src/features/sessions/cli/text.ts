/** What commands that look print for people: a table of clients, and all about one of them. Pure. */

import type { ClientSession, ConnectionListGap, LastSeen, NodePeople, SessionsReport } from '../contract.ts';
import { formatConfidenceLabel } from '../../../core/model/confidence.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { countText, ageText } from '../../../app/cli/text-format.ts';
import { table } from '../../../app/cli/table.ts';

const HEADS = [
  'SESSION',
  'WHO',
  'CLIENT',
  'SERVER',
  'CREATED ON',
  'SINCE',
  'LAST',
  'REQUESTS',
  'NODES',
  'WATCHES',
  'TIMEOUT',
  'ENDS',
];
const orNothing = <T>(value: T | null, text: (value: T) => string): string => (value === null ? '' : text(value));

/** When it ends matters for those who are silent: the others move it on. */
const endsText = ({ connected, expiresAtMs }: ClientSession, nowMs: number): string => {
  if (connected !== false) return '';
  return expiresAtMs === null ? 'at its timeout' : `in ${ageText(expiresAtMs - nowMs)}`;
};

export function sessionsTable({ sessions, atMs }: Pick<SessionsReport, 'sessions' | 'atMs'>): string {
  return table(
    HEADS,
    sessions.map((one) => [
      formatId(one.session),
      formatWho(one),
      clientText(one),
      one.server ?? (one.connected === false ? 'not connected' : 'unknown'),
      one.server === null ? (one.beganOn ?? '') : '',
      orNothing(one.sinceMs, (ms) => ageText(atMs - ms)),
      one.lastOperation ?? '',
      orNothing(one.requests, countText),
      orNothing(one.ephemerals, countText),
      orNothing(one.watches, countText),
      orNothing(one.timeoutMs, ageText),
      endsText(one, atMs),
    ]),
  );
}

const formatWho = ({ who, whoFromPath }: Pick<ClientSession, 'who' | 'whoFromPath'>): string =>
  who === null ? '' : `${visible(who)}${whoFromPath ? formatConfidenceLabel('inferred') : ''}`;

/** The source of a remembered name is not stored, so the name is always labelled as inferred. */
export const lastText = ({ address, who, server, atMs }: LastSeen): string =>
  `${address}${who === null ? '' : ` (${formatWho({ who, whoFromPath: true })})`} on ${server} until ${new Date(atMs).toISOString()}`;

const clientText = ({ address, says }: ClientSession): string =>
  address ?? (says === null ? '' : `${visible(says)} (from znode data)`);

const GAP_REASONS: Readonly<Record<ConnectionListGap, string>> = {
  noList: 'a server did not return a readable list of its connections',
  otherPort: 'cons lists only the port that was queried, and a server may have clients on another port',
  membersUnknown: "the ensemble's member list could not be read",
  membersMissing: 'a member is missing from the connect string, or could not be identified by its address or by conf',
};

/** The note that explains why some sessions are neither connected nor disconnected. It has no line without a gap. */
export const describeGap = (gap: ConnectionListGap | null): string[] =>
  gap === null ? [] : [`unlisted sessions may still be connected: ${GAP_REASONS[gap]}`];

/** What the table lacks, and what would give it; for standard error. */
export function sessionsNotes({
  servers,
  more,
  nodesBy,
  looked,
  dumpLeft,
  gap,
  setting,
}: Omit<SessionsReport, 'connectionId'>): string {
  const silent = servers.filter(({ toldBy }) => toldBy === null);
  const known = servers.flatMap(({ server, connections }) =>
    connections === null ? [] : [`${server} ${countText(connections)}`],
  );
  return [
    ...(silent.length === 0 ? [] : [`no list of connections from ${silent.map(({ server }) => server).join(', ')}`]),
    ...(silent.length > 0 && known.length > 0 ? [`connections: ${known.join(', ')}`] : []),
    ...(silent.length === 0 ? describeGap(gap) : []),
    ...(nodesBy === 'reading'
      ? [
          `known through their nodes below ${looked.length === 0 ? 'no well-known path' : looked.map(visible).join(', ')} (--further looks at more)`,
        ]
      : []),
    ...(dumpLeft ? ['there are very many ephemeral nodes: --everything asks for them'] : []),
    ...(more > 0 ? [`${countText(more)} more sessions are left out`] : []),
    ...(setting === null ? [] : [`to see all, in zoo.cfg of each server: ${setting}`]),
  ]
    .map((line) => `${line}\n`)
    .join('');
}

/** All about one session, a line for each fact that is known. */
export function sessionText(
  one: ClientSession,
  nodes: readonly string[],
  watched: readonly string[] | null,
  nowMs: number,
): string {
  const facts: readonly (readonly [label: string, text: string])[] = [
    ['session', formatId(one.session)],
    ['who', formatWho(one)],
    ['client', clientText(one)],
    ['server', serverText(one, nowMs)],
    ['was', one.last === null ? '' : lastText(one.last)],
    ['last', one.lastOperation ?? ''],
    ['requests', orNothing(one.requests, countText)],
    ['timeout', orNothing(one.timeoutMs, ageText)],
    ['ends', endsText(one, nowMs)],
    ...nodes.map((path, at) => [at === 0 ? 'owns' : '', visible(path)] as const),
    [nodes.length === 0 ? 'owns' : '', describeUnlistedNodes(one, nodes.length)],
    ...(watched ?? []).map((path, at) => [at === 0 ? 'watches' : '', visible(path)] as const),
  ];
  return facts
    .filter(([, text]) => text !== '')
    .map(([label, text]) => `  ${label.padEnd(10)}${text}\n`)
    .join('');
}

function describeUnlistedNodes({ ephemerals, countsAllEphemerals }: ClientSession, listed: number): string {
  if (!countsAllEphemerals) return listed === 0 ? 'unknown' : "(may be incomplete: the leader's dump was not read)";
  return ephemerals !== null && ephemerals > listed ? `(and ${countText(ephemerals - listed)} more)` : '';
}

function serverText({ server, beganOn, sinceMs, connected }: ClientSession, nowMs: number): string {
  if (server !== null)
    return `${server}${sinceMs === null ? '' : `, since ${new Date(sinceMs).toISOString()} (${ageText(nowMs - sinceMs)})`}`;
  const began = beganOn === null ? '' : `created on ${beganOn}`;
  if (connected === false) return ['not connected to any server', began].filter((text) => text !== '').join('; ');
  return began === '' ? 'unknown' : `unknown; ${began}`;
}

/** Whose a node is. @param nodes all of the owner's */
export function peopleText(
  { path, stat, owner, watchers, listsAllWatchers, gap, setting }: NodePeople,
  nodes: readonly string[],
  nowMs: number,
): string {
  const created = new Date(Number(stat.ctime)).toISOString();
  const lines =
    owner === null
      ? [
          `${visible(path)} is persistent: it belongs to no session, and ZooKeeper does not keep who made it`,
          `  created   ${created}, changed ${new Date(Number(stat.mtime)).toISOString()}`,
        ]
      : [
          `${visible(path)} is ephemeral, made ${created} by its owner:`,
          sessionText(owner, nodes, null, nowMs).trimEnd(),
        ];
  const watching = (watchers ?? []).map(
    (one, at) =>
      `  ${(at === 0 ? 'watched by' : '').padEnd(10)} ${[clientText(one), formatWho(one), formatId(one.session)].filter((text) => text !== '').join('  ')}`,
  );
  if (watchers !== null && !listsAllWatchers)
    watching.push('  there may be other watchers: not every server listed its watches');
  else if (watchers?.length === 0) watching.push('  no session watches its data');
  return [
    ...lines,
    ...watching,
    ...describeGap(gap),
    ...(setting === null ? [] : [`to see more, in zoo.cfg of each server: ${setting}`]),
    '',
  ].join('\n');
}
