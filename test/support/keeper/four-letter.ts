/** The replies of the fake Keeper to four-letter commands, in the formats of Keeper's FourLetterCommand.cpp. */

import type { KeeperRelease } from './releases.ts';
import type { FakeKeeperSession } from './session.ts';
import type { FakeKeeperStorage } from './storage.ts';

export const DEFAULT_KEEPER_COMMANDS =
  'conf,cons,crst,envi,ruok,srst,srvr,stat,wchs,dirs,mntr,isro,rcvr,apiv,csnp,lgif,rqld,ydld'.split(',');

export interface KeeperMemberState {
  readonly release: KeeperRelease;
  readonly storage: FakeKeeperStorage;
  readonly id: number;
  readonly port: number;
  readonly role: 'standalone' | 'leader' | 'follower';
  readonly hasLeader: boolean;
  readonly memberCount: number;
  /** The number of log entries by which the member is behind the leader. */
  readonly lag: number;
  readonly ownSessions: readonly FakeKeeperSession[];
  readonly allSessions: readonly FakeKeeperSession[];
}

const COMMANDS_WITHOUT_LEADER = ['ruok', 'envi', 'isro', 'apiv', 'lgif', 'rcvr'];

const formatHex = (value: bigint | number): string => `0x${value.toString(16).padStart(16, '0')}`;
const formatPairs = (pairs: Record<string, unknown>, separator: string, prefix = ''): string =>
  Object.entries(pairs)
    .map(([key, value]) => `${prefix}${key}${separator}${String(value)}\n`)
    .join('');
const formatVersion = ({ release }: KeeperMemberState): string =>
  `v${release.version}-stable-${'0123456789'.repeat(4)}`;
const countPackets = ({ ownSessions }: KeeperMemberState): number =>
  ownSessions.reduce((sum, each) => sum + each.received, 0);
const countWatches = ({ ownSessions }: KeeperMemberState): number =>
  ownSessions.reduce((sum, each) => sum + each.watches.size, 0);

function formatStats(member: KeeperMemberState): string {
  const { release, storage, role, ownSessions, lag } = member;
  const zxid = storage.zxid - BigInt(lag);
  const pairs = {
    'Latency min/avg/max': '0/0/3',
    Received: countPackets(member),
    [release.hexZxid ? 'Sent' : 'Sent ']: countPackets(member),
    Connections: ownSessions.length,
    Outstanding: 0,
    Zxid: release.hexZxid ? `0x${zxid.toString(16)}` : zxid,
    Mode: role,
    'Node count': storage.znodes.size,
  };
  return formatPairs(pairs, ': ');
}

function formatConnections({ ownSessions, storage }: KeeperMemberState, brief: boolean): string {
  const lines = ownSessions.map(({ socket, received, id, startedAtMs, timeoutMs }) => {
    const times = `est=${startedAtMs},to=${timeoutMs},lzxid=${formatHex(storage.zxid)},lresp=${Date.now()}`;
    const details = brief ? '' : `,sid=${formatHex(id)},lop=Get,${times},llat=0,minlat=0,avglat=0,maxlat=3`;
    return ` 127.0.0.1:${socket.remotePort}(recved=${received},sent=${received}${details})\n`;
  });
  return lines.join('');
}

function formatMetrics(member: KeeperMemberState): string {
  const { storage, role, ownSessions, memberCount } = member;
  const followers = { followers: memberCount - 1, synced_followers: memberCount - 1 };
  const metrics = {
    version: formatVersion(member),
    ...{ avg_latency: 0, max_latency: 3, min_latency: 0 },
    ...{ packets_received: countPackets(member), packets_sent: countPackets(member) },
    ...{ num_alive_connections: ownSessions.length, outstanding_requests: 0, server_state: role },
    ...{ znode_count: storage.znodes.size, watch_count: countWatches(member) },
    ephemerals_count: storage.listEphemerals().length,
    approximate_data_size: [...storage.znodes].reduce((sum, [path, { data }]) => sum + path.length + data.length, 0),
    ...{ key_arena_size: 4096, latest_snapshot_size: 0 },
    ...{ open_file_descriptor_count: 40, max_file_descriptor_count: 500_000 },
    ...(role === 'follower' ? {} : followers),
  };
  return formatPairs(metrics, '\t', 'zk_');
}

