/** Tests that a configuration gives the right ensemble and login, a candidate to confirm, or nothing. */

import { describe, expect, test } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { EMPTY_SETTINGS } from '#app/connections/core/app-config/client-settings.ts';
import { parseAppConfig, parseAppConfigFile } from '#app/connections/core/app-config/parse-app-config.ts';

/** Writes `${…}`, which the linter does not allow in a plain string. */
const ref = (inside: string): string => `\${${inside}}`;

function parse(text: string) {
  const config = parseAppConfig(text);
  return { kind: config.kind, ensembles: 'ensembles' in config ? config.ensembles : [] };
}

const DUBBO = 'dubbo.registry.address=';
const SERVICE = 'org.apache.dubbo.registry.RegistryService';

test.each([
  ['spark.deploy.zookeeper.url  zk1.test:2182,zk2.test:2182', ['zk1.test:2182,zk2.test:2182']],
  ['spark.driver.host\t192.0.2.5\nspark.deploy.zookeeper.url\tzk1.test', ['zk1.test']],
  ['zk1.a.test zk2.a.test', ['zk1.a.test,zk2.a.test']],
  ['zk1.example.com 192.0.2.5:2182', ['zk1.example.com,192.0.2.5:2182']],
  ['zk1.dc 192.0.2.5', ['zk1.dc,192.0.2.5']],
  ['alpha.eu.dc beta.eu.dc', ['alpha.eu.dc,beta.eu.dc']],
  ['zk1.test/192.0.2.7:2182', ['zk1.test:2182']],
  ['/192.0.2.7:2182', ['192.0.2.7:2182']],
  ['a.test/<unresolved>:2182, localhost/0:0:0:0:0:0:0:1:2183', ['a.test:2182,localhost:2183']],
  ['zk1.test:2181/192.0.2.7:2182', ['zk1.test:2181/192.0.2.7:2182']],
  [`dubbo.registry.protocol=zookeeper\n${DUBBO}a.test:2181;b.test:2181`, ['a.test:2181', 'b.test:2181']],
  [`dubbo.registry.protocol=zookeeper\n${DUBBO}a:1,b:1 | c:1`, ['a:1,b:1', 'c:1']],
  [`${DUBBO}nacos://n:8848;m:8848|zookeeper://a:1`, ['a:1']],
  [`${DUBBO}zookeeper://a:1|nacos://${ref('NACOS')}`, ['a:1']],
  ['zookeeper.connect=a.test:2181;b.test:2181', ['a.test:2181,b.test:2181']],
  [`${DUBBO}zookeeper://zk1.test:2182/${SERVICE}?application=shop`, ['zk1.test:2182']],
  [`${DUBBO}zookeeper://zk1.test:2182/shop`, ['zk1.test:2182']],
  [`zookeeper://zk1.test:2182/${SERVICE}?application=shop`, ['zk1.test:2182']],
  ['set "ZK_HOST=zk1.test:2182/solr"', ['zk1.test:2182/solr']],
  ['@echo off\nSET "ZK_HOST=zk1.test:2182/solr"', ['zk1.test:2182/solr']],
  ['$env:ZK_HOST = "zk1.test:2182/solr"', ['zk1.test:2182/solr']],
  ['zookeeper:\n  - node:\n      host: zk1.test\n      port: 2182', ['zk1.test:2182']],
  ['zookeeper:\n  - node: {host: a}\n  - node: {host: b, port: 2}\n  - root: /ch', ['a:2181,b:2/ch']],
  ['<clickhouse><keeper><node><host>zk1.test</host><port>2182</port></node></keeper></clickhouse>', ['zk1.test:2182']],
  [`PATRONI_ZOOKEEPER_HOSTS="'zk1.test:2182'"`, ['zk1.test:2182']],
  [`PATRONI_ZOOKEEPER_HOSTS="'a:1','b:2'"`, ['a:1,b:2']],
  ['zk_hosts = ["a:1", "b:2"]', ['a:1,b:2']],
  ['app:\n  name: "shop"#note\nspring.cloud.zookeeper.connect-string: zk1.test:2182', ['zk1.test:2182']],
  ['app:\n  dir: "C:\\shop"\nzookeeper:\n  hosts: a:1', ['a:1']],
  ['alpha.prod.de 192.0.2.5', ['alpha.prod.de,192.0.2.5']],
  ['redis.ha.connectString=a:2181', ['a:2181']],
  ['db.connectString=a:12000,b:12000/app', ['a:12000,b:12000/app']],
  ['sql.lock.connectString=a:54321', ['a:54321']],
  ['zkClient.connectString=a:5432', ['a:5432']],
  ['app.connectString=a:2181,b:9092', ['a:2181,b:9092']],
  [`${DUBBO}zookeeper://u:p;w@a:1;v:q|w@b:1`, ['a:1', 'b:1']],
  [`${DUBBO}zookeeper://a:1;v:q@b:1`, ['a:1', 'b:1']],
  [`${DUBBO}zookeeper://a:1;b:1?username=u&password=p@ss`, ['a:1', 'b:1']],
  [`${DUBBO}zookeeper://a:1?username=u&password=p;w;b:1`, ['a:1', 'b:1']],
  [`${DUBBO}zookeeper://a;b`, ['a', 'b']],
  [`dbus.connectString=${ref('ZK:a:1')}`, ['a:1']],
  ['zookeeper.connect=a:1\nbee.keeper.node.host=db', ['a:1']],
  ['clickhouse:\n  zookeeper: {node: {host: a}, node_b: {host: b}}\n  keeper: {node: {host: c}}', ['a:2181,b:2181']],
  ['topics.py list --zookeeper a:1', ['a:1']],
  ['# production\nhost1.test:2182', ['host1.test:2182']],
])('%j definitely names %j', (text, connectStrings) => {
  expect(parse(text)).toMatchObject({
    kind: 'found',
    ensembles: connectStrings.map((connectString) => ({ connectString })),
  });
});

