/** Tests parsing the connection settings in applications' files, and in text from terminals and chats. */

import { describe, expect, test } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { validateConnectString } from '#app/connections/view/connect-string.ts';
import { parseAppConfig, parseAppConfigFile } from '#app/connections/core/app-config/parse-app-config.ts';
import { encodeValueLayers } from '#core/values/decode-value.ts';
import { createAppConfigSamples, SAMPLE_PASSWORD } from '#test/support/app-config-samples.ts';
import { JAAS_SAMPLE_JVM_OPTION, JAAS_SAMPLES } from '#test/support/jaas-samples.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';

const THREE_SERVERS = 'zk1.example:2181,zk2.example:2181,zk3.example:2181';

function parseAll(text: string, env = {}) {
  const config = parseAppConfig(text, { env });
  return config.kind === 'found' ? config.ensembles : [];
}
const parseFirst = (text: string, env = {}) => parseAll(text, env)[0] ?? null;
const listEnsembles = (text: string) => parseAll(text).map(({ key, connectString }) => `${key} ${connectString}`);

test.each(createAppConfigSamples('zk1', 2182))('$file is read however it was saved', ({ text, hasDigest }) => {
  const windows = text.replaceAll('\n', '\r\n');
  for (const bytes of [
    Buffer.from(text),
    Buffer.from(`\ufeff${windows}`),
    Buffer.from(`\ufeff${windows}`, 'utf16le'),
    Buffer.from(text.replace(/^(?=.)/gm, '    ').replace(/^ +/gm, (spaces) => '\u00a0'.repeat(spaces.length))),
    encodeValueLayers([text.includes('é') ? 'latin-1' : 'gbk'], windows),
  ])
    expect(parseAppConfigFile('app.conf', bytes)).toMatchObject({
      ensembles: [
        { connectString: 'zk1:2182', tls: null, digest: hasDigest ? { user: 'ann', password: SAMPLE_PASSWORD } : null },
      ],
    });
});

test.each([
  ['zookeeper://ann:p@ss/w:rd@zk:2181?backup=b:2181', 'zk:2181,b:2181', 'p@ss/w:rd'],
  ['zookeeper://zk:2181?username=ann&password=a@b', 'zk:2181', 'a@b'],
  ['zookeeper://ann:12/ab@zk:2181', 'zk:2181', '12/ab'],
  ['zookeeper://ann:123?x=y@zk:2181?backup=b:2181', 'zk:2181,b:2181', '123?x=y'],
  ['ann:secret@zk:2181/app', 'zk:2181/app', 'secret'],
  ['address: zookeeper://zk:2181\nusername: ann\npassword: "a #b"', 'zk:2181', 'a #b'],
  ['druid.zk.service.host=zk\ndruid.zk.service.user=ann\ndruid.zk.service.pwd=a\\\\b,', 'zk', 'a\\b,'],
  ['hadoop.zk.address=zk:2181\nhadoop.zk.auth=digest:ann:a:b', 'zk:2181', 'a:b'],
  ['dubbo.registry.address=zk:2181\ndubbo.registry.username=ann\ndubbo.registry.password=ENC(eA==)', 'zk:2181', null],
  [
    `dubbo.registry.address=zk:2181\ndubbo.registry.username=ann\ndubbo.registry.password=\${PASSWORD}`,
    'zk:2181',
    null,
  ],
])('credentials are separated from the address in %j', (text, connectString, password) => {
  expect(parseAll(text)).toMatchObject([{ connectString, digest: { user: 'ann', password } }]);
});

