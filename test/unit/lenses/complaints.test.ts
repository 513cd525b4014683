/** What people have reported in public, by repository and number on GitHub, planted and answered; then what lies near it. */

import { deflateSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { ephemeral, many, node, NOW_MS, recorded, without } from '../../support/products/scene.ts';
import {
  APPS,
  broker,
  BROKEN,
  collection,
  dubboUrl,
  members,
  message,
  quota,
  topic,
  WELL,
} from '../../support/products/trees.ts';
import { seen } from './support.ts';

describe('Kafka', () => {
  test('bitnami/bitnami-docker-kafka 33: a broker does not start, NodeExists', async () => {
    const { says, findings } = await seen('kafka', WELL.kafka, {
      owners: new Map([[2n, { address: null, connected: false, expiresAtMs: NOW_MS + 12_000 }]]),
    });
    expect(says['staleSession']).toMatch(
      /^Broker id 2 is held by a session without a connection\..*NodeExists until the session expires, in 12 s/,
    );
    expect(findings).toMatchObject([{ session: 2n, paths: ['/kafka/brokers/ids/2'] }]);
    expect((await seen('kafka', { ...WELL.kafka, '/kafka/brokers/ids/2': node(broker(2)) })).codes).toEqual([
      'persistent',
    ]);
  });
  test('yahoo/CMAK 392: a topic stays marked for deletion', async () => {
    expect((await seen('kafka', BROKEN.kafka)).says['deletionBlocked']).toMatch(
      /carts-v1 has been marked for deletion for 9 days.*on broker 2.*\/kafka\/config\/topics\/carts-v1/,
    );
    expect((await seen('kafka', BROKEN.kafka, { hasEphemerals: false })).codes).toContain('deletionPending');
    const marked = (ageMs: number) =>
      seen('kafka', { ...WELL.kafka, '/kafka/admin/delete_topics/orders': node('', { ageMs }) });
    expect((await marked(3_600_000)).says['deletionSlow']).toContain('delete.topic.enable');
    expect((await marked(2_000)).codes).toEqual([]);
  });
  test('confluentinc/librdkafka 1812: producers fail after a broker was shut down', async () => {
    const { says, codes, headline, rows } = await seen('kafka', BROKEN.kafka);
    expect(headline).toBe('1 of 16 partitions has no leader');
    expect(codes).toEqual(['brokerGone', 'offline', 'underReplicated', 'deletionBlocked']);
    expect(says['offline']).toMatch(
      /Last in sync for orders-1: broker 2\..*10\.0\.4\.11:9093 --election-type UNCLEAN --topic orders --partition 1/,
    );
    expect(rows('partitions')[0]?.['replicas']).toEqual([
      { name: '2', state: 'gone' },
      { name: '3', state: 'behind' },
      { name: '1', state: 'behind' },
    ]);
  });
  test.each([
    [topic('orders', [[[1, 2, 3], 1, [1]]]), ['belowMinIsr', 'underReplicated']],
    [topic('t', [[[1, 2], 2, [1, 2]]]), ['notPreferred']],
    [topic('t', [[[1, 2], 1, [1]]], { adding_replicas: { 0: [2] } }), []],
    [topic('t', [[[1, 9], 1, [1]]], { adding_replicas: { 0: [9] } }), ['brokerGone', 'moveStuck']],
    [{ '/kafka/brokers/ids/1': ephemeral({ host: 'localhost', port: 9092 }) }, ['loopback']],
    [{ '/kafka/brokers/topics/orders/partitions/0/state': node('{leader:1}') }, ['malformed']],
  ])('other trouble %#', async (change, codes) =>
    expect((await seen('kafka', { ...WELL.kafka, ...change })).codes).toEqual(codes),
  );
  test('with no broker left, leaders that the nodes still name lead nothing; after a move to KRaft nobody is missed', async () => {
    const empty = { ...without(WELL.kafka, '/kafka/brokers/ids', '/kafka/controller'), '/kafka/brokers/ids': node() };
    expect(await seen('kafka', empty)).toMatchObject({
      headline: '4 of 4 partitions have no leader',
      codes: ['brokerGone', 'noController', 'offline'],
    });
    expect(
      (await seen('kafka', { ...empty, '/kafka/controller': node({ brokerid: 3000, kraftControllerEpoch: 1 }) })).codes,
    ).toEqual(['migrated']);
  });
});

describe('ClickHouse', () => {
  const EVENTS = '/clickhouse/tables/01/events';
  test.each(['healthy', 'queued', 'broken'])('agrees with system.replicas when %s', async (stage) => {
    const { scene, says } = recorded(`clickhouse-${stage}`);
    const rows = (await seen('clickhouse', scene)).rows('replicas');
    expect(says.length).toBeGreaterThan(1);
    for (const said of says) {
      const ofTable = rows.filter(({ table }) => table === `default.${said['table']}`);
      expect([ofTable.length, ofTable.filter(({ state }) => state === 'active').length]).toEqual([
        said['total_replicas'],
        said['active_replicas'],
      ]);
      expect(ofTable.find(({ replica }) => replica === said['replica_name'])).toMatchObject({
        queued: said['queue_size'],
        toCopy: 0,
      });
    }
  });
  test('ClickHouse/ClickHouse 7972: a table is read-only, its metadata is gone', async () => {
    expect((await seen('clickhouse', BROKEN.clickhouse)).says['metadataMissing']).toMatch(
      /01\/drafts: metadata.*read-only.*SYSTEM RESTORE REPLICA default\.drafts/,
    );
    expect((await seen('clickhouse', without(WELL.clickhouse, '/clickhouse/tables'))).says['noTables']).toContain(
      'SYSTEM RESTORE REPLICA',
    );
  });
  test('ClickHouse/ClickHouse 56505: a log with too many entries, counted and not listed', async () => {
    const { says, rows, whole } = await seen('clickhouse', {
      ...BROKEN.clickhouse,
      ...many(`${EVENTS}/log/log-`, 21_000),
      [`${EVENTS}/log`]: node(),
    });
    expect(says['longLog']).toMatch(
      /has 21,000 entries.*ch2 is furthest behind.*SYSTEM DROP REPLICA 'ch2' FROM ZKPATH '\/clickhouse\/tables\/01\/events'/,
    );
    expect([
      whole,
      rows('replicas').find(({ table, replica }) => table === 'default.events' && replica === 'ch2')?.['toCopy'],
    ]).toEqual([true, 20_994]);
  });
  test('ClickHouse/ClickHouse 54968: what makes so many znodes', async () => {
    const { says, answers } = await seen('clickhouse', {
      ...WELL.clickhouse,
      ...many(`${EVENTS}/replicas/ch1/parts/all_`, 10_000),
      ...many(`${EVENTS}/block_numbers/`, 1_100),
    });
    expect(says['manyPartitions']).toMatch(/has had 1,101 partitions.*by month/);
    expect(says['manyParts']).toContain('default.events (ch1) has 10,002 parts');
    expect(answers[2]).toMatchObject({ answer: expect.stringContaining('default.events: 11,109'), path: EVENTS });
  });
  test('a server that stays away, and one that fetches nothing', async () => {
    const later = { atMs: NOW_MS + 2 * 86_400_000 };
    expect((await seen('clickhouse', recorded('clickhouse-broken').scene, later)).codes).toEqual([
      'inactive',
      'lost',
      'abandoned',
      'oldMutation',
      'ddlWaits',
    ]);
    expect((await seen('clickhouse', recorded('clickhouse-queued').scene, later)).says['behind']).toContain(
      '“get all_2_2_0”, has waited for 2 days',
    );
    const answer = Object.keys(WELL.clickhouse).find((path) => path.includes('/finished/'))!;
    expect(
      (await seen('clickhouse', { ...WELL.clickhouse, [answer]: node('57\nTable exists') })).says['ddlFailed'],
    ).toMatch(/failed on 127\.0\.0\.1:\d+ \(57\)/);
  });
});

describe('Patroni', () => {
  const stage = (name: string) => seen('patroni', recorded(`patroni-${name}`).scene);
  test.each(['healthy', 'scheduled', 'paused', 'behind', 'wiped'])(
    'agrees with patronictl list when %s',
    async (name) => {
      const ours = (await stage(name))
        .rows('members')
        .map(({ member, address, role, state, timeline, lagBytes }) => [
          member,
          address,
          role,
          state,
          timeline,
          typeof lagBytes === 'number' ? Math.round(lagBytes / 2 ** 20) : 'unknown',
        ]);
      expect(ours).toEqual(
        recorded(`patroni-${name}`).says.map((row) => [
          row['Member'],
          row['Host'],
          row['Role'],
          row['State'],
          row['TL'] ?? null,
          row['Lag in MB'] ?? 'unknown',
        ]),
      );
    },
  );
  test('patroni/patroni 2151: no leader, the replica is too far behind', async () => {
    expect((await stage('behind')).says['nobodyFit']).toMatch(
      /pg1 is [\d.]+ MB behind, and maximum_lag_on_failover allows 1.05 MB.*Bring back pg2.*patronictl failover orders --candidate pg1/,
    );
  });
  test('patroni/patroni 3349: waiting for leader to bootstrap', async () => {
    expect((await stage('wiped')).says['waitsForBootstrap']).toMatch(
      /initialize says that orders exists.*patronictl remove orders/,
    );
  });
  test('patroni/patroni 784: a failover would not succeed, which shows while the leader lives', async () => {
    expect(
      (await seen('patroni', { ...WELL.patroni, '/service/orders/status': node({ optime: 999_000_000 }) })).codes,
    ).toEqual(['lagging', 'noSuccessor']);
  });
  test('a pause, a scheduled switchover, synchronous mode', async () => {
    expect((await stage('paused')).codes).toEqual(['paused', 'pendingRestart']);
    expect((await seen('patroni', without(recorded('patroni-paused').scene, '/service/orders/leader'))).codes).toEqual([
      'pausedWithoutLeader',
    ]);
    const { says, answers, rows } = await stage('scheduled');
    expect(says['scheduled']).toContain('A switchover to pg1 is scheduled. It is due at 2099');
    expect(answers[1]?.answer).toBe(rows('members').find(({ role }) => role === 'Sync Standby')?.['member']);
  });
  test('a second primary on an old timeline, with a password in its address', async () => {
    const pg1 = ephemeral({
      conn_url: 'postgres://rep:hush@db1:5432/postgres',
      state: 'running',
      role: 'primary',
      timeline: 1,
    });
    const { codes, rows } = await seen('patroni', { ...WELL.patroni, '/service/orders/members/pg1': pg1 });
    expect([codes, rows('members')[0]?.['address']]).toEqual([['secondPrimary', 'oldTimeline'], 'db1:5432']);
  });
});

describe('Dubbo', () => {
  test.each([
    [
      'apache/dubbo 2972: the node of a provider is lost',
      'noProvider',
      /StockService has consumers and no provider\. Calls from orders fail/,
    ],
    [
      'apache/dubbo 3920: a killed provider stays',
      'static',
      /10\.0\.3\.17:20880 stays registered when it dies.*dynamic=true/,
    ],
    ['apache/dubbo 3785: a provider is there twice', 'twice', /10\.0\.3\.17:20880 is registered twice/],
    ['another version is asked for', 'mismatch', /Wanted by mobile: version 2\.0\.0\. Offered: version 1\.0\.0/],
  ])('%s', async (_name, code, words) => expect((await seen('dubbo', BROKEN.dubbo)).says[code]).toMatch(words));
  test('a forgotten override, wildcards, and an application without instances', async () => {
    const codes = async (path: string) => (await seen('dubbo', { ...WELL.dubbo, [path]: node() })).codes;
    expect(
      await codes(dubboUrl('OrderService', 'configurators', '10.0.3.17:20880', 'disabled=true&version=1.0.0')),
    ).toEqual(['noProvider', 'disabled']);
    expect(
      await codes(dubboUrl('OrderService', 'configurators', '10.0.3.99:20880', 'disabled=true&version=1.0.0')),
    ).toEqual([]);
    expect(await codes(dubboUrl('OrderService', 'consumers', '10.0.3.9', 'version=*&group=*'))).toEqual([]);
    expect((await seen('dubbo', without(WELL.dubbo, '/services'))).says['noProvider']).toContain('CartService');
  });
});

describe('Solr', () => {
  const STATE = '/solr/collections/products/state.json';
  test.each([
    [
      'apache/solr-operator 581: no registered leader',
      'noLeader',
      /reviews\/shard1 has no leader.*curl 'http:\/\/solr-1:8983\/solr\/admin\/collections\?action=FORCELEADER&collection=reviews&shard=shard1'/,
    ],
    [
      'SolrNet/SolrNet 425: a dead node is still active',
      'nodeGone',
      /solr-3:8983_solr is not among the live nodes.*still says active \(1 of 1\)/,
    ],
    [
      'bitnami/bitnami-docker-solr 47: a config set was uploaded beside the chroot',
      'noConfig',
      /\/solr\/configs has no reviews.*-z HOST:2181\/solr/,
    ],
    ['the overseer does not keep up', 'longQueue', /^150 messages wait/],
  ])('%s', async (_name, code, words) => expect((await seen('solr', BROKEN.solr)).says[code]).toMatch(words));
  test.each([
    [{ [`${STATE}/core_node1:9:A:L`]: node(), [`${STATE}/core_node1:10:D`]: node() }, ['noLeader', 'notActive']],
    [
      collection('twins', 'shop', [
        [1, 'active'],
        [1, 'active'],
      ]),
      ['sameNode'],
    ],
    [
      { '/solr/aliases.json': node({ collection: { a: 'products,old' } }), '/solr/configs/old': node() },
      ['brokenAlias', 'unusedConfig'],
    ],
  ])('other trouble %#', async (change, codes) =>
    expect((await seen('solr', { ...WELL.solr, ...change })).codes).toEqual(codes),
  );
  test('a compressed state, and the shared one of old releases', async () => {
    const state = WELL.solr[STATE]!;
    for (const change of [
      { [STATE]: node(deflateSync(state.data)) },
      { '/solr/clusterstate.json': state, '/solr/collections/products': node() },
    ]) {
      expect((await seen('solr', { ...without(WELL.solr, STATE), ...change })).headline).toBe('2 shards have a leader');
    }
  });
});

describe('HDFS and YARN', () => {
  test('mantl/mantl 1726: the second NameNode does not become active', async () => {
    const { says } = await seen('hdfs', BROKEN.hdfs);
    expect(says['noSuccessor']).toContain(
      'Nobody has taken over in nameservice lake. Last active was nn1 (nn1.lake.internal:8020)',
    );
    expect(says['fencing']).toMatch(/^nn2 .* has the lock of nameservice logs, but has not fenced nn1/);
    expect(says['noCandidate']).toMatch(/nameservice new.*start zkfc/);
  });
  test('apache/hadoop 442: an application is too large for ZooKeeper', async () => {
    const { says, codes } = await seen('yarn', BROKEN.yarn);
    expect(codes).toEqual(['noManager', 'largeApplication']);
    expect(says['largeApplication']).toMatch(/_0002 takes 700 kB.*Len error/);
  });
  test('bloomberg/chef-bach 389: too many znodes for jute.maxbuffer', async () => {
    expect(
      (await seen('yarn', { ...WELL.yarn, ...many(`${APPS}/application_1_`, 10_000) })).says['manyApplications'],
    ).toContain('holds 10,001 applications');
  });
  test('Curator’s elector, a split store, and fields of later releases', async () => {
    const latch = {
      '/yarn-leader-election/batch/_c_b-latch-0000000001': ephemeral('rm1'),
      '/yarn-leader-election/batch/_c_a-latch-0000000002': ephemeral('rm2'),
    };
    const { headline, rows } = await seen('yarn', {
      ...without(WELL.yarn, '/yarn-leader-election', APPS),
      ...latch,
      [`${APPS}/HIERARCHIES/2/application_17_00/42`]: node('x'),
    });
    expect([headline, rows('applications')[0]?.['application']]).toEqual([
      'rm1 is the active ResourceManager',
      'application_17_0042',
    ]);
    expect(
      (
        await seen('yarn', {
          ...WELL.yarn,
          '/yarn-leader-election/batch/ActiveStandbyElectorLock': ephemeral(message('batch', 'rm2', 'more')),
        })
      ).codes,
    ).toEqual([]);
  });
});

describe('/zookeeper', () => {
  test.each([
    ['apache/zookeeper 934: a quota stops nobody', 'softLimit', /\/app has 6 of 4 nodes\. Servers only log/],
    ['apache/zookeeper 938: a quota outlives its node', 'orphanQuota', /left on \/old.*delquota \/old/],
    ['bitnami/bitnami-docker-zookeeper 34: no quorum with 0.0.0.0', 'anyAddress', /^Server 1 has a wildcard/],
    ['pravega/zookeeper-operator 66: a member stays observer', 'noSpare', /Voters: 2 of 3/],
  ])('%s', async (_name, code, words) => expect((await seen('zookeeper', BROKEN.zookeeper)).says[code]).toMatch(words));
  test.each([
    [quota('/app', 'count=1,bytes=-1=;byteHardLimit=-1;countHardLimit=10', 'count=10,bytes=0'), ['hardLimit']],
    [quota('/app', 'count=-1,bytes=100', 'count=1,bytes=81'), ['nearLimit']],
    [members('a participant', 'b participant', 'c participant', 'd participant'), ['evenVoters']],
  ])('other trouble %#', async (change, codes) =>
    expect((await seen('zookeeper', { ...WELL.zookeeper, ...change })).codes).toEqual(codes),
  );
});