const HIVE = 'jdbc:hive2://zk1.test:2182/;serviceDiscoveryMode=zooKeeper;zooKeeperNamespace=hs2';
const JAAS = 'Client {\n  a.DigestLoginModule required\n  username="a";\n};';

test.each([
  ['externalZookeeper:\n  servers: zk1.test:2182', 'externalZookeeper.servers', 2],
  ['externalZookeeper:\n  host: zk1.test\n  port: 2182', 'externalZookeeper.host', 2],
  ['zk:\n  members:\n    - host: zk1.test\n      port: 2182', 'zk.members', 3],
  ['<app>\n<!-- 😀 -->\n<zkCluster>zk1.test:2182</zkCluster></app>', 'app.zkCluster', 3],
  ['[db]\nhosts=db:1\n[zookeeper]\nhosts=zk1.test:2182', 'zookeeper.hosts', 4],
  [`a=b,\\\n  c\n${JAAS}\n#---\nmyZk=zk1.test:2182`, 'myZk', 8],
  ['data:\n  app.properties: |\n    a=b\n    myZk=zk1.test:2182', 'myZk', 4],
  ['exec start.sh --override zookeeper.connect=zk1.test:2182 --override broker.id=1', 'zookeeper.connect', 1],
  ['command:\n  - sh\n  - |\n    cd /\n    run --override zookeeper.connect=zk1.test:2182', 'zookeeper.connect', 5],
  ['docker run -e KAFKA_ZOOKEEPER_CONNECT=zk1.test:2182 kafka', 'KAFKA_ZOOKEEPER_CONNECT', 1],
  ['[Service]\nEnvironment="ZK_HOST=zk1.test:2182"', 'ZK_HOST', 2],
  ['command: kafka-topics --zookeeper zk1.test:2182 --list', 'command', 1],
  ['args: [--zookeeper, "zk1.test:2182", --list]', 'args', 1],
  [HIVE, 'line-1', 1],
  [`a=b\nhive.url=${HIVE.replace('/;', '/sales;')}`, 'hive.url', 2],
  ['spring.config.import=optional:zookeeper:zk1.test:2182', 'spring.config.import', 1],
  ['spring.config.import=zookeeper:zk1.test:2182/one;/two', 'spring.config.import', 1],
  ['12:00 INFO Opening socket connection to server zk1.test/192.0.2.7:2182. Will not use SASL', 'line-1', 1],
  ['12:00 INFO Initiating client connection, connectString=zk1.test:2182 sessionTimeout=4000', 'connectString', 1],
  ['web:\n  include: *\nzookeeper:\n  hosts: zk1.test:2182', 'zookeeper.hosts', 4],
  ['web:\n  title: a: b\nzookeeper:\n  hosts: zk1.test:2182', 'zookeeper.hosts', 4],
])('%j has the candidate %s on line %i', (text, key, line) => {
  expect(parse(text)).toMatchObject({ kind: 'candidates', ensembles: [{ connectString: 'zk1.test:2182', key, line }] });
});

test.each(['Our database is\ndb.test:5432', 'kubectl --server 192.0.2.5:6443 get pods'])(
  'the address in %j is only a candidate',
  (text) => expect(parse(text).kind).toBe('candidates'),
);

test('a definite address has no candidates beside it', () => {
  expect(parse(`zookeeper.connect=a:1\nhive.url=${HIVE}\nmyZk=b:1`)).toMatchObject({ kind: 'found', ensembles: [{}] });
});