test.each([
  ['ZK_HOST=a:2181 # was -DzkHost=old:2181', 'a:2181'],
  ['ZK_HOST=a:2181/solr #生产', 'a:2181/solr'],
  ['REM set OPTS=-DzkHost=old:2181\nset ZK_HOST=a:2181', 'a:2181'],
  ['script: |\n  # -DzkHost=old:2181\n  java -Dzk.host=a:2181', 'a:2181'],
  ['zookeeper.connect a:2181\nlog.dirs=/x', 'a:2181'],
  ['zookeeper.connect:a:2181\nlog.dirs=/x', 'a:2181'],
  [`APP=\nZK_HOST=a:2181/\${APP:-solr}`, 'a:2181/solr'],
  ['zk:zk1:2181,zk2:2181/pulsar', 'zk1:2181,zk2:2181/pulsar'],
  ['```yaml\nzookeeper:\n  quorum: a:2181\n```', 'a:2181'],
  ['zookeeper.connect="a\\:2181"', 'a:2181'],
  ['metadataStoreUrl=zk:2181,zk2:2181', 'zk:2181,zk2:2181'],
  ['storm.zookeeper.servers:\n  - "a"\n  - b\nstorm.zookeeper.port: 2182', 'a:2182,b:2182'],
  ['scope: db\nzookeeper:\n  hosts: [a:2181, b:2181]', 'a:2181,b:2181'],
  ['{"elasticjob": {"regCenter": {"serverLists": "a:2181"}}}', 'a:2181'],
  [
    '<zookeeper><node><host>a</host></node><node><host>fd00::3</host><port>9181</port></node><root>/ch</root></zookeeper>',
    'a:2181,[fd00::3]:9181/ch',
  ],
  ['<cluster-provider><property name="Connect String">a:2181</property></cluster-provider>', 'a:2181'],
  ['env:\n  - name: ZK_HOST\n    value: a:2181/solr', 'a:2181/solr'],
  ['services:\n  broker:\n    environment:\n      - metadataStoreUrl=zk:a:2181', 'a:2181'],
  [
    'kind: ConfigMap\ndata:\n  application.yml: |\n    dubbo:\n      registry:\n        address: zookeeper://a:2181',
    'a:2181',
  ],
  ['base: &base\n  quorum: a:2181\nzookeeper:\n  <<: *base', 'a:2181'],
  ['zookeeper.connect=old:2181\nzookeeper.connect=a:2181', 'a:2181'],
  [`zookeeper.address=a\ndubbo.registry.address=zookeeper://\${zookeeper.address}:2182`, 'a:2182'],
  [`ZK_HOST=\${ZK_HOST:-\${OTHER:a}:2181}`, 'a:2181'],
])('one ensemble is found in %j', (text, connectString) => {
  expect(parseAll(text)).toMatchObject([{ connectString, unresolved: [] }]);
});

test.each([
  'dubbo:\n  registry:\n    address: nacos://a:8848\n    password: secret',
  'dubbo.registry.address=N/A',
  'mode:\n  repository:\n    type: etcd\n    props:\n      server-lists: a:2379',
  'metadataStoreUrl=etcd:http://a:2379',
  'spring:\n  datasource:\n    url: jdbc:mysql://a:3306/b\n    password: secret',
  '<configuration><!-- <property><name>ha.zookeeper.quorum</name><value>a</value></property> --></configuration>',
])('another store, or a comment, is not an ensemble: %j', (text) => {
  expect(parseAppConfig(text)).toEqual({ kind: 'nothingFound' });
});

test.each(['~', 'null'])('the YAML value %s is no user name', (value) => {
  expect(parseAll(`zookeeper:\n  connect-string: a:1\n  digest: ${value}`)).toMatchObject([{ digest: null }]);
});

test('a placeholder takes its value from the environment, and a default or a missing value is reported', () => {
  const text = `spring.cloud.zookeeper.connect-string=\${zk.name}:\${ZK_PORT:2181}`;
  expect(parseAll(text)).toMatchObject([{ connectString: null, unresolved: [`\${zk.name}`] }]);
  expect(parseAll(text, { ZK_NAME: 'a' })).toMatchObject([{ connectString: 'a:2181', defaulted: ['ZK_PORT'] }]);
  const clickHouse = '<zookeeper><node><host from_env="KEEPER"/><secure>1</secure></node></zookeeper>';
  expect(parseAll(clickHouse, { KEEPER: 'b' })).toMatchObject([{ connectString: 'b:2181', tls: true }]);
});

