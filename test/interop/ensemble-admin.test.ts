/** What members of an ensemble tell of themselves, on each role, beside Apache's: the AdminServer's commands and the four-letter words. */

import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { freePorts } from '../support/ports.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import type { ServerHandle } from '../support/server-process.ts';
import { Places, type Role } from './ensemble-places.ts';
import { startWithLeader3 } from './quorum-support.ts';
import { ask } from './server-conversation.ts';

const ROLES: readonly Role[] = ['leader', 'first', 'second', 'observer'];
const SERVERS = 4;
const CREATE = 1;
const GET_DATA = 4;
const EPHEMERAL = 1;
/** The clients send no pings, so that the servers are idle. Their sessions must outlast all tests. */
const SESSION_MS = 600_000;

const COMMANDS = [
  'configuration',
  'connections',
  'dump',
  'observer_connection_stat_reset',
  'get_trace_mask',
  'hash',
  'is_read_only',
  'last_snapshot',
  'leader',
  'observers',
  'ruok',
  'server_stats',
  'stats',
  'voting_view',
  'watches',
  'watches_by_path',
  'watch_summary',
  'zabstate',
];
const WORDS = ['conf', 'cons', 'dump', 'gtmk', 'hash', 'isro', 'ruok', 'srvr', 'stat', 'wchc', 'wchp', 'wchs'];

/** Figures that 3.8.0 does not have yet, or has only once there is something to count. */
const NEWER: ReadonlySet<string> = new Set([
  'zk_auth_failed_count',
  'zk_ttl_node_deleted_count',
  'zk_snapshot_error_count',
  'zk_fsync_threshold_exceed_count',
  'zk_snapshot_rate_limited_count',
  'zk_restore_rate_limited_count',
  'zk_restore_error_count',
  ...['avg', 'min', 'max', 'cnt', 'sum'].map((what) => `zk_${what}_restore_time`),
]);
/** Figures that only some roles have. */
const OF_ROLES =
  /^zk_(server_state|peer_state|quorum_size|learners|leader_uptime|pending_syncs|(global|local)_sessions|observer_master_id|synced_.*|.*_proposal_size)$/;

class Side {
  readonly name: string;
  readonly group: ServersHandle;
  readonly adminPorts: readonly number[];
  places: Places | null = null;
  /** What stands for each port and session of this side. */
  readonly #names = new Map<string, string>();

  constructor(name: string, group: ServersHandle, adminPorts: readonly number[]) {
    this.name = name;
    this.group = group;
    this.adminPorts = adminPorts;
  }

  static async start(kind: 'apache' | 'embedded'): Promise<Side> {
    const adminPorts = await freePorts(SERVERS);
    const members = adminPorts.map((port, at) => ({
      kind,
      observer: at === SERVERS - 1,
      config: { 'admin.serverPort': String(port) },
    }));
    const group = await startWithLeader3(members, {
      config: {
        'admin.enableServer': 'true',
        'admin.serverAddress': '127.0.0.1',
        tickTime: '2000',
        maxClientCnxns: '60',
        maxSessionTimeout: String(SESSION_MS),
      },
    });
    const side = new Side(kind, group, adminPorts);
    await side.#prepare();
    return side;
  }

  /** Each server has a client with an ephemeral node and a watch. */
  async #prepare(): Promise<void> {
    this.places = await Places.of(this.group);
    const [any] = this.group.servers;
    for (const [, sid = '', quorum = '', election = ''] of readFileSync(any?.configFile ?? '', 'utf8').matchAll(
      /^server\.(\d)=.*?:(\d+):(\d+)/gm,
    )) {
      this.#names.set(quorum, `QUORUM-${sid}`).set(election, `ELECTION-${sid}`);
    }
    for (const { id, clientPort } of this.group.servers) this.#names.set(String(clientPort), `CLIENT-${id}`);
    for (const role of ROLES) {
      const client = await this.places.join(role, role, { timeoutMs: SESSION_MS });
      await client.do(CREATE, ask.create(`/of-${role}`, 'x', EPHEMERAL));
      await client.do(GET_DATA, ask.read(`/of-${role}`, true));
      const { sessionId } = client;
      this.#names
        .set(BigInt(sessionId).toString(), `SESSION-${role}`)
        .set(BigInt.asUintN(64, BigInt(sessionId)).toString(16), `SESSION-${role}`);
    }
    await this.places.settle();
  }

  at(role: Role): ServerHandle {
    return (this.places as Places).at(role);
  }

  async command(role: Role, command: string): Promise<string> {
    const response = await fetch(`http://127.0.0.1:${this.adminPorts[this.at(role).id - 1]}/commands/${command}`);
    return this.#named(await response.text());
  }

  async word(role: Role, word: string): Promise<string> {
    return this.#named(await this.at(role).fourLetterWord(word));
  }

  #named(text: string): string {
    return text.replace(/[0-9a-f]{4,}/g, (word) => this.#names.get(word) ?? word);
  }

  async stop(): Promise<void> {
    await this.group.stopAll();
  }
}

