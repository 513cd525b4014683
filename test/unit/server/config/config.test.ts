import { describe, expect, test } from 'vitest';
import { parseJavaProperties } from '#server/config/java-properties.ts';
import { findKeysWithTrailingComments, appendTrailingCommentHint } from '#server/config/trailing-comments.ts';
import { readServerSettings } from '#server/config/server-settings.ts';
import { parseZooCfg } from '#server/config/zoo-cfg.ts';

const base = 'dataDir=/data\nclientPort=2181\n';

describe('parseJavaProperties', () => {
  test.each([
    ['a=1', { a: '1' }],
    ['a:1', { a: '1' }],
    ['a 1', { a: '1' }],
    ['  a \t = \f 1 ', { a: '1 ' }],
    ['# c\n! c\n\n  # c\na=1', { a: '1' }],
    ['a=b=c:d', { a: 'b=c:d' }],
    ['a', { a: '' }],
    ['a=', { a: '' }],
    ['=x', { '': 'x' }],
    ['a=1\\\n   2\\\n3', { a: '123' }],
    ['a=1\\\\\nb=2', { a: '1\\', b: '2' }],
    ['# comment \\\na=1', { a: '1' }],
    ['a\\ b\\:c\\=d=1', { 'a b:c=d': '1' }],
    ['a=\\t\\n\\u0041\\q', { a: '\t\nAq' }],
    ['a=1\r\nb=2\rc=3', { a: '1', b: '2', c: '3' }],
    ['a=1\na=2', { a: '2' }],
    ['a=1\\', { a: '1' }],
  ])('parses %j', (text, expected) => {
    expect(Object.fromEntries(parseJavaProperties(text))).toEqual(expected);
  });

  test('parses a value with many continuation lines without quadratic copying', () => {
    const parts = 200_000;
    expect(parseJavaProperties(`a=${'  xxxxxxxx\\\n'.repeat(parts)}`).get('a')).toHaveLength(parts * 8);
  });

  test('rejects a malformed Unicode escape', () => {
    expect(() => parseJavaProperties('a=\\u12')).toThrow('malformed \\u escape');
  });
});

describe('parseZooCfg', () => {
  test('has defaults for every key except dataDir and clientPort', () => {
    expect(parseZooCfg(base)).toMatchObject({
      dataDir: '/data',
      dataLogDir: '/data',
      tickMs: 3000,
      clientPort: 2181,
      clientPortAddress: null,
      maxClientCnxns: 60,
      minSessionTimeoutMs: 6000,
      maxSessionTimeoutMs: 60_000,
      snapRetainCount: 3,
      purgeIntervalMs: 0,
      clientPortListenBacklog: -1,
      reconfigEnabled: false,
    });
  });

  test('reads the configured values', () => {
    const text = `${base}tickTime = 500
dataLogDir=/logs
clientPortAddress=127.0.0.1
maxClientCnxns=0
minSessionTimeout=100
maxSessionTimeout=-1
autopurge.snapRetainCount=1
autopurge.purgeInterval=24
initLimit=10
syncLimit=5
peerType=participant
snapCount=7
4lw.commands.whitelist=*
`;
    const cfg = parseZooCfg(
      text,
      new Map([
        ['zookeeper.snapCount', '9'],
        ['zookeeper.skipACL', 'yes'],
      ]),
    );
    expect(cfg).toMatchObject({
      dataLogDir: '/logs',
      tickMs: 500,
      clientPortAddress: '127.0.0.1',
      maxClientCnxns: 0,
      minSessionTimeoutMs: 100,
      maxSessionTimeoutMs: 10_000,
      snapRetainCount: 3,
      purgeIntervalMs: 86_400_000,
    });
    // As in Apache's server, zoo.cfg takes precedence over -D options.
    expect(Object.fromEntries(cfg.properties)).toEqual({
      'zookeeper.snapCount': '7',
      'zookeeper.skipACL': 'yes',
      'zookeeper.4lw.commands.whitelist': '*',
    });
  });

  test("treats negative numbers as unlimited or disabled where Apache's server does", () => {
    expect(
      parseZooCfg(`${base}maxClientCnxns=-1\nautopurge.purgeInterval=-1\nautopurge.snapRetainCount=-1`),
    ).toMatchObject({ maxClientCnxns: 0, purgeIntervalMs: 0, snapRetainCount: 3 });
  });

  test.each([
    ['2', 7_200_000],
    ['10m', 600_000],
    ['90S', 90_000],
    ['1500ms', 1_500],
    ['2d', 172_800_000],
    ['0m', 0],
  ])('reads autopurge.purgeInterval=%s like ZooKeeper 3.10', (text, purgeIntervalMs) => {
    expect(parseZooCfg(`${base}autopurge.purgeInterval=${text}`)).toMatchObject({ purgeIntervalMs });
  });

  test.each([
    ['clientPort=1', 'dataDir is not set'],
    ['datadir=/d\nclientPort=1', 'dataDir is not set. Keys are case-sensitive, so rename datadir to dataDir'],
    [`${base}autopurge.purgeInterval=2x`, 'autopurge.purgeInterval=2x: must be an integer with an optional unit'],
    ['dataDir=/d', 'clientPort is not set'],
    [`${base}tickTime=x`, 'tickTime=x: must be an integer'],
    [`${base}tickTime=0`, 'tickTime=0: must be between'],
    [`${base}clientPort=65536`, 'clientPort=65536: must be between 0 and 65535'],
    [`${base}minSessionTimeout=9\nmaxSessionTimeout=8`, 'minSessionTimeout=9: must not be larger than'],
    [`${base}standaloneEnabled=perhaps`, 'standaloneEnabled=perhaps: must be true or false'],
    [`${base}electionAlg=2`, 'electionAlg=2: only 3'],
    [`${base}peerType=king`, 'peerType=king'],
    [`${base}peerType=observer`, 'peerType=observer: not supported for a standalone server'],
    [`${base}server.1=a:1:2`, 'server.1: not supported yet'],
    [`${base}weight.1=2`, 'weight.1: not supported yet'],
    ['dataDir=/data', 'clientPort is not set'],
    [`${base}secureClientPort=no`, 'secureClientPort=no: must be an integer'],
    [`${base}secureClientPortAddress=::1`, 'secureClientPortAddress is set but secureClientPort is not set'],
    [`${base}dynamicConfigFile=x`, 'dynamicConfigFile: not supported yet'],
    [`${base}multiAddress.enabled=true`, 'multiAddress.enabled=true: not supported yet'],
    [`${base}localSessionsEnabled=perhaps`, 'localSessionsEnabled=perhaps: must be true or false'],
  ])('rejects %j', (text, message) => {
    expect(() => parseZooCfg(text)).toThrow(message);
  });

  test('accepts the flags of unsupported features when they are off', () => {
    expect(() =>
      parseZooCfg(`${base}sslQuorum=false\nadmin.enableServer=false\nlocalSessionsEnabled=false`),
    ).not.toThrow();
  });
});

