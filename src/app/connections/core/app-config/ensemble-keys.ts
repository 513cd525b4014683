/**
 * The keys under which applications configure their ensemble. A row of `ENSEMBLE_KEYS` gives a definite answer, so it
 * must follow the product's own rules. Anything less certain belongs in `CANDIDATE_KEYS`.
 *
 * Patterns are matched against the normalized name (lower case, with dots for `_`, `-` and spaces), so they also match
 * environment variables. Their first group is the prefix to which the names of the related keys are appended,
 * unless they start with a slash.
 */

import { convertPhoenixQuorum } from './address.ts';

export interface EnsembleKeys {
  /** The key of the connect string, or of one host if the product has a key for each. */
  readonly address: RegExp;
  /** If set, the address must match this pattern, and its first group is used. */
  readonly value?: RegExp;
  /** Converts that group to a connect string, if the product has its own syntax. */
  readonly convert?: (value: string) => string;
  /** If set, the key says too little, so the value must be recognizable as an address by itself. */
  readonly needsEvidentValue?: true;
  /** If set, `|` and `;` separate ensembles, and a path is no chroot (Dubbo's UrlUtils and Curator5ZookeeperClient). */
  readonly hasDubboSyntax?: true;
  /** A key that selects the kind of store. If it is set, it must name ZooKeeper. */
  readonly store?: readonly string[];
  /** The port of the hosts that have none. */
  readonly port?: readonly string[];
  /** If set, all keys with the same prefix form one ensemble, and `port` and `secure` are beside each host. */
  readonly hasKeyPerHost?: true;
  readonly secure?: readonly string[];
  readonly chroot?: readonly string[];
  readonly user?: readonly string[];
  readonly password?: readonly string[];
  /** Credentials as `user:password`. */
  readonly digest?: readonly string[];
  /** Credentials as `scheme:user:password`. */
  readonly auth?: readonly string[];
}

export const MENTIONS_ZOOKEEPER = /zookeeper|zk/i;
export const ANY_KEY = /^(.*\.|)[^.]*$/;
const DUBBO_LOGIN = { user: ['username'], password: ['password'] };
const CLICKHOUSE_KEYS = {
  hasKeyPerHost: true,
  port: ['port'],
  secure: ['secure'],
  chroot: ['root'],
  digest: ['identity'],
} as const;

const OTHER_PRODUCTS_PORTS = [
  // Oracle, SQL Server, MySQL, PostgreSQL, Redis, MongoDB, Cassandra, Memcached and Elasticsearch.
  '152\\d|1433|3306|5432|2?6379|2701[789]|9042|11211|9[23]00',
  // AMQP, Kafka, ActiveMQ, MQTT, NATS, RocketMQ, Pulsar, etcd, Consul and Nacos.
  '567[12]|909[23]|61616|[18]883|4222|9876|6650|2379|8500|8848',
].join('|');