test.each([
  'spark.app.name  orders\nspark.driver.host  192.0.2.5',
  'spark.driver.host  192.0.2.5',
  'java -server org.apache.zookeeper.server.quorum.QuorumPeerMain',
  'tar -z zookeeper.tar.gz',
  'zookeeper:\n  image: zookeeper:39\n  version: 3.9.2\n  replicas: 3\n  servers: 3',
  'zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty',
  'zk.password=app:1234',
  'db.connectString=db.test:5432',
  'mq.connectString=a:5672',
  'cache.connectString=a:6379,b:6379',
  'connectString=db.test:1521/orcl',
  'url=jdbc:hive2://hive.test:10000/sales',
])('%j names no ensemble', (text) => {
  expect(parse(text).kind).toBe('nothingFound');
});

describe('a digest login', () => {
  const forms = [
    'ZK_HOST="zk1.test:2182"\nSOLR_ZK_CREDS_AND_ACLS="-DzkDigestUsername=app -DzkDigestPassword=PW"',
    `storm.zookeeper.servers: ["zk1.test"]\nstorm.zookeeper.auth.scheme: digest\nstorm.zookeeper.auth.payload: "app:PW"`,
    "zookeeper:\n  hosts: ['zk1.test:2182']\n  auth_data:\n    digest: app:PW",
    `${DUBBO}zookeeper://app:PW@zk1.test:2182`,
    `${DUBBO}zookeeper://zk1.test:2182?username=app&password=PW&timeout=1`,
    'hadoop.zk.address=zk1.test\nhadoop.zk.auth=digest:app:PW',
  ];
  const parseWith = (form: string, password: string) => parse(form.replace('PW', () => password)).ensembles;

  test.each(forms)('is read from %j', (form) => {
    for (const password of ['pw1', '$ECRET1', '50%off%', 'p;w', '123;x', 'a|b;;c', 'p@s;w', 'pw;'])
      expect(parseWith(form, password)).toMatchObject([
        { digest: { user: 'app', password }, unresolved: [], unusedSecurity: [] },
      ]);
  });

  test.each(forms)('keeps its user and address if the password in %j is a reference', (form) => {
    const references = [ref('PW'), ref('file:/a:b'), '{{.pw}}', 'ENC(eA==)'];
    for (const reference of references)
      expect(parseWith(form, reference), reference).toMatchObject([
        {
          connectString: expect.stringContaining('zk1.test'),
          digest: { user: 'app', password: null },
          unresolved: [expect.any(String)],
        },
      ]);
  });
});

test.each([
  'file:secrets.properties:store',
  'directory:secrets:store',
  'vault:secret/kafka#store',
  'custom:/run/secrets:store',
  'declared:store',
])("Kafka's reference %s is not used as the password", (inside) => {
  const text = `config.providers.declared.class=a.B\nzookeeper.ssl.keystore.password=${ref(inside)}`;
  expect(parse(text).ensembles.map(({ secrets, unresolved }) => [secrets, unresolved])).toEqual([[{}, [ref(inside)]]]);
});

test.each(['%PW%', '$PASSW0RD', '$ZK_PW', '@dmin@', '$(x)', '#{a}', '{{x}}', 'a:%PW%'])(
  'the password %s is used as it is written, and named, where nothing replaces it',
  (password) => {
    const name = 'zookeeper.ssl.keystore.password';
    const texts = [
      `Client { a.DigestLoginModule required username="a" password="${password}"; };`,
      `zookeeper.connect=a:1\n${name}=${password}`,
      `java -Dzk.host=a:1 '-D${name}=${password}'`,
      `<zookeeper><node><host>a</host></node><identity>app:${password}</identity></zookeeper>`,
      `${DUBBO}zookeeper://a:1?username=app&password=${password}`,
    ];
    for (const text of texts) {
      const [{ secrets, digest, verbatim, unresolved } = EMPTY_SETTINGS] = parse(text).ensembles;
      const used = secrets.sasl ?? secrets.certificateFile ?? digest?.password;
      expect([used, verbatim.length, unresolved], text).toEqual([password, 1, []]);
    }
  },
);

test.each([
  'OPTS="-Dzookeeper.ssl.keyStore.password=$ZK_PW"',
  'export ZOOKEEPER_SSL_KEYSTORE_PASSWORD=$(pw)',
  'set ZOOKEEPER_SSL_KEYSTORE_PASSWORD=%PW%',
  'zookeeper.ssl.truststore.location=@store@',
])('the variable in %j is unresolved', (text) => {
  const [{ secrets, trustFile, unresolved } = EMPTY_SETTINGS] = parse(text).ensembles;
  expect([secrets, trustFile, unresolved.length]).toEqual([{}, null, 1]);
});

test("a placeholder's default may look like a provider's path", () => {
  const [settings] = parse(`zk.host=a:1\nzookeeper.ssl.keystore.password=${ref('PW:a/b:c')}`).ensembles;
  expect(settings?.secrets).toEqual({ certificateFile: 'a/b:c' });
});

