/**
 * A healthy and a broken tree for each product. The recorded trees were written by the real product, and the others are
 * based on its source code.
 */

import { ephemeral, many, node, recorded, under, without, type Scene } from './scene.ts';

export const broker = (id: number) => ({
  listener_security_protocol_map: { SSL: 'SSL' },
  endpoints: [`SSL://10.0.4.1${id}:9093`],
  jmx_port: -1,
  features: {},
  host: null,
  timestamp: '1799000000000',
  port: -1,
  version: 5,
});

export function topic(
  name: string,
  partitions: readonly (readonly [replicas: number[], leader: number, isr: number[]])[],
  more = {},
): Scene {
  return under(`/kafka/brokers/topics/${name}`, {
    '': node({
      version: 3,
      partitions: { ...partitions.map(([replicas]) => replicas) },
      adding_replicas: {},
      removing_replicas: {},
      ...more,
    }),
    ...Object.fromEntries(
      partitions.map(([, leader, isr], at) => [
        `/partitions/${at}/state`,
        node({ controller_epoch: 4, leader, version: 1, leader_epoch: 2, isr }),
      ]),
    ),
  });
}

const kafka: Scene = {
  ...under('/kafka', {
    '/controller': ephemeral({ version: 2, brokerid: 1, timestamp: '1799000000000', kraftControllerEpoch: -1 }),
    '/controller_epoch': node('4'),
    '/cluster/id': node({ version: '1', id: 'q1Sh-9_ISia_zwGINzRvyQ' }),
    '/admin/delete_topics': node(),
    '/isr_change_notification': node(),
    '/brokers/seqid': node(),
    '/brokers/ids/1': ephemeral(broker(1)),
    '/brokers/ids/2': ephemeral(broker(2), 2n),
    '/brokers/ids/3': ephemeral(broker(3), 3n),
    '/config/topics/orders': node({ version: 1, config: { 'min.insync.replicas': '2', 'retention.ms': '604800000' } }),
    '/config/users/billing': node({
      version: 1,
      config: { 'SCRAM-SHA-512': 'salt=not-for-all-eyes,stored_key=a,server_key=b,iterations=4096' },
    }),
  }),
  ...topic('orders', [
    [[1, 2, 3], 1, [1, 2, 3]],
    [[2, 3, 1], 2, [2, 3, 1]],
    [[3, 1, 2], 3, [3, 1, 2]],
  ]),
  ...topic('carts-v1', [[[2, 3], 2, [2, 3]]]),
};

export function dubboUrl(service: string, folder: string, address: string, query: string): string {
  const protocol = { providers: 'dubbo', consumers: 'consumer' }[folder] ?? 'override';
  return `/dubbo/com.shop.${service}/${folder}/${encodeURIComponent(`${protocol}://${address}/com.shop.${service}?dubbo=2.0.2&${query}`)}`;
}

const dubbo: Scene = {
  [dubboUrl(
    'OrderService',
    'providers',
    '10.0.3.17:20880',
    'application=orders&timestamp=1799000000000&token=not-for-all-eyes&version=1.0.0',
  )]: ephemeral('10.0.3.17'),
  [dubboUrl('OrderService', 'consumers', '10.0.3.40', 'application=web&version=1.0.0')]: ephemeral('10.0.3.40'),
  '/dubbo/com.shop.OrderService/configurators': node(),
  [dubboUrl('CartService', 'consumers', '10.0.3.40', 'application=web')]: ephemeral('10.0.3.40'),
  '/dubbo/mapping/com.shop.CartService': node('carts'),
  '/services/carts/10.0.3.21:50051': ephemeral({
    name: 'carts',
    id: '10.0.3.21:50051',
    address: '10.0.3.21',
    port: 50051,
    serviceType: 'DYNAMIC',
    payload: { metadata: { 'dubbo.metadata.revision': 'r1' } },
  }),
  '/dubbo/metadata/carts/r1': node({ services: { cart: { name: 'com.shop.CartService', protocol: 'tri' } } }),
};

/**
 * Returns the state of a Solr collection. Each replica is given as its node number and state, and the first replica of
 * each shard is the leader.
 */