/** The first matching row wins. */
export const ENSEMBLE_KEYS: readonly EnsembleKeys[] = [
  // Dubbo, in YAML, properties and Spring XML.
  {
    address:
      /^((?:.*\.)?dubbo\.(?:registry|registries\.[^[]+|config\.?center|metadata\.?report)(?:\[\d+\])?\.)address$/,
    value: /^(?!N\/A$)(.*)$/is,
    hasDubboSyntax: true,
    store: ['protocol'],
    port: ['port'],
    ...DUBBO_LOGIN,
  },
  // ClickHouse, its metrika.xml and its Kubernetes operator.
  {
    address: /^((?:.*\.)?(?:zookeeper(?:\.servers)?|auxiliary\.zookeepers\.[^[]+?)\.)nodes?(?:\[\d+\]|\d*)\.host$/,
    ...CLICKHOUSE_KEYS,
  },
  // ClickHouse itself takes every element whose name starts with `node` (ZooKeeperArgs.cpp).
  { address: /^((?:(?:.*\.)?(?:clickhouse|yandex)\.(?:zoo)?)?keeper\.)node.*\.host$/, ...CLICKHOUSE_KEYS },
  // ShardingSphere.
  { address: /^((?:.*\.)?repository\.)props\.server\.?lists$/, store: ['type'], digest: ['props.digest'] },
  // ElasticJob, and ShardingSphere before version 5.
  { address: /^(.*\.|)server\.?lists$/, store: ['type', 'instance.type'], digest: ['digest', 'props.digest'] },
  // Pulsar. Its other stores have a prefix such as `etcd:` or `oxia://`.
  {
    address: /^(.*\.|)(?:(?:configuration)?metadata\.?store\.?url|configurationstoreservers)$/,
    value: /^(?!(?:etcd|memory|rocksdb|oxia):)(.*)$/s,
  },
  // BookKeeper. The path is its ledgers' root, not a chroot.
  { address: /^(.*?)metadataserviceuri$/, value: /^(?:zk(?:\+\w+)?:\/\/|metadata-store:(?=zk:))([^/]*)/ },
  // Druid.
  { address: /^((?:.*\.)?druid\.zk\.service\.)host$/, user: ['user'], password: ['pwd'] },
  // Kafka, Spring Cloud, Flink, HBase, Hadoop, Hive, Solr, NiFi, Storm, Spark, Patroni, DolphinScheduler and others.
  {
    address:
      /^((?:.*\.)?(?:zookeeper|zk|curator)\.?)(?:connect(?:ion)?(?:\.?string)?|servers?|hosts?|urls?|addr|address(?:es)?|endpoints?|quorum|ensemble)$/,
    port: ['port', 'client.port', 'clientport', 'property.clientport'],
    secure: ['use.ssl'],
    user: ['/zkdigestusername'],
    password: ['/zkdigestpassword'],
    digest: ['digest', 'auth.data.digest'],
    auth: ['auth'],
  },
  // Curator's beans, and NiFi's state-management.xml. Databases and brokers use this name too.
  {
    address: /^(.*\.|)connect\.?string$/,
    value: new RegExp(`^(?!(?!.*:\\d?218\\d\\b)[^/]*:(?:${OTHER_PRODUCTS_PORTS})\\b)([^=]*:\\d+(?:/.*)?)$`),
  },
  // A prefix that names ZooKeeper overrules another product's port.
  { address: /^(?=.*(?:zookeeper|zk|curator))(.*\.|)connect\.?string$/, value: /^([^=]*:\d+(?:\/.*)?)$/ },
  // Any other key with a ZooKeeper URL, as in Mesos or in a fragment of Dubbo's configuration.
  { address: ANY_KEY, value: /^((?:zk|zookeeper):\/\/.*)$/is, ...DUBBO_LOGIN },
];

/** Matches the keys that mention ZooKeeper. A password such as `app:1234` must not be displayed as an address. */
const RELATED_KEY = /^(?=.*(?:zookeeper|zk))(?!.*(?:pass|pwd|secret|token|auth|digest|cred|identity|image))/.source;

/** The keys that are tried if none is definite. The user must confirm the result. */
export const CANDIDATE_KEYS: readonly EnsembleKeys[] = [
  ...ENSEMBLE_KEYS,
  // In a Hive URL, the path is a database. In a Spring import, it is a list of contexts.
  { address: ANY_KEY, value: /jdbc:\w+:\/\/([^/;\s]+)[/;]\S{0,500}serviceDiscoveryMode=zookeeper/i },
  // Phoenix's other URLs name a query server, HBase's masters, or two clusters in brackets.
  { address: ANY_KEY, value: /jdbc:phoenix(?:\+zk)?:(?!thin:|\[)([^;\s"']+)/i, convert: convertPhoenixQuorum },
  // In a Drill URL, the path names the cluster.
  { address: ANY_KEY, value: /jdbc:drill:(?:[^\s;]{1,200};){0,20}zk=(?!local\b(?![.-]))([^/;\s"']+)/i },
  { address: /^(.*\.)config\.import$/, value: /(?:^|[,:])zookeeper:([^/;,]+(?:,[\w.-]+:\d+)*)/ },
  // A command line in a value, or in a list of arguments.
  { address: ANY_KEY, value: /(?:^|[\s,])--?(?:zookeeper|zk-?host)[\s=,]+["']?([^\s"',]+(?:,\w[^\s"',]*)*)/i },
  // The log of ZooKeeper's Java client.
  { address: ANY_KEY, value: /(?:socket connection to|complete on) server ([\w.-]*\/[^\s,]+:\d+)/ },
  {
    address: new RegExp(`${RELATED_KEY}(.*)\\[\\d+\\]\\.host$`),
    hasKeyPerHost: true,
    port: ['port'],
  },
  {
    address: new RegExp(
      `${RELATED_KEY}(.*?)(?:host(?:name)?|server|addr(?:ess|esse)?|ur[il]|\\bip|quorum|endpoint)s?$`,
    ),
    port: ['port', 'client.port', 'clientport'],
  },
  {
    address: new RegExp(`${RELATED_KEY}(.*\\.|)[^.]*$`),
    value: /^(.*(?:\w\.[\w-]+\.\w|:\d\d).*)$/s,
    needsEvidentValue: true,
    port: ['port'],
  },
];