/** Places, times, sizes, versions: what must differ. Zxids are those of equal histories, but for their epochs. */
const MASKS: readonly (readonly [RegExp, string])[] = [
  [
    /("(?:data_dir|data_log_dir|remote_socket_address|established|last_response_time|last_latency|min_latency|avg_latency|max_latency|timestamp|data_dir_size|log_dir_size|uptime|last_buffer_size|min_buffer_size|max_buffer_size|packets_sent|packets_received|last_cxid|last_operation|queued_packets_size|requests|num_alive_client_connections|fsync_threshold_exceed_count|max_file_descriptor_count)" : )[^,\n]*/g,
    '$1#',
  ],
  [/"(last_zxid|last_processed_zxid|zab_epoch|zab_counter|zxid)" : [^,\n]*/g, '"$1" : #'],
  // Moments at which nothing expires are left out: Apache's server keeps those that have passed.
  [/^ *"\d{5,}" : \[ \],?\n/gm, ''],
  [/("version" : ").*/g, '$1#'],
  [/^(dataDir|dataLogDir|dataDirSize|dataLogSize)=.*$/gm, '$1=#'],
  [/(Latency min\/avg\/max: ).*/g, '$1#'],
  [/((?:Received|Sent|Zxid|Connections): ).*/g, '$1#'],
  [/(Proposal sizes last\/min\/max: ).*/g, '$1#'],
  [/(Zookeeper version: ).*/g, '$1#'],
  [/ \/127\.0\.0\.1:\d+\[\d\]\(.*?(,sid=[^,]*)?(,lop=[^,]*)?(,to=\d+)?\)/g, ' client'],
  [/^0 expire at .*\n/gm, ''],
  [/^\d+ expire at .*\n/gm, 'expire\n'],
  [/Sets \(\d+\)/g, 'Sets (#)'],
  [/ip: \/127\.0\.0\.1:\d+ sessionId: /g, 'ip: # sessionId: '],
];

/** Sessions that expire together do so by chance of when they began. */
const EXPIRY_FIELD = /"expiry_time_to_session_ids" : \{[^}]*\}/;

function masked(text: string): string {
  const sessions = (EXPIRY_FIELD.exec(text)?.[0] ?? '').match(/SESSION-\w+/g)?.sort() ?? [];
  return MASKS.reduce(
    (so, [pattern, by]) => so.replace(pattern, by),
    text.replace(EXPIRY_FIELD, `"expiry_time_to_session_ids" : ${sessions.join(' ')}`),
  ).replace(/^expire\n/gm, '');
}
const inOrder = (text: string): string =>
  masked(text)
    .split('\n')
    .map((line) => line.replace(/,$/, ''))
    .sort()
    .join('\n');

describeWith(['java', 'zookeeper'], 'what members tell of themselves, beside Apache’s', () => {
  let apache: Side;
  let ours: Side;

  beforeAll(async () => {
    apache = await Side.start('apache');
    ours = await Side.start('embedded');
  }, 120_000);
  afterAll(async () => {
    await apache?.stop();
    await ours?.stop();
  });

  for (const role of ROLES) {
    test.each(COMMANDS)(`${role}: the command %s`, async (command) => {
      expect(inOrder(await ours.command(role, command))).toBe(inOrder(await apache.command(role, command)));
    });

    test.each(WORDS)(`${role}: the word %s`, async (word) => {
      expect(inOrder(await ours.word(role, word))).toBe(inOrder(await apache.word(role, word)));
    });

    test(`${role}: the word mntr`, async () => {
      const keys = (text: string): Set<string> =>
        new Set(text.split('\n').map((line) => line.split('\t')[0] as string));
      const theirs = keys(await apache.word(role, 'mntr'));
      const own = keys(await ours.word(role, 'mntr'));
      expect([...own].filter((key) => !theirs.has(key) && !NEWER.has(key))).toEqual([]);
      expect([...theirs].filter((key) => !own.has(key) && OF_ROLES.test(key))).toEqual([]);
    });
  }
});