describe('several ensembles', () => {
  test.each(['on-profile', 'onProfile'])('are listed for each Spring profile that changes the address (%s)', (key) => {
    const base = `zk.name: dev\ndubbo.registry.address: zookeeper://\${zk.name}:2181`;
    const profile = (name: string): string => `\n---\nspring.config.activate.${key}: ${name}\n`;
    expect(listEnsembles(`${base}${profile('test')}a: b${profile('prod')}zk.name: prod`)).toEqual([
      'dubbo.registry.address dev:2181',
      'prod/dubbo.registry.address prod:2181',
    ]);
  });

  test("are listed for Dubbo's registries and ClickHouse's auxiliary ensembles", () => {
    expect(listEnsembles('dubbo.registry.address=zookeeper://a:2181|nacos://n:8848|zookeeper://b:2181')).toEqual([
      'dubbo.registry.address[0] a:2181',
      'dubbo.registry.address[1] b:2181',
    ]);
    const node = (host: string): string => `<node><host>${host}</host></node>`;
    expect(
      listEnsembles(
        `<zookeeper>${node('a')}</zookeeper><auxiliary_zookeepers><x>${node('b')}</x></auxiliary_zookeepers>`,
      ),
    ).toEqual(['zookeeper a:2181', 'auxiliary_zookeepers.x b:2181']);
  });

  test.each([
    ['[dev]\nzk.hosts=a:1\n[prod]\nzk.hosts=b:1', ['dev/zk.hosts a:1', 'prod/zk.hosts b:1']],
    ['if prod; then\n ZK_HOST=a:1\nelse\n ZK_HOST=b:1\nfi', ['line-1/ZK_HOST a:1', 'line-3/ZK_HOST b:1']],
    ['ZK_HOST=a:1\ncase $1 in\n prod) ZK_HOST=b:1 ;;\nesac', ['ZK_HOST a:1', 'line-3/ZK_HOST b:1']],
    ['zkCli.sh -server a:1\nzkCli.sh -server b:1', ['a:1 a:1', 'b:1 b:1']],
  ])('are listed for the alternatives in %j', (text, expected) => {
    expect(listEnsembles(text)).toEqual(expected);
  });

  test.each(['@zk.prod@', '{{ zk }}', '$(ZK):2181', '$A:2181,$B:2181', 'b:2181/$ENV', 'b:2181/{{env}}'])(
    'include the template %s as an unknown address',
    (template) => {
      const text = `zookeeper.connect=a:1\n#---\nspring.profiles=prod\nzookeeper.connect=${template}`;
      expect(parseAll(text)).toMatchObject([
        { connectString: 'a:1' },
        { connectString: null, unresolved: ['zookeeper.connect'] },
      ]);
    },
  );

  test('keep their own credentials and TLS settings', () => {
    const registries =
      'dubbo:\n  registries:\n    a: {address: "zookeeper://a:1", username: ann, password: x}\n    b: {address: "zookeeper://b:1"}';
    expect(parseAll(registries)).toMatchObject([{ digest: { user: 'ann' } }, { digest: null }]);
    const compose =
      'services:\n  a:\n    environment:\n      KAFKA_ZOOKEEPER_CONNECT: a:1\n      KAFKA_ZOOKEEPER_SSL_CLIENT_ENABLE: true\n  b:\n    environment:\n      ZK_HOST: b:1';
    expect(parseAll(compose)).toMatchObject([{ tls: true }, { tls: null }]);
  });
});

test.each([
  ['dubbo:\n  registry:\n\taddress: zookeeper://a:2181', { kind: 'syntax', format: 'YAML', line: 3 }],
  ['<?xml version="1.0"?>\n<zookeeper>\n<node></zookeeper>', { kind: 'syntax', format: 'XML', line: 3 }],
  ['a: &a\n  - *a\n  - *a', { kind: 'tooLarge' }],
  ['a=b\n'.repeat(600_000), { kind: 'tooLarge' }],
])('a malformed or oversized text is refused (case %#)', (text, problem) => {
  expect(parseAppConfig(text)).toEqual(problem);
});

