/** Tests the removal of secrets, the support bundle, and the lines that the window reads again. */

import { appendFileSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { checkBundleOptions, exportBundle } from '#features/log-analysis/cli/export-bundle.ts';
import { MAX_RANGE_LINES } from '#features/log-analysis/contract.ts';
import { createEntryNames } from '#features/log-analysis/core/bundle/entries.ts';
import { HostAliases } from '#features/log-analysis/core/bundle/host-aliases.ts';
import type { LogSource } from '#features/log-analysis/core/log-source.ts';
import { collectLinesAround } from '#features/log-analysis/core/log-excerpts.ts';
import { redactLogText } from '#features/log-analysis/core/redact.ts';
import { analyseLogs } from '#features/log-analysis/node/analyse-logs.ts';
import { createLogAnalysisPlatform } from '#features/log-analysis/node/platform.ts';
import { readLogLines } from '#features/log-analysis/node/read-log-lines.ts';
import { planSupportBundle, saveSupportBundle } from '#features/log-analysis/node/support-bundle.ts';
import { isLogFileName } from '#features/log-analysis/view/dropped-logs.ts';
import { listTicks, moveRange, spreadMarkers } from '#features/log-analysis/view/time-range.ts';
import { MERGED_FORMATS } from '#test/support/failures/log-forms.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';

const HASH = 'D/InIHSb7yEEbrWz8b9l71RjZJU=';
const KEY_LINE = 'Ab1/'.repeat(16);
const options = { signal: new AbortController().signal, onProgress: () => undefined };
const toSources = (path: string): LogSource[] => [{ kind: 'path', path }];
const logLine = (ms: number, message: string): string =>
  `${new Date(Date.UTC(2026, 0, 2) + ms).toISOString().slice(0, 23).replace('T', ' ').replace('.', ',')} [myid:1] - INFO  [main:QuorumPeer@139] - ${message}\n`;

async function readText(path: string): Promise<string> {
  const texts = [];
  for await (const { lines } of readLogLines(toSources(path))) texts.push(...lines.map(({ text }) => `${text}\n`));
  return texts.join('');
}

describe('redactLogText', () => {
  // In each line, the text in «» is the secret.
  test.each([
    'java -Dzookeeper.ssl.keyStore.password=«ab,cd;e» -Dx=1',
    'ssl.keyStore.password=«two words»',
    `-Dzookeeper.DigestAuthenticationProvider.superDigest=«super:${HASH}» -Dx=1`,
    'Server { DigestLoginModule required user_bob="«a b»" password="«x\\"y»"; };',
    '{"log":"user_bob=\\"«abc»\\" password=«abc»\\n","stream":"stdout"}',
    '{"apiToken": "«abc»", "user": "bob"}',
    `operation=setAcl\tacl=digest:bob:«${HASH}»:cdrwa\tresult=success`,
    'addauth digest «bob:two words»',
    'hbase.zookeeper.auth=digest:bob:«plain» next',
    "request:: '/a,#«68656c6c6f»,v{s{31,s{'world,'anyone}}},0  response:: #«6869»,s{1}",
    'zk.authInfo=bob:«plain» next',
    'readConnectResult 37 0x«[0,0,75,30,ffffffa1,]»',
    'sessionPasswd=«[1, 2, 3]» timeout=30000',
    'Authorization: «digest root:pw»',
    '{"Authorization":["«digest root:pw»"]}',
    'sent Bearer «abc.def-ghi» to the server',
    'jdbc:mysql://bob:«p@s/s»@db:3306/orders',
    'connectString=bob:«pw»@zk1:2181',
    'zookeeper.ssl.keyStore.password set to «abc» at start-up',
    `Using password '«a b»' for {:token => "«abc»"}`,
    'curl -u admin:«abc» http://zk1:8080/commands/snapshot',
    'addAuthInfo digest, bob:«abc» next',
    "AuthInfo{scheme='digest', auth=«[98, 111, -3]»}",
    "Connect(session_id=1, passwd=«b'a \\' ,b'», read_only=None)",
    `SetData(path='/a', data=«b"it's"», version=-1) Received response(xid=3): («b'abc'», ZnodeStat(`,
    'Path:/dubbo/dubbo%3A%2F%2Fbob%3A«abc»%40h%2Fa%3Fv%3D1%26token%3D«abc» Error:NodeExists',
    'keytool -storepass «changeit» -list',
    'login.sh -u bob -p «hunter2» -h zk1',
    '{"log":"login.sh -p \'«a b»\'","cmd":"x -p «123456»"}',
    'sshpass -p «1234» ssh zk1',
    'mysql -u root -p«abc» orders',
    'The password is «hunter2» for now',
    'the passphrase for user bob was: «not.this»',
    '{"log":"Password is «abc»","stream":"stdout"}',
    '管理员密码是«abc123»，请勿外传',
    '1,"DigestLoginModule required user_bob=""«a b»"" password=""«x»"";",zk-0',
    '<name>ssl.server.keystore.password</name>\n  <description>The name of a value</description>\n  <value>«a b»</value>\n<value>kept</value>',
    '<name>fs.s3a.secret.key</name>\n<value>\n  «abc»\n</value>',
    '<zookeeper><identity>bob:«a b»</identity></zookeeper>',
    '<password>\n  «abc»\n</password>',
    'identity: bob:«abc»',
    'digest: bob:«abc»',
    'jdbc:sqlserver://db;password=«{a;b}»;user=bob',
    'basic.auth.user.info = bob:«abc»',
    'export KEYSTORE_PW=«abc»',
    '- name: ZK_PASSWORD\n  value: «>-»\n    «a b»\n- name: kept',
    '- --password\n- «a b»\n- --token\n- --kept',
    '  --password\n  «abc»\n  kept',
    'password\t=\t«abc»',
    'password[admin]=«abc» next',
    'ssl.keyStore.password\t«a b»\tkept',
    'login with user [bob] and password «[a b]» failed',
    '<str name="password">«a b»</str><str name="user">kept</str>',
    '<password replace="1">«abc»</password><password from_env="A"/>kept',
    '{"name":"ZOO_PASSWORD","value":"«abc»"}',
    '<name>a.password</name><description>x</description>\n<value>«abc»</value>',
    'password=\n  "«a b»";',
    '"password":\n  "user": "kept"',
    '["--password","«abc»"]',
    'password\\u003d«abc»',
    "CREATE USER a IDENTIFIED WITH sha256_password BY '«a b»'",
    '"storm.zookeeper.topology.auth.payload" "«1:2»"',
    'fs.azure.account.key.a.blob.core.windows.net=«abc»',
    "+ export 'ZOO_PASSWORD=«a b»'",
    'password: «|»\n  «a b»\nuser: kept',
    '[pod/a/zk] <name>db.password</name>\n[pod/b/zk] <value>kept</value>\n[pod/a/zk] <value>«abc»</value>',
    '[pod/a/zk] ssl.keyStore.password=«two words»',
    'Nov 14 08:13:53 zk2 password: «abc»',
    '- name: ZOO_SERVER_PASSWORDS\n  value: «a,b»',
    `-----BEGIN RSA PRIVATE KEY-----\r\n«${KEY_LINE}»\r\n«abc=»\r\n-----END RSA PRIVATE KEY-----\r\nstarted`,
    `zk-0 | -----BEGIN PRIVATE KEY-----\nzk-0 | «${KEY_LINE}»\nzk-0 | «abc=»\nzk-0 | Server started`,
    `{"k":"-----BEGIN PRIVATE KEY-----«\\n${KEY_LINE}\\nabc=»\\n-----END PRIVATE KEY-----"}`,
  ])('removes exactly the secret from %j', (marked) => {
    const expected = marked.replace(/«[^»]*»/g, '[REDACTED]');
    expect(redactLogText(marked.replace(/[«»]/g, ''))).toBe(expected);
    expect(redactLogText(expected)).toBe(expected);
  });

  test.each([
    '[QuorumPeer[myid=1](plain=0.0.0.0:2181)(secure=disabled):Leader@139] - zookeeper.digest.enabled = true',
    'Digests are not matching. Value is Zxid. Last value:4294967297',
    'Incorrect password from /10.0.0.7:40112 for session 0x100000abc',
    'java.nio.channels.CancelledKeyException: null',
    '"main" #12 prio=5, see http://zk1:8080/commands/a@b',
    'ssl.key.password = null',
    'passwords[0] is missing',
    'operation=create\tznode=/app/token\tresult=success',
    'mkdir -p /data && docker run -p 2181:2181 zookeeper && ssh -p 22 zk1',
    'The password is incorrect. The token was not renewed, and the secret is missing',
  ])('keeps %j', (line) => expect(redactLogText(line)).toBe(line));
});

test('host names and addresses get the same alias everywhere, and words and loopback addresses are kept', () => {
  const lines = [
    'Cannot open channel to 2 at election address zk-2.prod.example.com/10.1.2.3:3888',
    'Connection broken for zk-2 from /10.1.2.3:40112 and /[fd00:0:0:0:0:0:0:7]:2181 at 12:30:45,123',
    'org.apache.zookeeper.ClientCnxn: zookeeper/10.1.2.4:2181, localhost/127.0.0.1:2181, the zookeeper server',
    '[LeaderConnector-zk-2/10.1.2.3:2888] snappy-java-1.1.10.5.jar',
  ];
  const hosts = new HostAliases();
  for (const line of lines) hosts.learn(line, null);
  expect(lines.map((line) => hosts.replaceInLine(line, null))).toEqual([
    'Cannot open channel to 2 at election address host-1.domain-1.example/198.18.0.1:3888',
    'Connection broken for host-1 from /198.18.0.1:40112 and /[2001:db8:0:0:0:0:0:2]:2181 at 12:30:45,123',
    'org.apache.zookeeper.ClientCnxn: host-2/198.18.0.3:2181, localhost/127.0.0.1:2181, the zookeeper server',
    '[LeaderConnector-host-1/198.18.0.1:2888] snappy-java-1.1.10.5.jar',
  ]);
  expect(hosts.replaceInFileName('zk-2/zookeeper-root-server-zk-2.out')).toBe(
    'host-1/zookeeper-root-server-host-1.out',
  );
});

test('every host of a connection string is replaced, even if it is named like a word', () => {
  const lines = ['connectString=alpha:2181,beta:2181/app timeout=1', 'zkHost=gamma,delta', 'using red:2181, blue:2181'];
  const hosts = new HostAliases();
  for (const line of lines) hosts.learn(line, null);
  expect(lines.map((line) => hosts.replaceInLine(line, null))).toEqual([
    'connectString=host-1:2181,host-2:2181/app timeout=1',
    'zkHost=host-3,host-4',
    'using host-5:2181, host-6:2181',
  ]);
});

test.each([
  '[main-SendThread(«alpha»:2181)]',
  'Could not connect to ZooKeeper «Alpha_1»:2181 on cport:2181 at Foo.java:2181',
  'connectString=«alpha»:2181, «bravo»:2181, retrying',
  'server.1=«10.1.2.3»:2888:3888|«alpha»:2888:3888',
  'zookeeper.connect = «alpha», «bravo», «charlie»/kafka',
  'connectString=«alpha», «bravo», sessionTimeout=30000',
  '<host>«alpha»</host> HOSTNAME=«bravo»',
  '<name>hbase.zookeeper.quorum</name><value>«alpha»,«bravo»</value>',
  'instance: Server_«alpha.acme.xy»_8098, Broker_«10.1.2.3»_8099',
  'live nodes «alpha1»:8983_solr and /live_nodes/«bravo»:8983_solr',
  'Node /hbase/rs/«alpha»,16020,1700000000000 already deleted',
  'host.name=«9fce1a2b3c4d» at «3f2a9b7c»/«10.1.2.3»:3888',
  'connectString=«1a.acme.xy»:2181,«2a.acme.xy»:2181 sessionTimeout=1',
  'Failed to resolve address: «alpha»',
  'mysql://orders:[REDACTED]@«alpha»/a and ssh://deploy@«bravo»/b',
  "Certificate for <«alpha»> doesn't match any of the subject alternative names: [«bravo», «charlie.acme.xy»]",
  'Connecting to /«2a02:0:0:0:0:0:0:a5»:2181',
  '/dubbo%3A%2F%2F«10.1.2.3»%3A20880',
  'host.name=«alpha.acme.xy» cannot find «bravo.acme.xy»',
])('only the marked hosts are replaced in %s', (marked) => {
  const line = marked.replace(/[«»]/g, '');
  const hosts = new HostAliases();
  hosts.learn(line, null);
  const aliases = /host-\d+(?:\.domain-\d+\.example)?|198\.18\.0\.\d+|2001:db8(?::0){5}:1/g;
  expect(hosts.replaceInLine(line, null).replace(aliases, '«»')).toBe(marked.replace(/«.*?»/g, '«»'));
});

test.each(Object.entries(MERGED_FORMATS))('secrets are removed from the decoded text of %s', async (_, format) => {
  const secrets = [
    'required password="SECRET 1";',
    '<name>a.password</name>',
    '<value>SECRET</value>',
    'a.token=b SECRET',
  ];
  const file = join(createTemporaryDirectory(), 'export');
  writeFileSync(
    file,
    format(
      new Map([['server-1.log', `${logLine(0, '磁盘')}${secrets.join('\n')}\n${logLine(1, 'a')}${logLine(2, 'b')}`]]),
    ),
  );
  const text = redactLogText(await readText(file));
  expect(text).toMatch(/^\[pod\/zk-1.* - 磁盘\n.* required password="\[REDACTED\]";\n/);
  expect(text).not.toContain('SECRET');
});

test('the bundle of an export that is sorted newest first has all its lines, oldest first', async () => {
  const [path, file] = ['export.json', 'bundle.zip'].map((name) => join(createTemporaryDirectory(), name)) as [
    string,
    string,
  ];
  const entries = [2, 1, 0].map((at) => `${JSON.stringify({ time: 1.7e12 + at, message: logLine(at, `n${at}`) })}\n`);
  writeFileSync(path, entries.join(''));
  const sources: LogSource[] = [{ kind: 'path', path }];
  const task = { signal: new AbortController().signal, onProgress: () => undefined };
  const inputs = (await analyseLogs(sources)).inputs.map(({ name }) => name);
  const { files } = await planSupportBundle(sources, { inputs, hideHosts: false }, task);
  await saveSupportBundle(sources, { files, hideHosts: false, file, replace: false }, task);
  expect(await readText(file)).toMatch(/ n0\n.* n1\n.* n2\n/);
});

test('an excerpt is found in an export whose line numbers descend', async () => {
  const lines = Array.from({ length: 1000 }, (_, index) => ({ line: 1000 - index, text: 'a' }));
  const excerpt = await collectLinesAround(Readable.from([{ input: 'a', lines }]), 100);
  expect([excerpt[0]?.line, excerpt.at(-1)?.line]).toEqual([130, 70]);
});

test('bundle entries lose their shared folders, stay inside the bundle and are unique', () => {
  expect(createEntryNames(['/home/a/1/z.log', '/home/a/1/z.log.gz', '/home/a/../2/z:1.log'])).toEqual([
    'logs/1/z.log',
    'logs/1/z.log.2',
    'logs/2/z-1.log',
  ]);
});

describe('a support bundle', () => {
  function createFixture() {
    const folder = createTemporaryDirectory();
    const log = join(folder, 'zk.log');
    writeFileSync(log, logLine(0, 'LOOKING') + logLine(1, 'ssl.keyStore.password=hunter2'));
    writeFileSync(join(folder, 'secret.txt'), 'hunter3\n');
    const request = {
      files: [{ input: log, lines: 2 }],
      hideHosts: false,
      file: join(folder, 'out.zip'),
      replace: false,
    };
    return { folder, log, request, platform: createLogAnalysisPlatform(folder) };
  }

  async function runCli(path: string, file: string, answer: string | null, hideHosts = false) {
    const printed: string[] = [];
    const prompt = () => Promise.resolve(answer);
    const terminal = {
      isTty: answer !== null,
      prompt,
      askHidden: prompt,
      print: (text: string) => void printed.push(text),
    };
    const report = await analyseLogs(toSources(path));
    const json = await exportBundle(toSources(path), report, { file, hideHosts, yes: false }, terminal, options.signal);
    return { json, report, printed: printed.join('') };
  }

  test('is read from and saved to the home directory if its paths start with ~/', async () => {
    const { folder, request, platform } = createFixture();
    for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    const sources = [{ kind: 'path', path: '~/zk.log' } as const];
    await platform.saveBundle(sources, { ...request, file: '~/out.zip' }, options);
    expect(await readText(request.file)).toContain('LOOKING');
  });

  test('gives the same verdict as its logs, also with replaced hosts', { tags: 'slow' }, async () => {
    const file = join(createTemporaryDirectory(), 'out.zip');
    const logs = join(import.meta.dirname, '../../../vectors/logs/slow-fsync_3.9.7.tar.gz');
    const { report } = await runCli(logs, file, 'y', true);
    const again = await analyseLogs(toSources(file));
    const toVerdict = ({ incidents, lines }: typeof report) => [
      lines,
      incidents.map(({ cause, confidence }) => [cause, confidence]),
    ];
    expect(report.incidents[0]?.cause).toBe('slow-fsync');
    expect([toVerdict(again), again.problems]).toEqual([toVerdict(report), []]);
    expect(readFileSync(file, 'latin1')).toContain('zooscope-report.json');
  });

  test('is listed first, is saved only after a yes, is private, and has no secret or unrecognised file', async () => {
    const { folder, request } = createFixture();
    await expect(runCli(folder, request.file, null)).rejects.toThrow('Add --yes');
    const { printed } = await runCli(folder, request.file, '');
    expect(printed).toMatch(/logs\/zk\.log +2 .* 1\n[^]*Skipped.*secret\.txt\nRemoved: passwords and tokens \(1\)/);
    expect(readdirSync(folder)).toEqual(['secret.txt', 'zk.log']);
    const { json } = await runCli(folder, request.file, 'yes');
    const text = logLine(0, 'LOOKING') + logLine(1, 'ssl.keyStore.password=[REDACTED]');
    expect(await readText(request.file)).toBe(text);
    expect(json).toMatchObject({ saved: true, files: [{ bytes: text.length }] });
    if (process.platform !== 'win32') expect(statSync(request.file).mode & 0o777).toBe(0o600);
    const again = { file: request.file, hideHosts: false, yes: true };
    await expect(checkBundleOptions([folder], again)).rejects.toMatchObject({ code: 'FileExists' });
    await expect(checkBundleOptions(['-'], again)).rejects.toThrow('cannot be a pipe');
    await expect(checkBundleOptions([folder], { ...again, file: 'a.tar.gz' })).rejects.toThrow('is a zip file');
  });

  test('has only the reviewed lines, and replaces a file only with consent and on success', async () => {
    const { folder, log, request, platform } = createFixture();
    const save = (fields: object, signal = options.signal) =>
      platform.saveBundle(toSources(log), { ...request, ...fields }, { ...options, signal });
    writeFileSync(request.file, 'old');
    appendFileSync(log, logLine(2, 'logged after the review'));
    await expect(save({})).rejects.toMatchObject({ code: 'FileExists' });
    await expect(save({ replace: true }, AbortSignal.abort())).rejects.toMatchObject({ name: 'CancelledError' });
    await expect(save({ replace: true, files: [{ input: log, lines: 4 }] })).rejects.toThrow('was shortened');
    expect([readFileSync(request.file, 'utf8'), readdirSync(folder)]).toEqual([
      'old',
      ['out.zip', 'secret.txt', 'zk.log'],
    ]);
    await save({ replace: true });
    expect(await readText(request.file)).toMatch(/\[REDACTED\]\n$/);
  });

  test('an upload keeps its relative path inside its folder, and is deleted when it is discarded', async () => {
    const { folder, log, platform } = createFixture();
    mkdirSync(join(folder, 'other'));
    await expect(platform.stageUpload('1', join(folder, 'other/a.log'), 'a.log')).rejects.toThrow('not an uploaded');
    expect(readdirSync(await platform.stageUpload('1', log, '../zk1/a.log'))).toEqual(['a.log']);
    await platform.discardUpload('1');
    expect(readdirSync(folder)).toEqual(['other', 'secret.txt']);
  });
});

test('a range is adjusted by the clock offsets, bounded, sorted and folded, and an excerpt is redacted', async () => {
  const many = Array.from({ length: 2 * MAX_RANGE_LINES + 10 }, (_, index) => logLine(index * 2, 'busy')).join('');
  const few = `${logLine(1001, 'password=hunter2')}${logLine(1003, 'Processing ruok command')}\tat a.B.c(B.java:1)\n${logLine(0, 'early')}`;
  const sources: LogSource[] = [
    { kind: 'text', name: 'a', text: many },
    { kind: 'text', name: 'b', text: few },
  ];
  const platform = createLogAnalysisPlatform('');
  const lanes = [0, -1000].map((clockOffsetMs, at) => ({
    name: `zk${at}`,
    serverId: null,
    inputs: ['ab'.charAt(at)],
    clockOffsetMs,
  }));
  const start = Date.UTC(2026, 0, 2);
  const range = await platform.readRange(
    sources,
    { start, end: start + 60_000, lanes, foldedPhrases: ['ruok'] },
    options,
  );
  expect([range.lines.length, range.total, range.noise]).toEqual([
    MAX_RANGE_LINES,
    2 * MAX_RANGE_LINES + 11,
    [{ phrase: 'ruok', count: 2 }],
  ]);
  expect(range.lines[1]).toEqual({
    lane: 'zk1',
    input: 'b',
    line: 1,
    time: start + 1,
    level: 'INFO',
    message: 'password=[REDACTED]',
  });
  expect((await platform.readAround(sources, 'b', 2, options))[0]?.text).toMatch(/password=\[REDACTED\]$/);
});

test('the timeline stays within the logs, and its markers do not cover each other', () => {
  const limits = { start: 0, end: 1000 };
  expect(moveRange({ start: 800, end: 1000 }, limits, 2, 0.25)).toEqual({ start: 600, end: 1000 });
  expect(moveRange(limits, limits, 2, 0)).toEqual(limits);
  expect(listTicks({ start: 4_000, end: 16_000 }, 3).map(({ label }) => label)).toEqual([
    '00:00:05',
    '00:00:10',
    '00:00:15',
  ]);
  expect(spreadMarkers([0, 1, 99, 100], 10, 100)).toEqual([0, 10, 90, 100]);
});

test('a drop on the window is analysed only if it has the name of a log', () => {
  const names = ['zookeeper.log', 'zk.log.2026-01-02.gz', 'zookeeper.out', 'log.100000001', 'export.jsonl.gz', 'a.txt'];
  expect(names.filter(isLogFileName)).toEqual(names.slice(0, 3));
});

test.each([
  ['zk-prod-01.acme.internal.out', 'host-1.domain-1.example.out'],
  ['app-server-7.log.1', 'host-1.log.1'],
  ['saturn.out', 'host-1.out'],
])('a host that only the file name has is hidden: %s', async (ending, hidden) => {
  const name = `zookeeper-zk-admin-server-${ending}`;
  const sources: LogSource[] = [{ kind: 'text', name, text: logLine(0, 'LOOKING') }];
  const { files } = await planSupportBundle(sources, { inputs: [name], hideHosts: true }, options);
  expect(files[0]?.name).toBe(`logs/zookeeper-zk-admin-server-${hidden}`);
});

test.each(['a.', 'password="', '://a:'])(
  'a line with a megabyte of %j has its secret redacted',
  { tags: 'slow' },
  (unit) => {
    const line = `x token=hunter2 ${unit.repeat(1_000_000 / unit.length)}`;
    const hosts = new HostAliases();
    hosts.learn(line, null);
    expect(hosts.replaceInLine(redactLogText(line), null).slice(0, 18)).toBe('x token=[REDACTED]');
  },
);
