/**
 * Tests the exit codes and messages of the built CLI: for the basic commands, for output that cannot be written, for a
 * password in an argument, and for a server that belongs to a saved production connection.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { CLI_LAUNCHER_PATH } from '../../e2e/cli-process.ts';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../../support/embedded.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';

/**
 * A shell command that limits the file size to one block. A longer write then fails partway, as on a nearly full disk.
 */
const SMALL_DISK = 'ulimit -f 1;';

let home: string;
let servers: ServerGroupHandle;

/** Runs a shell line in which `zooscope` is the built command and `$ZK` is the server. */
async function runShell(line: string): Promise<{ code: number; err: string }> {
  const env = {
    ...process.env,
    ZOOSCOPE_HOME: home,
    ZK: servers.connectString,
    NODE: process.execPath,
    CLI: CLI_LAUNCHER_PATH,
  };
  const script = `set -o pipefail; zooscope() { "$NODE" "$CLI" "$@"; }; ${line}`;
  const child = spawn('bash', ['-c', script], { cwd: home, env, stdio: ['ignore', 'ignore', 'pipe'] });
  let err = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (err += text));
  const [code] = (await once(child, 'close')) as [number];
  return { code, err };
}

beforeAll(async () => {
  home = createTemporaryDirectory();
  servers = await startEmbeddedStandalone();
  const common = { ...PROFILE_DEFAULTS, labId: null, lastOpenedMs: null, connectString: servers.connectString };
  const profiles = [
    { ...common, id: 'a', name: 'orders-prod', environment: 'production', readOnly: true },
    { ...common, id: 'b', name: 'scratch' },
    { ...common, id: 'c', name: 'spare' },
  ];
  writeFileSync(join(home, 'profiles.json'), JSON.stringify({ schema: 3, profiles }));
});
afterAll(async () => {
  await servers?.stopAll();
  removeTemporaryDirectory(home);
});

describe.runIf(existsSync('/dev/full'))('when output cannot be written', () => {
  test.each([
    'find $ZK /',
    'rules',
    'monitor $ZK --count 1',
    'export $ZK /zookeeper -o -',
    'server --help',
    'sh --help',
    'sh $ZK ls /',
  ])('%s fails and reports the error once', async (command) => {
    const { code, err } = await runShell(`zooscope ${command} > /dev/full`);
    expect(code).not.toBe(0);
    expect(err.match(/standard output: /g), err).toHaveLength(1);
  });

  test('a partial last write makes the command fail', async () => {
    const result = await runShell(`${SMALL_DISK} zooscope --help > help.txt`);
    expect(result).toEqual({ code: 1, err: expect.stringContaining('EFBIG') });
  });

  test('a command without output succeeds', async () => {
    expect((await runShell('zooscope find $ZK / --name absent > /dev/full')).code).toBe(0);
  });

  test('a closed pipe causes no error message', async () => {
    expect(await runShell('zooscope rules | true')).toEqual({ code: 0, err: '' });
  });

  test('a failed export of connections keeps the old file and leaves no new one', async () => {
    writeFileSync(join(home, 'team.json'), 'old');
    const before = readdirSync(home);
    for (const output of ['team.json --overwrite-file', 'new.json']) {
      expect((await runShell(`${SMALL_DISK} zooscope connections export -o ${output}`)).code).toBe(1);
    }
    expect(readFileSync(join(home, 'team.json'), 'utf8')).toBe('old');
    expect(readdirSync(home).filter((name) => name !== 'trash')).toEqual(before);
  });
});

test.each([
  ['sh bob:hunter2@$ZK ls /', 'ZOOSCOPE_AUTH=digest:USER:PASSWORD'],
  ['serve --connect=zk://bob:hunter2@$ZK', 'cannot contain a user name or password'],
  ['diff bob:hunter2@$ZK $ZK / --json >&2', 'bob:***@'],
])('%s does not print the password', async (command, message) => {
  const { err } = await runShell(`zooscope ${command}`);
  expect(err).toContain(message);
  expect(err).not.toContain('hunter2');
});

describe('servers that are saved as production', () => {
  test.each([
    `sh $ZK -c 'create /a 1' -c 'set /a 2'`,
    'sh --connection scratch create /b 1',
    'set $ZK /a 3',
    'copy $ZK /a $ZK /c',
    'delete $ZK /c --recursive --yes',
  ])('%s warns once and still runs', async (command) => {
    const { code, err } = await runShell(`zooscope ${command}`);
    expect(code, err).toBe(0);
    expect(err.match(/warning: .* read-only production connection 'orders-prod'/g), err).toHaveLength(1);
  });

  test('demo warns before it connects', async () => {
    const { err } = await runShell('zooscope demo $ZK/missing');
    expect(err).toMatch(/warning: .* production connection 'orders-prod'. The demo changes znodes/);
  });

  test('a read command does not warn', async () => {
    expect(await runShell('zooscope sh $ZK ls /')).toEqual({ code: 0, err: '' });
  });
});