describe('pasted servers', () => {
  test.each([
    ['a connect string', `${THREE_SERVERS}/kafka`, `${THREE_SERVERS}/kafka`],
    ['with spaces after commas', 'zk1:2181, zk2:2181', 'zk1:2181,zk2:2181'],
    ['below each other, as from a table', '\uFEFFzk1:2181\r\nzk2:2181\r\n', 'zk1:2181,zk2:2181'],
    ['separated by spaces or semicolons', 'zk1:2181 zk2:2181;zk3:2181', 'zk1:2181,zk2:2181,zk3:2181'],
    ['in quotes', `"${THREE_SERVERS}"`, THREE_SERVERS],
    ['an address', '10.0.3.11', '10.0.3.11'],
    ['IPv6', '[fd00::3]:2181/app', '[fd00::3]:2181/app'],
    ['a URL', 'zookeeper://zk1:2181/app', 'zk1:2181/app'],
    [
      "Dubbo's URL",
      'dubbo.registry.address=zookeeper://zk1:2181?backup=zk2:2181,zk3:2181',
      'zk1:2181,zk2:2181,zk3:2181',
    ],
    ["Kafka's property", `# The servers.\nzookeeper.connect=${THREE_SERVERS}/kafka`, `${THREE_SERVERS}/kafka`],
    ["Kafka's image", `      KAFKA_ZOOKEEPER_CONNECT: 'zk:2181'`, 'zk:2181'],
    ["Solr's environment", 'ZK_HOST="zk1:2181,zk2:2181/solr"', 'zk1:2181,zk2:2181/solr'],
    ["zkCli's command", 'bin/zkCli.sh -server zk1:2181,zk2:2181', 'zk1:2181,zk2:2181'],
    ["Kafka's command", 'kafka-topics.sh --zookeeper zk1:2181/kafka --list', 'zk1:2181/kafka'],
    [
      "HBase's XML",
      '<property><name>hbase.zookeeper.quorum</name><value>zk1,zk2</value></property>\n<property>\n <name>hbase.zookeeper.property.clientPort</name>\n <value>2182</value></property>',
      'zk1:2182,zk2:2182',
    ],
    ['zoo.cfg', 'tickTime=2000\nclientPort=2181\nserver.1=a:2888:3888\nserver.2=b:2888:3888', 'a:2181,b:2181'],
    [
      'a dynamic file',
      'server.1=a:2888:3888:participant;0.0.0.0:2181\nserver.2=b:2888:3888:observer;10.0.0.2:2182\nversion=100000000',
      'a:2181,10.0.0.2:2182',
    ],
    ['a continued line', 'zookeeper.connect=zk1:2181,\\\n    zk2:2181', 'zk1:2181,zk2:2181'],
  ])('are recognized: %s', (_name, text, connectString) => {
    expect(parseFirst(text)).toMatchObject({ connectString, tls: null, sasl: null });
  });

  test.each([
    '',
    'hello',
    'please connect to the server.',
    'name: orders',
    '{"a": 1}',
    'log.dirs=/var/log/kafka',
    'https://example.com/zk',
  ])('are not found in %j', (text) => {
    expect(parseFirst(text)).toBeNull();
  });
});

test('a whole server.properties yields the servers, the TLS files and passwords, and the count of ignored settings', () => {
  const text = [
    'broker.id=3',
    'log.dirs=/data',
    `zookeeper.connect=${THREE_SERVERS}/kafka`,
    'zookeeper.ssl.client.enable=true',
    'zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty',
    'zookeeper.ssl.truststore.location=/etc/kafka/trust.jks',
    'zookeeper.ssl.truststore.password=pa#ss=word',
    'zookeeper.session.timeout.ms=18000',
  ].join('\r\n');
  expect(parseFirst(text)).toEqual({
    connectString: `${THREE_SERVERS}/kafka`,
    tls: true,
    trustFile: '/etc/kafka/trust.jks',
    certificateFile: null,
    key: 'zookeeper.connect',
    line: 3,
    aliases: ['zookeeper.connect'],
    digest: null,
    defaulted: [],
    verbatim: [],
    sasl: null,
    kerberos: null,
    sessionTimeoutMs: 18_000,
    juteMaxBuffer: null,
    secrets: { trustFile: 'pa#ss=word' },
    unresolved: [],
    unusedSecurity: [],
    hasUnusedJaas: false,
    hostCheckSwitch: null,
    ignored: 2,
  });
});

test("a client's JVM options on one line yield the TLS settings", () => {
  const text =
    'export CLIENT_JVMFLAGS="-Dzookeeper.client.secure=true -Dzookeeper.ssl.keyStore.location=/k.p12 -Dzookeeper.ssl.keyStore.password=x"';
  expect(parseFirst(text)).toMatchObject({
    connectString: null,
    tls: true,
    certificateFile: '/k.p12',
  });
});

