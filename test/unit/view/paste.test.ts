/** What people paste for the servers of a connection, in the forms in which it comes out of files, terminals and chats. */

import { describe, expect, test } from 'vitest';
import { seededRandom, below } from '../../../src/core/base/random.ts';
import { readConnectString } from '../../../src/app/view/base/connect-string.ts';
import { readPasted } from '../../../src/app/view/base/paste/read-pasted.ts';
import { JAAS_PROPERTIES, JAAS_SAMPLES } from '../../support/jaas-samples.ts';
import { bySuite } from '../../support/soak.ts';

const three = 'zk1.example:2181,zk2.example:2181,zk3.example:2181';

describe('servers', () => {
  test.each([
    ['a connect string', `${three}/kafka`, `${three}/kafka`],
    ['with blanks behind commas', 'zk1:2181, zk2:2181', 'zk1:2181,zk2:2181'],
    ['below each other, as from a table', '\uFEFFzk1:2181\r\nzk2:2181\r\n', 'zk1:2181,zk2:2181'],
    ['between blanks or semicolons', 'zk1:2181 zk2:2181;zk3:2181', 'zk1:2181,zk2:2181,zk3:2181'],
    ['in quotes', `"${three}"`, three],
    ['an address', '10.0.3.11', '10.0.3.11'],
    ['IPv6', '[fd00::3]:2181/app', '[fd00::3]:2181/app'],
    ['a URL', 'zookeeper://zk1:2181/app', 'zk1:2181/app'],
    [
      "Dubbo's URL",
      'dubbo.registry.address=zookeeper://zk1:2181?backup=zk2:2181,zk3:2181',
      'zk1:2181,zk2:2181,zk3:2181',
    ],
    ["Kafka's property", `# The servers.\nzookeeper.connect=${three}/kafka`, `${three}/kafka`],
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
  ])('%s', (_name, text, connectString) => {
    expect(readPasted(text)).toMatchObject({ connectString, tls: null, sasl: null });
  });

  test.each([
    '',
    'hello',
    'please connect to the server.',
    'name: orders',
    '{"a": 1}',
    'log.dirs=/var/log/kafka',
    'https://example.com/zk',
  ])('%j is none', (text) => {
    expect(readPasted(text)).toBeNull();
  });
});

test('a whole server.properties: servers, TLS with its files and passwords, and what is left', () => {
  const text = [
    'broker.id=3',
    'log.dirs=/data',
    `zookeeper.connect=${three}/kafka`,
    'zookeeper.ssl.client.enable=true',
    'zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty',
    'zookeeper.ssl.truststore.location=/etc/kafka/trust.jks',
    'zookeeper.ssl.truststore.password=pa#ss=word',
    'zookeeper.session.timeout.ms=18000',
  ].join('\r\n');
  expect(readPasted(text)).toEqual({
    connectString: `${three}/kafka`,
    tls: true,
    trustFile: '/etc/kafka/trust.jks',
    certificateFile: null,
    keyFile: null,
    sasl: null,
    kerberos: null,
    sessionTimeoutMs: 18_000,
    juteMaxBuffer: null,
    secrets: { trustFile: 'pa#ss=word' },
    unresolved: [],
    hasUnusedJaas: false,
    ignored: 2,
  });
});

test("Java's options of a client, in one line", () => {
  const text =
    'export CLIENT_JVMFLAGS="-Dzookeeper.client.secure=true -Dzookeeper.ssl.keyStore.location=/k.p12 -Dzookeeper.ssl.keyStore.password=x"';
  expect(readPasted(text)).toMatchObject({ connectString: null, tls: true, certificateFile: '/k.p12' });
});

describe('whose TLS settings they are', () => {
  const zookeepers = ['zookeeper.ssl.keystore.location=/zk.jks', 'zookeeper.ssl.keystore.password=testpass'];
  const kafkas = [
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
    ['last', [...zookeepers, ...kafkas]],
    ['first', [...kafkas, ...zookeepers]],
    ['first, before options', [...kafkas, ...zookeepers.map((line) => `-D${line}`)]],
  ])("Kafka's own are left, also when they stand %s", (_where, lines) => {
    const read = readPasted(lines.join('\n'));
    expect(read).toMatchObject(taken);
    expect(read?.secrets).toEqual(taken.secrets);
  });

  test.each([
    'zookeeper.connect=zk:2181',
    'bootstrap.servers=kafka:9093\nzookeeper.client.secure=false',
    'zk.host=zk:2181\nspring.application.name=orders',
    'zk.host=zk:2181\nssl.key.password=x',
  ])('bare ones beside %j are not for ZooKeeper', (line) => {
    expect(readPasted([...kafkas, line].join('\n'))).toMatchObject({
      trustFile: null,
      certificateFile: null,
      secrets: {},
    });
    expect(readPasted([...kafkas, line].join('\n'))?.tls).not.toBe(true);
  });

  test("ZooKeeper's client.properties has bare ones", () => {
    const text =
      'zookeeper.client.secure=true\nzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty\nssl.keyStore.location=/k.p12\nssl.keyStore.password=a\nssl.trustStore.location=/t.p12\nssl.trustStore.password=b';
    expect(readPasted(text)).toMatchObject({
      tls: true,
      certificateFile: '/k.p12',
      trustFile: '/t.p12',
      secrets: { certificateFile: 'a', trustFile: 'b' },
      ignored: 0,
    });
  });
});

