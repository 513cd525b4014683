/**
 * Runs real clients through a recording proxy: Apache's zkCli, Apache's Java API and kazoo. The recordings show what
 * other implementations actually send.
 */
import { createInterface } from 'node:readline';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { LOOPBACK_HOST, sleep, spawnJava, spawnTrackedProcess } from './launch.mjs';

/** @typedef {import('./recorder.mjs').RecordingProxy} Recorder */

/**
 * The zkCli commands to run, in order. The pseudo-command `cut` drops the connection.
 * @type {readonly string[]}
 */
const ZKCLI_COMMANDS = [
  'create /cli root',
  'create -e /cli/ephemeral e',
  'create -s /cli/sequential- s',
  'create -s -e /cli/both- b',
  'create -c /cli/container c',
  'create -t 86400000 /cli/ttl t',
  'create -s -t 86400000 /cli/ttl- t',
  'create /cli/no-data',
  'get /cli',
  'get -s /cli',
  'set /cli changed',
  'set -s -v 1 /cli again',
  'stat /cli',
  'ls /cli',
  'ls -s /cli',
  'getAcl -s /cli',
  'addauth digest bob:bobsecret',
  'create /cli/guarded g',
  'setAcl -s /cli/guarded auth::cdrwa',
  'getAcl /cli/guarded',
  'getEphemerals /cli',
  'getAllChildrenNumber /cli',
  'whoami',
  'sync /cli',
  'config',
  'setquota -n 10 /cli',
  'listquota /cli',
  'get -w /cli',
  'ls -w /cli',
  'stat -w /cli/later',
  'addWatch -m PERSISTENT /cli/no-data',
  'addWatch -m PERSISTENT_RECURSIVE /cli',
  'cut',
  'set /cli fires',
  'create /cli/later',
  'removewatches /cli/no-data',
  'delete /cli/later',
  'delquota -n /cli',
  'create /cli/deep',
  'create /cli/deep/a',
  'create /cli/deep/b',
  'deleteall /cli/deep',
  'close',
];

/** @param {Recorder} recorder */
export async function runZkCliScenario(recorder) {
  recorder.label('zkCli: connect');
  const main = ['org.apache.zookeeper.ZooKeeperMain', '-server', `${LOOPBACK_HOST}:${recorder.port}`];
  const child = spawnJava(['-Dorg.slf4j.simpleLogger.defaultLogLevel=error'], main, ['pipe', 'ignore', 'ignore']);
  await recorder.waitUntilIdle(400);
  for (const command of ZKCLI_COMMANDS) {
    recorder.label(`zkCli: ${command === 'cut' ? 'reconnect' : command}`);
    const idle = recorder.waitUntilIdle(120);
    if (command === 'cut') recorder.dropConnections();
    else child.stdin?.write(`${command}\n`);
    await idle;
  }
  child.stdin?.end('quit\n');
  const kill = setTimeout(() => child.kill('SIGKILL'), 5_000);
  await once(child, 'exit');
  clearTimeout(kill);
}

/**
 * Runs GoldenClient.java, which exercises Apache's Java API.
 * @param {Recorder} recorder
 * @param {readonly string[]} [options] JVM options.
 * @param {readonly string[]} [programArgs] Extra arguments for the program.
 */
export async function runJavaClientScenario(recorder, options = [], programArgs = []) {
  const source = fileURLToPath(new URL('GoldenClient.java', import.meta.url));
  const logLevelOption = '-Dorg.slf4j.simpleLogger.defaultLogLevel=error';
  const child = spawnJava(
    [logLevelOption, ...options],
    [source, `${LOOPBACK_HOST}:${recorder.port}`, ...programArgs],
    ['pipe', 'pipe', 'ignore'],
  );
  const exit = once(child, 'exit');
  if (child.stdout === null || child.stdin === null) throw new Error('no pipes to the Java client');
  for await (const line of createInterface({ input: child.stdout })) {
    const cut = line.startsWith('!cut ');
    // The previous step may have sent asynchronous requests. Wait for them, so that they are recorded under that step's
    // label.
    await sleep(40);
    recorder.label(cut ? line.slice('!cut '.length) : line);
    if (cut) recorder.dropConnections();
    child.stdin.write('\n');
  }
  const [code] = await exit;
  if (code !== 0) throw new Error(`the Java client ended with ${code}`);
}

/**
 * The kazoo calls to record, each with a label. `reconfig` is not recorded. The test server would reply with
 * ReconfigDisabled (-123), and kazoo 2.8.0 hangs because it does not know that error code.
 * @type {readonly (readonly [label: string, script: string])[]}
 */