export function collection(
  name: string,
  configName: string,
  ...shards: (readonly [on: number, state: string])[][]
): Scene {
  const slices = shards.map(
    (replicas, at) =>
      [
        `shard${at + 1}`,
        {
          state: 'active',
          replicas: Object.fromEntries(
            replicas.map(([on, state], place) => [
              `core_node${2 * at + place + 1}`,
              {
                core: `${name}_shard${at + 1}_replica_n${place + 1}`,
                node_name: `solr-${on}:8983_solr`,
                type: 'NRT',
                state,
                ...(place === 0 && { leader: 'true' }),
              },
            ]),
          ),
        },
      ] as const,
  );
  return {
    [`/solr/collections/${name}/state.json`]: node({
      [name]: { configName, router: { name: 'compositeId' }, shards: Object.fromEntries(slices) },
    }),
  };
}

const solr: Scene = {
  ...under('/solr', {
    '/live_nodes/solr-1:8983_solr': ephemeral(),
    '/live_nodes/solr-2:8983_solr': ephemeral(),
    '/overseer/queue': node(),
    '/configs/shop/solrconfig.xml': node('<config/>'),
    '/overseer_elect/leader': ephemeral({ id: '72067905854767104-solr-1:8983_solr-n_0000000003' }),
    '/aliases.json': node({ collection: { catalogue: 'products' } }),
    '/security.json': node({ authentication: { credentials: { solr: 'not-for-all-eyes' } } }),
  }),
  ...collection(
    'products',
    'shop',
    [
      [1, 'active'],
      [2, 'active'],
    ],
    [
      [2, 'active'],
      [1, 'active'],
    ],
  ),
};

/**
 * Encodes a Protocol Buffers message with the fields 1, 2, …. It supports only short strings and numbers that take two
 * bytes.
 */
export const message = (...fields: (string | number)[]): Uint8Array =>
  Uint8Array.from(
    fields.flatMap((field, at) =>
      typeof field === 'number'
        ? [8 * (at + 1), 0x80 | (field & 0x7f), field >> 7]
        : [8 * (at + 1) + 2, field.length, ...Buffer.from(field)],
    ),
  );
const nameNode = (service: string, id: string): Uint8Array =>
  message(service, id, `${id}.${service}.internal`, 8020, 8019);
const elected = (path: string, lock: Uint8Array, crumb = lock): Scene =>
  under(path, { '/ActiveStandbyElectorLock': ephemeral(lock), '/ActiveBreadCrumb': node(crumb) });

export const APPS = '/rmstore/ZKRMStateRoot/RMAppRoot';
const yarn: Scene = {
  ...recorded('yarn-healthy').scene,
  [`${APPS}/application_1799000000000_0001`]: node(message('not-for-all-eyes')),
};

export const quota = (path: string, limits: string, stats: string): Scene =>
  under(`/zookeeper/quota${path}`, { '/zookeeper_limits': node(limits), '/zookeeper_stats': node(stats) });
export const members = (...lines: string[]): Scene => ({
  '/zookeeper/quota': node(),
  '/zookeeper/config': node(
    `${lines.map((line, at) => `server.${at + 1}=${line.replace(' ', ':2888:3888:')};0.0.0.0:2181\n`).join('')}version=0`,
  ),
});

export const WELL = {
  kafka,
  clickhouse: recorded('clickhouse-healthy').scene,
  dubbo,
  solr,
  hdfs: recorded('hdfs-healthy').scene,
  yarn,
  hbase: recorded('hbase-healthy').scene,
  patroni: recorded('patroni-healthy').scene,
  helix: recorded('helix-healthy').scene,
  zookeeper: {
    ...members('zk1 participant', 'zk2 participant', 'zk3 participant'),
    '/app': node(),
    ...quota('/app', 'count=100,bytes=-1', 'count=1,bytes=0'),
  },
} satisfies Record<string, Scene>;
export type LensId = keyof typeof WELL;

export const ROOTS: Record<LensId, string> = {
  kafka: '/kafka',
  clickhouse: '/clickhouse',
  dubbo: '/dubbo',
  solr: '/solr',
  hdfs: '/hadoop-ha',
  yarn: '/',
  hbase: '/hbase',
  patroni: '/service/orders',
  helix: '/helix-shop',
  zookeeper: '/zookeeper',
};