test('a templated JAAS password is not used', () => {
  const [login] = parse('Client { a.DigestLoginModule required username="a" password="{{ pw }}"; };').ensembles;
  expect([login?.secrets, login?.unresolved]).toEqual([{}, ['password']]);
});

test('a password from a Kubernetes secret is named', () => {
  const variables = ['ZK_HOST, value: "a:1"', 'ZOOKEEPER_SSL_KEYSTORE_PASSWORD, valueFrom: {secretKeyRef: {key: k}}'];
  expect(parse(`env:${variables.map((each) => `\n  - {name: ${each}}`).join('')}`).ensembles).toMatchObject([
    { unresolved: [ref('ZOOKEEPER_SSL_KEYSTORE_PASSWORD')] },
  ]);
});

test.each([
  ['zookeeper:\n  hosts: a:1\n  use_ssl: true\n  cacert: ca.pem\ndb:\n  password: x', ['zookeeper.cacert']],
  ['zk.servers: a\nzk.auth.scheme: x509\nzk.auth.payload: b\nzk.sasl: false', ['zk.auth.payload']],
  ['ZK_HOST=a:1\nOPTS=-Djava.security.auth.login.config=/j', ['java.security.auth.login.config']],
  ['zookeeper.connect=a:1\nzookeeper.ssl.keystore.type=JKS\nssl.key.password=x', []],
])('the unused security settings of %j are %j', (text, unusedSecurity) => {
  expect(parse(text).ensembles).toMatchObject([{ unusedSecurity }]);
});

test(
  'in random files, only known keys are definite, whatever the syntax, encoding and line ending',
  { tags: 'slow' },
  () => {
    const random = createSeededRandom(72);
    const pick = <T>(items: readonly T[]): T => items[randomIntBelow(random, items.length)] as T;
    const otherKeys = ['spark.driver.host', 'db.url', 'bootstrap.servers', 'redis.nodes', 'app.name', 'http.proxy'];
    const otherValues = ['192.0.2.5', 'db.corp.test:5432', 'a.test:2181,b.test:2181', 'orders', 'org.example.Main'];
    const syntaxes: [string, (key: string, value: string) => string, string][] = [
      ['# é', (key, value) => `${key}=${value}`, ''],
      ['# é', (key, value) => `${key}   ${value}`, ''],
      ['# é', (key, value) => `${key}: "${value}"`, ''],
      ['@echo off', (key, value) => `set "${key.toUpperCase().replaceAll('.', '_')}=${value}"`, ''],
      ['{', (key, value) => `  "${key}": "${value}",`, '"é": 1}'],
      ['<c>', (key, value) => `<property><name>${key}</name><value>${value}</value></property>`, '</c>'],
    ];
    const encoders = [
      (text: string) => Buffer.from(text),
      (text: string) => Buffer.from(text, 'latin1'),
      (text: string) => Buffer.from(`\ufeff${text}`),
      (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
      (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
    ];
    for (let round = 0; round < 300; round++) {
      const [head, format, tail] = pick(syntaxes);
      const lines = Array.from({ length: 1 + randomIntBelow(random, 4) }, () =>
        format(pick(otherKeys), pick(otherValues)),
      );
      const [key, kind] = pick([
        ['zookeeper.connect', 'found'],
        ['shop.zk.cluster', 'candidates'],
        ['shop.db.cluster', 'nothingFound'],
      ] as const);
      const at = randomIntBelow(random, lines.length + 1);
      lines.splice(at, 0, format(key, 'zk1.test:2182'));
      const text = [head, ...lines, tail].join(pick(['\n', '\r\n', '\r']));
      const ensembles = [{ connectString: 'zk1.test:2182', line: at + 2 }];
      expect(parseAppConfigFile('app.conf', pick(encoders)(text)), text).toMatchObject(
        kind === 'nothingFound' ? { kind } : { kind, ensembles },
      );
    }
  },
);

describe('an address in YAML', () => {
  const ADDRESS = 'dubbo:\n  registry:\n    address: zookeeper://zk1.test:2181\n';

  test.each([
    ['found', 'a:\n  hosts: [\nx,\ny\n]\n'],
    ['found', 'a:\n  dir: "C:\\dir"\n  pattern: %d %m\n'],
    ['candidates', 'a:\n  {{- if .Values.b }}\n  b: {{ .Values.b }}:80\n  {{- end }}\n'],
    ['candidates', 'a:\n  b: "x\n  c: d: e\n'],
  ])('is %s after %j', (kind, before) => {
    expect(parse(before + ADDRESS)).toMatchObject({ kind, ensembles: [{ line: before.split('\n').length + 2 }] });
  });
});