const KAZOO_STEPS = [
  ['create', 'zk.create("/kazoo", b"k")'],
  ['create ephemeral sequential', 'zk.create("/kazoo/es-", b"k", ephemeral=True, sequence=True)'],
  ['create2', 'zk.create("/kazoo/two", b"k", include_data=True)'],
  ['create NodeExists', 'zk.create("/kazoo", b"")'],
  ['exists missing with watch', 'zk.exists("/kazoo/later", watch=ignore)'],
  ['create fires the exist watch', 'zk.create("/kazoo/later", b"")'],
  ['get with watch', 'zk.get("/kazoo/later", watch=ignore)'],
  ['set fires the data watch', 'zk.set("/kazoo/later", b"x")'],
  ['get children with watch', 'zk.get_children("/kazoo", watch=ignore)'],
  ['get children with stat', 'zk.get_children("/kazoo", include_data=True)'],
  ['delete fires the child watch', 'zk.delete("/kazoo/later")'],
  ['get NoNode', 'zk.get("/kazoo/missing")'],
  ['set BadVersion', 'zk.set("/kazoo", b"", version=9)'],
  ['delete NotEmpty', 'zk.delete("/kazoo")'],
  ['get acls', 'zk.get_acls("/kazoo")'],
  ['add auth', 'zk.add_auth("digest", "bob:bobsecret")'],
  ['set acls', 'zk.set_acls("/kazoo/two", [make_digest_acl("bob", "bobsecret", all=True)])'],
  ['get a guarded node', 'zk.get("/kazoo/two")'],
  ['sync', 'zk.sync("/kazoo")'],
  [
    'transaction',
    [
      't = zk.transaction()',
      't.create("/kazoo/t", b"t")',
      't.set_data("/kazoo/t", b"u", version=0)',
      't.check("/kazoo/t", 1)',
      't.delete("/kazoo/t")',
      'result = t.commit()',
    ].join('; '),
  ],
  [
    'transaction failed',
    [
      't = zk.transaction()',
      't.create("/kazoo/t", b"t")',
      't.check("/kazoo/t", 7)',
      't.delete("/kazoo/t")',
      'result = t.commit()',
    ].join('; '),
  ],
];

/** @param {Recorder} recorder */
export async function runKazooScenario(recorder) {
  const driver = await startKazooDriver(recorder);
  await driver.run('add ignore', 'ignore = lambda event: None');
  for (const [label, script] of KAZOO_STEPS) await driver.run(label, script);
  recorder.label('kazoo: reconnect');
  const idle = recorder.waitUntilIdle(200, 2);
  recorder.dropConnections();
  await idle;
  await driver.run('exists after the reconnect', 'zk.exists("/kazoo")');
  recorder.label('kazoo: close');
  await driver.call('close', {});
  driver.kill();
  const other = await startKazooDriver(recorder);
  await other.run('get NoAuth', 'zk.get("/kazoo/two")');
  recorder.label('kazoo: close the second client');
  await other.call('close', {});
  other.kill();
}

/**
 * Starts a kazoo process and connects it to a recording proxy or directly to a server.
 * @param {{ port: number, label?: (label: string) => void }} target
 * @param {readonly (readonly [string, string])[]} [auth]
 */
export async function startKazooDriver(target, auth) {
  const file = fileURLToPath(new URL('../../test/support/kazoo_driver.py', import.meta.url));
  const child = spawnTrackedProcess(
    process.env['KAZOO_PYTHON'] ?? '/usr/bin/python3',
    ['-u', file],
    ['pipe', 'pipe', 'inherit'],
  );
  if (child.stdout === null) throw new Error('no pipe from kazoo');
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  /** @param {string} name @param {object} args */
  const call = async (name, args) => {
    child.stdin?.write(`${JSON.stringify({ id: 1, op: name, args })}\n`);
    const { value, done } = await lines.next();
    if (done) throw new Error('kazoo ended');
    return JSON.parse(value);
  };
  target.label?.('kazoo: connect');
  const connectReply = await call('connect', {
    hosts: `${LOOPBACK_HOST}:${target.port}`,
    timeout: 30,
    auth: auth ?? null,
  });
  if (connectReply.error) throw new Error(`kazoo cannot connect: ${connectReply.error.message}`);
  return {
    call,
    /** @param {string} label @param {string} script */
    async run(label, script) {
      target.label?.(`kazoo: ${label}`);
      const reply = await call('run', { script });
      // Watch events arrive separately from the reply, so allow time for them to be recorded.
      await sleep(30);
      return reply;
    },
    kill: () => child.kill('SIGKILL'),
  };
}