describe('quotes', () => {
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
  ])('%s', (_name, text, expected) => {
    expect(readPasted(text)).toMatchObject({ tls: true, secrets: { certificateFile: expected } });
  });

  test('around the switch alone', () => {
    expect(readPasted(`CLIENT_JVMFLAGS="${secure}"`)).toMatchObject({ tls: true });
  });
});

test('servers that take clients over TLS alone', () => {
  const text = 'secureClientPort=2281\nserver.1=a:2888:3888\nserver.2=b:2888:3888';
  expect(readPasted(text)).toMatchObject({ connectString: 'a:2281,b:2281', tls: true, ignored: 0 });
});

describe('jaas.conf', () => {
  const digest = 'org.apache.zookeeper.server.auth.DigestLoginModule required';

  test('a user with a password', () => {
    const text = `Server { ${digest} user_bob="x"; };\nClient {\n  ${digest}\n  username="bob"\n  password="a \\"b\\" c";\n};`;
    expect(readPasted(text)).toMatchObject({ sasl: { user: 'bob' }, secrets: { sasl: 'a "b" c' }, ignored: 0 });
  });

  test.each(JAAS_SAMPLES)('is read as Java reads it: %s', (_title, text, user, password) => {
    expect(readPasted(`${text}\n${JAAS_PROPERTIES}`)).toMatchObject({ sasl: { user }, secrets: { sasl: password } });
  });

  test.each([
    [`"\${user.home}/a.keytab"`, '~/a.keytab', []],
    [`"\${user.home}\${/}a.keytab"`, '~/a.keytab', []],
    ['"FILE:/etc/a.keytab"', '/etc/a.keytab', []],
    ['/etc/a.keytab', '/etc/a.keytab', []],
    ["'/etc/a b.keytab'", '/etc/a b.keytab', []],
    [`"\${app.home}/a.keytab"`, `\${app.home}/a.keytab`, [`\${app.home}`]],
  ])('the keytab %s becomes %s', (value, keytab, unresolved) => {
    const text = `Client { a.Krb5LoginModule required useKeyTab=true keyTab=${value} principal=ann/h@EXAMPLE }`;
    expect(readPasted(text)).toMatchObject({
      kerberos: { keytab, principal: 'ann/h@EXAMPLE' },
      unresolved,
      ignored: 0,
    });
  });

  test('a password with an undefined property is not taken', () => {
    const pasted = readPasted(`Client { ${digest} username="bob" password="\${zk.password}"; };`);
    expect([pasted?.sasl, pasted?.secrets, pasted?.unresolved]).toEqual([{ user: 'bob' }, {}, [`\${zk.password}`]]);
  });

  test('zookeeper.sasl.clientconfig chooses the section, and the settings around it are kept', () => {
    const text = `zookeeper.connect=zk://a:2181/b\nClient { ${digest} username="a"; };\nMine { ${digest} username="b"; };`;
    expect(readPasted(`${text}\n-Dzookeeper.sasl.clientconfig=Mine`)).toMatchObject({
      connectString: 'a:2181/b',
      sasl: { user: 'b' },
    });
  });

  test.each([
    `Server { ${digest} user_bob="secret"; };`,
    'KafkaServer { a.PlainLoginModule required username="kafka" password="secret"; };',
    `Client { ${digest} username="a"; }; Client { ${digest} username="b"; };`,
    `Client { ${digest} username "a" password="secret"; };`,
  ])('gives no login, and stays out of the field for the servers: %s', (text) => {
    expect(readPasted(text)).toMatchObject({ hasUnusedJaas: true, sasl: null, connectString: null });
  });

  test('Kerberos comes with its keytab, and with what Java options say of it', () => {
    const text =
      'Client { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab="/k" principal="ann@EXAMPLE"; };';
    expect(readPasted(text)).toMatchObject({ sasl: null, kerberos: { principal: 'ann@EXAMPLE', keytab: '/k' } });
    expect(readPasted(text.replace('=true', '=false'))?.kerberos?.keytab).toBe('');
    const options = '-Dzookeeper.sasl.client.username=zk -Djava.security.krb5.conf=/c';
    expect(readPasted(`${text}\n${options}`)?.kerberos).toMatchObject({ serverPrincipal: 'zk', configFile: '/c' });
    expect(readPasted(`zookeeper.connect=a:2181\n${options}`)?.kerberos).toBeNull();
  });
});

test('what it takes for servers is always a connect string, whatever the text', () => {
  const random = seededRandom(11);
  const parts = [
    'zk1',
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
  const rounds = bySuite({ regular: 4_000, soak: 20_000 });
  for (let round = 0; round < rounds; round++) {
    const text = Array.from({ length: 1 + below(random, 12) }, () => parts[below(random, parts.length)]).join('');
    const connectString = readPasted(text)?.connectString ?? null;
    if (connectString === null) continue;
    taken++;
    expect(readConnectString(connectString), text).toMatchObject({ ok: true });
  }
  expect(taken).toBeGreaterThan(rounds / 40);
});

test('a long file takes no longer than its length', () => {
  const text = `${'some.setting=value with words\n'.repeat(50_000)}zookeeper.connect=zk:2181`;
  expect(readPasted(text)).toMatchObject({ connectString: 'zk:2181', ignored: 50_000 });
});