describe('trailing comments in values', () => {
  test('are detected in every key except passwords', () => {
    const text =
      '# c\ndataDir=/d # data\nclientPort=2181\t# clients\nssl.keyStore.password=a #b\na=b#c\nserver.1=h:1:2 # one\n';
    expect(findKeysWithTrailingComments(text)).toEqual(['dataDir', 'clientPort', 'server.1']);
  });

  test('are mentioned in the error when they make a value invalid', () => {
    expect(appendTrailingCommentHint('clientPort=2181 # x: must be an integer')).toMatch(
      /integer\. .*Put comments on separate lines$/,
    );
    expect(appendTrailingCommentHint('clientPort=2181#: must be an integer')).toBe(
      'clientPort=2181#: must be an integer',
    );
  });
});

describe('readServerSettings', () => {
  const settings = (entries: Record<string, string>) => readServerSettings(new Map(Object.entries(entries)));

  test('accepts hexadecimal numbers, as Java does', () => {
    expect(settings({ 'jute.maxbuffer': '0x200000' }).juteMaxBuffer).toBe(0x200000);
    expect(settings({ 'zookeeper.snapCount': ' #FF ' }).snapCount).toBe(255);
    expect(() => settings({ 'jute.maxbuffer': '0xg' })).toThrow('jute.maxbuffer=0xg: must be an integer');
    expect(() => settings({ 'jute.maxbuffer': '-0x200000' })).toThrow('must be between 1 ');
  });

  test("uses the defaults of Apache's server", () => {
    expect(settings({})).toMatchObject({
      juteMaxBuffer: 0xfffff,
      globalOutstandingLimit: 1000,
      snapCount: 100_000,
      preallocateBytes: 64 * 1024 * 1024,
      forceSync: true,
      extendedTypes: false,
      digestEnabled: true,
      skipAcl: false,
      enforceQuota: false,
      superDigest: null,
      digestAlgorithm: 'SHA1',
      sessionlessTimeoutMs: 10_000,
      containerCheckMs: 60_000,
      containerNeverUsedMs: 0,
    });
    expect(settings({}).words).toEqual(new Set(['srvr']));
  });

  test('reads the configured values', () => {
    expect(
      settings({ 'jute.maxbuffer': '4194304', 'zookeeper.forceSync': 'no', 'zookeeper.snapCount': '0' }),
    ).toMatchObject({
      juteMaxBuffer: 4194304,
      forceSync: false,
      snapCount: 2,
    });
    expect(settings({ 'zookeeper.4lw.commands.whitelist': 'ruok, stat' }).words).toEqual(
      new Set(['ruok', 'stat', 'srvr']),
    );
    expect(settings({ 'readonlymode.enabled': 'true' }).words).toEqual(new Set(['srvr', 'isro']));
    expect(settings({ 'zookeeper.4lw.commands.whitelist': 'ruok, *' }).words).toBe('all');
  });

  test('names the invalid key and value in its error', () => {
    expect(() => settings({ 'zookeeper.skipACL': 'perhaps' })).toThrow('zookeeper.skipACL=perhaps: must be yes or no');
    expect(() => settings({ 'zookeeper.snapCount': 'x' })).toThrow('zookeeper.snapCount=x');
  });

  test('disables local sessions and their upgrading by default, and enables each separately', () => {
    expect(parseZooCfg(base)).toMatchObject({ localSessionsEnabled: false, localSessionsUpgradingEnabled: false });
    expect(parseZooCfg(`${base}localSessionsEnabled=true`)).toMatchObject({
      localSessionsEnabled: true,
      localSessionsUpgradingEnabled: false,
    });
  });
});
