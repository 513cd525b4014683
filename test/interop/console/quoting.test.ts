/** A differential test: the same lines go to Apache's zkCli and to the console, and the trees are compared. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { consoleCommandFormatters } from '#core/model/console-equivalent.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { openTestConsole, type TestConsole } from './support.ts';
import { startInteropApp } from '../services/app.ts';
import { runZkCliCommands } from './zkcli.ts';

const SEED = Number(process.env['ZOOSCOPE_SEED'] ?? 31);
const RANDOM_LINES = Number(process.env['ZOOSCOPE_LINES'] ?? 200);
const PIECES = [...'ab1.\'\'""\\\\  \t$;#{}[]@|>=`中😀\u00a0\u3000\u2028\u0085\f', '\\u0020', "$'", '; '];
const EXAMPLES = [
  String.raw`^\d+\.\d+$`,
  "it's",
  'plain',
  "don't",
  '"two words"',
  'two words',
  '{"a":"b"}',
  '{"a": 1}',
  "'a'b",
  '""',
  '@home',
  'a;',
  'x world:anyone:cdrwa',
  '-- -5',
  String.raw`C:\\dir\\`,
  '#',
  '"unclosed',
  "'a\u2028b'",
];

/**
 * Generates the command lines to test. Each line writes one child below a separate parent znode, which is named after
 * the line's index. This allows the effect of each line to be compared separately.
 */
function generateLines(): string[] {
  const random = createSeededRandom(SEED);
  const noise = (maxLength: number): string =>
    Array.from(
      { length: 1 + randomIntBelow(random, maxLength) },
      () => PIECES[randomIntBelow(random, PIECES.length)],
    ).join('');
  const tails = EXAMPLES.flatMap((value) => [`create ID/new ${value}`, `set ID/old ${value}`]);
  tails.push(String.raw`create ID/a\u0020b x`, 'create "ID/a b" x', 'create ID/new "-s"', 'delete ID/old extra');
  while (tails.length < EXAMPLES.length * 2 + RANDOM_LINES) {
    // The command line must not end in a number, because that number would be parsed as a znode version. zkCli 3.8
    // ignores the version, but the console checks it, as zkCli 3.4 did.
    const value = noise(7).replace(/(?<=[\s'"])1+(?=[\s'"]*$)/, 'a');
    const name = noise(3).replace(/[😀\u0085\t\f]/gu, 'c');
    tails.push([`create ID/new ${value}`, `set ID/old ${value}`, `create ID/n${name} x`][randomIntBelow(random, 3)]!);
  }
  return tails.map((line, index) => line.replace('ID', `/${index}`));
}

describeWithPrerequisites(['java', 'zookeeper'], 'console quoting compared with zkCli', () => {
  const app = startInteropApp();
  const lines = generateLines();
  const untouched = 'old="old"';
  let server: ServerGroupHandle;
  let admin: TestConsole;
  let expected: string[];

  /**
   * Creates one parent znode below `root` for each tested command line. Returns a connect string with `root` as its
   * chroot.
   */
  async function prepare(root: string): Promise<string> {
    const creates = lines.flatMap((_, index) => [`"create ${root}/${index}"`, `"create ${root}/${index}/old old"`]);
    await admin.ok(`txn "create ${root}" ${creates.join(' ')}`);
    return server.connectString + root;
  }

  /**
   * Returns one string for each tested command line. The string lists the names and values of the children of that
   * line's parent znode.
   */
  async function readTree(connectionId: string): Promise<string[]> {
    const { ok } = openTestConsole(app, connectionId);
    const states: string[][] = lines.map(() => []);
    for (const listed of await ok('ls -R --json /')) {
      const { path } = JSON.parse(listed) as { path: string };
      const [, index, name] = path.split('/');
      if (name === undefined) continue;
      const [read = ''] = await ok(consoleCommandFormatters.on('get --json', [path]));
      states[Number(index)]?.push(`${name}=${JSON.stringify((JSON.parse(read) as { data: unknown }).data)}`);
    }
    return states.map((state) => state.join(' '));
  }

  beforeAll(async () => {
    server = await startApacheStandalone({ config: { forceSync: 'no' } });
    admin = openTestConsole(app, await app.open(server.connectString, { name: 'admin' }));
    const connect = await prepare('/zkcli');
    await runZkCliCommands(connect, lines);
    expected = await readTree(await app.open(connect, { name: 'zkcli' }));
  });
  afterAll(async () => {
    await app.close();
    await server.stopAll();
  });

  test('with zkCli quoting, every line has the same effect as in zkCli', async () => {
    const connectionId = await app.open(await prepare('/exact'), { name: 'exact' });
    const { ok, type } = openTestConsole(app, connectionId);
    await ok('quoting zkcli');
    for (const line of lines) await type(line);
    const actual = await readTree(connectionId);
    expect(expected.filter((state) => state !== untouched).length).toBeGreaterThan(lines.length / 2);
    for (const [index, line] of lines.entries()) expect.soft(actual[index], JSON.stringify(line)).toBe(expected[index]);
  });

  test('by default, a line that zkCli accepts causes a warning if its effect differs', async () => {
    const connectionId = await app.open(await prepare('/default'), { name: 'default' });
    const { type } = openTestConsole(app, connectionId);
    const printed = [];
    for (const line of lines) printed.push(await type(line));
    const actual = await readTree(connectionId);
    let compared = 0;
    for (const [index, { notes, error }] of printed.entries()) {
      // Skip lines that have no effect in zkCli. Also skip lines that the console rejects without writing, because the
      // user sees an error for them.
      if (expected[index] === untouched || (error !== null && actual[index] === untouched)) continue;
      expect.soft(notes.includes('--zkcli'), JSON.stringify(lines[index])).toBe(actual[index] !== expected[index]);
      compared++;
    }
    expect(compared).toBeGreaterThan(lines.length / 10);
  });
});