function formatDump({ allSessions, storage }: KeeperMemberState): string {
  const owners = allSessions.filter(({ id }) => storage.listEphemerals(id).length > 0);
  return [
    `Sessions dump (${allSessions.length}):`,
    ...allSessions.map(({ id }) => formatHex(id)),
    `Sessions with Ephemerals (${owners.length}):`,
    ...owners.flatMap(({ id }) => [formatHex(id), ...storage.listEphemerals(id).map((path) => `\t${path}`)]),
    '',
  ].join('\n');
}

function formatLogInfo({ storage, lag }: KeeperMemberState): string {
  const leader = storage.zxid + 1n;
  const own = leader - BigInt(lag);
  const first = { first_log_idx: 1, first_log_term: 1, last_log_idx: own, last_log_term: 1 };
  const committed = { last_committed_log_idx: own, leader_committed_log_idx: leader, target_committed_log_idx: leader };
  return formatPairs({ ...first, ...committed, last_snapshot_idx: 0 }, '\t');
}

function formatSettings({ id, port }: KeeperMemberState): string {
  const own = { server_id: id, tcp_port: port, four_letter_word_allow_list: DEFAULT_KEEPER_COMMANDS.join(',') };
  const timeouts = { min_session_timeout_ms: 10_000, session_timeout_ms: 100_000, operation_timeout_ms: 10_000 };
  const raft = { heart_beat_interval_ms: 500, snapshot_distance: 100_000, snapshots_to_keep: 3, force_sync: true };
  return formatPairs({ ...own, ...timeouts, ...raft }, '=');
}

const COMMANDS: Readonly<Record<string, (member: KeeperMemberState) => string>> = {
  ruok: () => 'imok',
  isro: () => 'rw',
  apiv: () => '2',
  srvr: (member) => `ClickHouse Keeper version: ${formatVersion(member)}\n${formatStats(member)}`,
  stat: (member) =>
    `ClickHouse Keeper version: ${formatVersion(member)}\nClients:\n${formatConnections(member, true)}\n${formatStats(member)}`,
  mntr: formatMetrics,
  cons: (member) => formatConnections(member, false),
  dump: formatDump,
  lgif: formatLogInfo,
  conf: formatSettings,
  envi: (member) =>
    `Environment:\n${formatPairs({ 'clickhouse.keeper.version': formatVersion(member), 'host.name': `keeper${member.id}`, 'os.name': 'Linux', 'cpu.count': 2 }, '=')}`,
  dirs: () => formatPairs({ snapshot_dir_size: 0, log_dir_size: 3875 }, ': '),
  wchs: (member) =>
    `${member.ownSessions.filter(({ watches }) => watches.size > 0).length} connections watching ${countWatches(member)} paths\nTotal watches:${countWatches(member)}\n`,
  srst: () => 'Server stats reset.\n',
  crst: () => 'Connection stats reset.\n',
  rcvr: () => 'ok',
  csnp: ({ storage }) => String(storage.zxid),
  rqld: () => 'Sent leadership request to leader.',
  ydld: () => 'Sent yield leadership request to leader.',
};

/** Returns the reply to a four-letter command. An unknown command gets an empty reply. */
export function buildKeeperFourLetterReply(command: string, member: KeeperMemberState): string {
  const formatReply = COMMANDS[command];
  if (formatReply === undefined) return '';
  if (!member.hasLeader && !COMMANDS_WITHOUT_LEADER.includes(command))
    return 'This instance is not currently serving requests';
  return formatReply(member);
}