describe('pasted TLS settings', () => {
  const zookeeperSettings = ['zookeeper.ssl.keystore.location=/zk.jks', 'zookeeper.ssl.keystore.password=testpass'];
  const kafkaSettings = [
    'ssl.keystore.location=/kafka.jks',
    'ssl.keystore.password=other',
    'ssl.truststore.location=/trust.jks',
    'ssl.truststore.password=other',
  ];
  const taken = {
    tls: true,
    trustFile: null,
    certificateFile: '/zk.jks',
    secrets: { certificateFile: 'testpass' },
    ignored: 4,
  };

  test.each([
    ['last', [...zookeeperSettings, ...kafkaSettings]],
    ['first', [...kafkaSettings, ...zookeeperSettings]],
    ['first, before options', [...kafkaSettings, ...zookeeperSettings.map((line) => `-D${line}`)]],
  ])('of Kafka itself are ignored when they come %s', (_where, lines) => {
    const pasted = parseFirst(lines.join('\n'));
    expect(pasted).toMatchObject(taken);
    expect(pasted?.secrets).toEqual(taken.secrets);
  });

  test.each([
    'zookeeper.connect=zk:2181',
    'bootstrap.servers=kafka:9093\nzookeeper.client.secure=false',
    'zk.host=zk:2181\nspring.application.name=orders',
    'zk.host=zk:2181\nssl.key.password=x',
  ])('without a prefix are ignored next to %j', (line) => {
    expect(parseFirst([...kafkaSettings, line].join('\n'))).toMatchObject({
      trustFile: null,
      certificateFile: null,
      secrets: {},
    });
    expect(parseFirst([...kafkaSettings, line].join('\n'))?.tls).not.toBe(true);
  });

  test("without a prefix are accepted in ZooKeeper's client.properties", () => {
    const text =
      'zookeeper.client.secure=true\nzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty\nssl.keyStore.location=/k.p12\nssl.keyStore.password=a\nssl.trustStore.location=/t.p12\nssl.trustStore.password=b';
    expect(parseFirst(text)).toMatchObject({
      tls: true,
      certificateFile: '/k.p12',
      trustFile: '/t.p12',
      secrets: { certificateFile: 'a', trustFile: 'b' },
      ignored: 0,
    });
  });
});

describe('quotes in pasted settings', () => {
  const secure = '-Dzookeeper.client.secure=true';
  const password = '-Dzookeeper.ssl.keyStore.password=';
  test.each([
    ['double', `CLIENT_JVMFLAGS="${secure} ${password}testpass"`, 'testpass'],
    ['single', `CLIENT_JVMFLAGS='${secure} ${password}testpass'`, 'testpass'],
    ['the switch last', `export CLIENT_JVMFLAGS="${password}testpass ${secure}"`, 'testpass'],
    ['more flags behind', `export CLIENT_JVMFLAGS="${password}testpass ${secure} $CLIENT_JVMFLAGS"`, 'testpass'],
    ['continued lines', `export CLIENT_JVMFLAGS="${secure} \\\n  ${password}testpass"`, 'testpass'],
    ['continued without a blank', `export CLIENT_JVMFLAGS="${secure}\\\n  ${password}testpass"`, 'testpass'],
    ['over several lines', `CLIENT_JVMFLAGS="\n${secure}\n${password}testpass"`, 'testpass'],
    ['around one value', `${secure} ${password}"test pass"`, 'test pass'],
    ['around one value within others', `JVMFLAGS="${secure} ${password}'test pass'"`, 'test pass'],
    ['around one option', `java ${secure} "${password}test pass" Main`, 'test pass'],
    ['escaped', `JVMFLAGS="${secure} ${password}te\\"st"`, 'te"st'],
    ["YAML's", `JVMFLAGS: "${secure} ${password}testpass"`, 'testpass'],
    ['in a properties file', 'zookeeper.client.secure=true\nzookeeper.ssl.keystore.password=testpass"', 'testpass"'],
    ['in the middle there', `zookeeper.client.secure=true\nzookeeper.ssl.keystore.password='te"st`, `'te"st`],
  ])('are handled: %s', (_name, text, expected) => {
    expect(parseFirst(text)).toMatchObject({ tls: true, secrets: { certificateFile: expected } });
  });

  test('are handled around a single option', () => {
    expect(parseFirst(`CLIENT_JVMFLAGS="${secure}"`)).toMatchObject({ tls: true });
  });
});

test('servers with only a secure client port enable TLS', () => {
  const text = 'secureClientPort=2281\nserver.1=a:2888:3888\nserver.2=b:2888:3888';
  expect(parseFirst(text)).toMatchObject({ connectString: 'a:2281,b:2281', tls: true, ignored: 0 });
});