describe('the basic commands', () => {
  /** Runs the commands, and returns both of their outputs without the warning about production. */
  async function run(line: string): Promise<[code: number, output: string]> {
    const { code, err } = await runShell(`{ ${line}; } >&2`);
    return [code, err.replace(/zooscope: warning: .*production connection.*\n/g, '')];
  }

  test('write and read, with options in any position and data that looks like an option or a file', async () => {
    const lines = [
      'zooscope create -p $ZK /basic/a -5 2>/dev/null',
      'zooscope get $ZK /basic/a',
      'printf file | zooscope set $ZK /basic/a @- -v 0 2>/dev/null',
      'zooscope get --connection scratch /basic/a',
      'zooscope set $ZK /basic/a -- --json 2>/dev/null',
      'zooscope get $ZK /basic/a',
      'zooscope ls $ZK /basic -1',
      'zooscope tree $ZK /basic',
    ];
    expect(await run(lines.join(' && '))).toEqual([0, 'Created /basic/a\n-5file--jsona\n/basic\n└── a\n']);
  });

  test.each([
    [': | zooscope set $ZK /generated @-', 2, 'a=1'],
    [': | zooscope set $ZK /generated @- --yes', 2, 'a=1'],
    [': | zooscope set $ZK /generated @- --dry-run', 1, 'a=1'],
    [': | zooscope set $ZK /generated @- --field a', 2, 'a=1'],
    [`: | zooscope sh $ZK txn 'set /generated @-'`, 2, 'a=1'],
    [': | zooscope set $ZK /generated @- --accept-empty', 0, ''],
    [`zooscope set $ZK /generated '' && : | zooscope set $ZK /generated @-`, 0, ''],
    [': > empty && zooscope set $ZK /generated @empty', 0, ''],
    [': > empty && zooscope set $ZK /generated @- < empty', 0, ''],
  ])('%s exits with %i, and leaves %j', async (command, exitCode, value) => {
    await run('zooscope set $ZK /generated a=1 -p');
    const [code, output] = await run(command);
    expect([code, output.includes('--accept-empty')], output).toEqual([exitCode, exitCode !== 0]);
    expect(await run('zooscope get $ZK /generated')).toEqual([0, value]);
  });

  test.each([
    ['set --connection orders-prod /basic/a x', 1, /read-only/],
    ['set $ZK /basic/a x --dry-run', 0, /[Dd]ry run/],
    ['set $ZK /basic/a x -v 9 --json', 1, /^\{"error":\{"code":"BadVersion"/m],
    ['sh $ZK set /basic/a x -v 9 --json', 1, /^\{"error":"BadVersion"/m],
    ['set $ZK /basic/a x --version 2', 2, /unknown option '--version'/],
  ])('%s writes nothing', async (command, exitCode, message) => {
    expect(await run(`zooscope ${command}`)).toEqual([exitCode, expect.stringMatching(message)]);
    expect(await run('zooscope stat $ZK /basic/a --json')).toEqual([0, expect.stringContaining('"version":2,')]);
  });

  test('advise options where the console advises its commands, and SASL after digest credentials', async () => {
    await run('zooscope sh $ZK --yes -c "create /private x ip:192.0.2.1:cdrwa"');
    const [code, anonymous] = await run('zooscope get $ZK /private');
    expect([code, anonymous]).toEqual([1, expect.stringContaining('use --auth digest:USER:PASSWORD')]);
    expect(anonymous).not.toMatch(/addauth|SASL/);
    const [, withDigest] = await run('zooscope get $ZK /private --auth digest:ann:x');
    expect(withDigest).toMatch(/digest credentials of ann .* --sasl USER or --kerberos/);
    expect((await run('zooscope sh $ZK get /private'))[1]).toContain('run "addauth digest');
  });

  test('watch follows the changes of a path', async () => {
    const write = 'read -r _ && zooscope create $ZK /basic/b && cat';
    expect(await run(`zooscope watch $ZK /basic -n 1 2>&1 | { ${write}; }`)).toEqual([
      0,
      expect.stringMatching(/NodeCreated +\/basic\/b\n$/),
    ]);
  });
});