export const BROKEN: Record<LensId, Scene> = {
  kafka: {
    ...without(kafka, '/kafka/brokers/ids/2'),
    ...topic('orders', [
      [[1, 2, 3], 1, [1, 3]],
      [[2, 3, 1], -1, [2]],
      [[3, 1, 2], 3, [3, 1]],
    ]),
    ...topic('carts-v1', [[[2, 3], -2, [3]]]),
    '/kafka/admin/delete_topics/carts-v1': node('', { ageMs: 9 * 86_400_000 }),
    ...topic(
      'payment-events',
      Array.from({ length: 12 }, (_, at) => (at % 2 === 0 ? [[1, 3], 1, [1, 3]] : [[3, 1], 3, [3, 1]])),
    ),
  },
  clickhouse: without(recorded('clickhouse-broken').scene, '/clickhouse/tables/01/drafts/metadata'),
  dubbo: {
    ...dubbo,
    [dubboUrl(
      'OrderService',
      'providers',
      '10.0.3.17:20880',
      'application=orders&dynamic=false&timestamp=1798000000000&version=1.0.0',
    )]: node('10.0.3.17'),
    [dubboUrl('OrderService', 'consumers', '10.0.3.41', 'application=mobile&version=2.0.0')]: ephemeral(),
    [dubboUrl('StockService', 'consumers', '10.0.3.17', 'application=orders')]: ephemeral(),
    '/dubbo/com.shop.StockService/providers': node(),
  },
  solr: {
    ...solr,
    ...collection('reviews', 'reviews', [
      [3, 'active'],
      [1, 'recovering'],
    ]),
    ...many('/solr/overseer/queue/qn-', 150),
  },
  hdfs: {
    '/hadoop-ha/lake/ActiveBreadCrumb': node(nameNode('lake', 'nn1')),
    ...elected('/hadoop-ha/logs', nameNode('logs', 'nn2'), nameNode('logs', 'nn1')),
    '/hadoop-ha/new': node(),
  },
  yarn: {
    ...without(yarn, '/yarn-leader-election/batch/ActiveStandbyElectorLock'),
    [`${APPS}/application_1799000000000_0002`]: node('x'.repeat(950_000)),
  },
  hbase: recorded('hbase-meta-server-down').scene,
  patroni: recorded('patroni-behind').scene,
  helix: recorded('helix-broken').scene,
  zookeeper: {
    ...members('0.0.0.0 participant', 'zk2 participant', 'zk3 observer'),
    ...many('/app/job-', 5),
    ...quota('/app', 'count=4,bytes=-1', 'count=6,bytes=0'),
    ...quota('/old', 'count=10,bytes=-1', 'count=0,bytes=0'),
  },
};

/** Subtrees that use the znode names of a product but do not belong to that product. */
export const LOOK_ALIKES: Scene = {
  ...under('/kafka', {
    '/brokers/ids/smith': node('an insurance broker'),
    '/brokers/topics/cars': node(),
    '/config': node('a=b'),
    '/admin': node(),
    '/cluster/id': node('north'),
  }),
  ...under('/clickhouse/tables/t', {
    '/replicas/a/host': node('a'),
    '/blocks': node(),
    '/log': node(),
    '/metadata': node('{}'),
    '/columns': node('a,b'),
    '/mutations': node(),
  }),
  '/dubbo/com.shop.Notes/providers/acme': node(),
  '/dubbo/com.shop.Notes/configurators': node(),
  ...under('/solr', {
    '/live_nodes/web-1': ephemeral(),
    '/collections/spring/state.json': node({ open: true }),
    '/overseer': node(),
    '/overseer_elect': node(),
  }),
  '/hadoop-ha/notes/ActiveBreadCrumb': node('ask Ann'),
  '/yarn-leader-election/wool/leader': node('red'),
  '/rmstore/shelf': node(),
  ...under('/hbase', { '/hbaseid': node('north'), '/rs/a': ephemeral(), '/master': ephemeral('a') }),
  ...under('/service/club', {
    '/members/ann': ephemeral({ role: 'master' }),
    '/leader': ephemeral('ann'),
    '/config': node({ ttl: 30 }),
    '/initialize': node('yes'),
  }),
  ...under('/helix-notes', {
    '/CONFIGS/CLUSTER/readme': node('how we name things'),
    '/CONTROLLER': node(),
    '/EXTERNALVIEW': node(),
    '/IDEALSTATES': node(),
    '/LIVEINSTANCES': node(),
  }),
  '/backup/zookeeper/quota': node(),
};

/** A tree for the example lens in docs/writing-a-lens.md. */
export const CANAL: Scene = under('/otter/canal', {
  '/cluster/10.0.6.1:11111': ephemeral(),
  '/destinations/orders/running': ephemeral({ active: true, address: '10.0.6.1:11111' }),
  '/destinations/orders/1001/cursor': node({ postion: { journalName: 'mysql-bin.000042', position: 4 } }),
  '/destinations/stock/cluster': node(),
});