describe('a pasted jaas.conf', () => {
  const digest = 'org.apache.zookeeper.server.auth.DigestLoginModule required';

  test('yields a user and a password', () => {
    const text = `Server { ${digest} user_bob="x"; };\nClient {\n  ${digest}\n  username="bob"\n  password="a \\"b\\" c";\n};`;
    expect(parseFirst(text)).toMatchObject({
      sasl: { user: 'bob' },
      secrets: { sasl: 'a "b" c' },
      ignored: 0,
    });
  });

  test.each(JAAS_SAMPLES)('is parsed as Java parses it: %s', (_title, text, user, password) => {
    expect(parseFirst(`${text}\n${JAAS_SAMPLE_JVM_OPTION}`)).toMatchObject({
      sasl: { user },
      secrets: { sasl: password },
    });
  });

  test.each([
    [`"\${user.home}/a.keytab"`, '~/a.keytab', []],
    [`"\${user.home}\${/}a.keytab"`, '~/a.keytab', []],
    ['"FILE:/etc/a.keytab"', '/etc/a.keytab', []],
    ['/etc/a.keytab', '/etc/a.keytab', []],
    ["'/etc/a b.keytab'", '/etc/a b.keytab', []],
    [`"\${app.home}/a.keytab"`, `\${app.home}/a.keytab`, [`\${app.home}`]],
  ])('converts the keytab %s to %s', (value, keytab, unresolved) => {
    const text = `Client { a.Krb5LoginModule required useKeyTab=true keyTab=${value} principal=ann/h@EXAMPLE }`;
    expect(parseFirst(text)).toMatchObject({
      kerberos: { keytab, principal: 'ann/h@EXAMPLE' },
      unresolved,
      ignored: 0,
    });
  });

  test('yields no password if it refers to an undefined property', () => {
    const pasted = parseFirst(`Client { ${digest} username="bob" password="\${zk.password}"; };`);
    expect([pasted?.sasl, pasted?.secrets, pasted?.unresolved]).toEqual([{ user: 'bob' }, {}, [`\${zk.password}`]]);
  });

  test('uses the section named by zookeeper.sasl.clientconfig, and keeps the surrounding settings', () => {
    const text = `zookeeper.connect=zk://a:2181/b\nClient { ${digest} username="a"; };\nMine { ${digest} username="b"; };`;
    expect(parseFirst(`${text}\n-Dzookeeper.sasl.clientconfig=Mine`)).toMatchObject({
      connectString: 'a:2181/b',
      sasl: { user: 'b' },
    });
  });

  test.each([
    `Server { ${digest} user_bob="secret"; };`,
    'KafkaServer { a.PlainLoginModule required username="kafka" password="secret"; };',
    `Client { ${digest} username="a"; }; Client { ${digest} username="b"; };`,
    `Client { ${digest} username "a" password="secret"; };`,
  ])('yields neither a login nor servers for: %s', (text) => {
    expect(parseFirst(text)).toMatchObject({ hasUnusedJaas: true, sasl: null, connectString: null });
  });

  test('yields the Kerberos principal and keytab, and the related JVM options', () => {
    const text =
      'Client { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab="/k" principal="ann@EXAMPLE"; };';
    expect(parseFirst(text)).toMatchObject({
      sasl: null,
      kerberos: { principal: 'ann@EXAMPLE', keytab: '/k' },
    });
    expect(parseFirst(text.replace('=true', '=false'))?.kerberos?.keytab).toBe('');
    const options = '-Dzookeeper.sasl.client.username=zk -Djava.security.krb5.conf=/c';
    expect(parseFirst(`${text}\n${options}`)?.kerberos).toMatchObject({
      serverPrincipal: 'zk',
      configFile: '/c',
    });
    expect(parseFirst(`zookeeper.connect=a:2181\n${options}`)?.kerberos).toBeNull();
  });
});

test('servers extracted from random text always form a valid connect string', { tags: 'slow' }, () => {
  const random = createSeededRandom(11);
  const fragments = [
    'zk1',
    'zk2:2181',
    ':',
    '2181',
    ',',
    '/',
    'a.b.c',
    '=',
    'zookeeper.connect',
    '\n',
    ' ',
    'server.1',
    ';',
    '"',
    '[::1]',
    '-D',
    '#',
    '{',
    '}',
    '|',
    'clientPort',
    '\\',
  ];
  let taken = 0;
  const rounds = pickValueForRegularOrSoakRun({ regular: 4_000, soak: 20_000 });
  for (let round = 0; round < rounds; round++) {
    const text = Array.from(
      { length: 1 + randomIntBelow(random, 12) },
      () => fragments[randomIntBelow(random, fragments.length)],
    ).join('');
    const connectString = parseFirst(text)?.connectString ?? null;
    if (connectString === null) continue;
    taken++;
    expect(validateConnectString(connectString), text).toMatchObject({ ok: true });
  }
  expect(taken).toBeGreaterThan(rounds / 40);
});

test('a long file is parsed in linear time', { tags: 'slow' }, () => {
  const text = `${'some.setting=value with words\n'.repeat(50_000)}zookeeper.connect=zk:2181`;
  expect(parseFirst(text)).toMatchObject({ connectString: 'zk:2181', ignored: 50_000 });
});
