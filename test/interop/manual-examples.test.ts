/**
 * Every code block of the README and docs/ is taken from its page and run, in the way that its language says; so are the
 * tables of examples. What cannot run here stands with its reason in support/manual/expected.ts.
 */

import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { direct } from '../../src/app/contract/access.ts';
import { KEY_TABLES } from '../../src/server/config/keys/keys.ts';
import { nodeLogFolder } from '../../src/platform/transfer/log-folder.ts';
import { accessFormOf, accessOfForm } from '../../src/app/view/components/connection/access-form.ts';
import { startEmbeddedEnsemble, startEmbeddedStandalone } from '../support/embedded.ts';
import { openDesk, type Desk } from '../support/manual/desk.ts';
import { beginningOf, EXPECTED } from '../support/manual/expected.ts';
import { blockIn, BLOCKS, commandsOf, spansBelow, spansOf, type Block } from '../support/manual/pages.ts';
import { startStandIns, type StandIns } from '../support/manual/stand-ins.ts';
import { freePort } from '../support/ports.ts';
import { describeWith } from '../support/requirements.ts';

/** A line of output without what differs from run to run: addresses, ids, times, folders, the width of columns. */
const shapeOf = (line: string): string =>
  line
    .trim()
    .replace(/"[^"]*\/server-/g, '"/server-')
    .replace(/[\w.]+:\d{4,5}\b/g, 'ADDRESS')
    .replace(/(\b\d+ (ms|s|min|h|d)\b ?)+/g, 'TIME ')
    .replace(/0x\w+|\d+/g, 'N')
    .replace(/ +/g, ' ')
    .trim();

async function runCommands(desk: Desk, block: Block): Promise<void> {
  expect(commandsOf(block)).not.toEqual([]);
  for (const { line, prints } of commandsOf(block)) {
    const expected = EXPECTED[beginningOf(line) ?? ''] ?? expect.unreachable(`no row for: ${line}`);
    if ('why' in expected) {
      desk.write('line.sh', line);
      await desk.run('bash -n line.sh');
      continue;
    }
    const printed = await desk.run(line, expected);
    for (const shown of prints) expect.soft(printed.split('\n').map(shapeOf), printed).toContain(shapeOf(shown));
  }
}

/** As if the app had seen the client that docs/sessions.md asks for. */
async function rememberSession({
  folder,
  standIns: {
    server: { connectString: server },
  },
}: Desk): Promise<void> {
  const log = nodeLogFolder(join(folder, 'home/sessions')).log('today');
  await log.append([
    JSON.stringify({
      session: '0x2000a1f3c5e0003',
      address: '10.0.3.7:43122',
      server,
      who: 'Kafka broker 2',
      atMs: Date.now(),
    }),
  ]);
  await log.close();
}

/** Servers start on these lines of zoo.cfg, with a folder and ports of their own, and take a write. */
async function runZooCfg(desk: Desk, text: string): Promise<void> {
  const lines = desk.standIns
    .within(text)
    .replace('=2281', `=${await freePort()}`)
    .trim()
    .split('\n');
  const {
    dataDir: _folder,
    clientPort: _port,
    ...config
  } = Object.fromEntries(lines.map((line) => line.split('=') as [string, string]));
  expect(KEY_TABLES.flat().map(({ key }) => key)).toEqual(expect.arrayContaining(Object.keys(config)));
  desk.write('jaas.conf', blockIn('jaas'));
  const jvm = text.includes('Sasl') ? [`-Djava.security.auth.login.config=${desk.folder}/jaas.conf`] : [];
  const group = await (text.includes('quorum')
    ? startEmbeddedEnsemble({ servers: 2, config, jvm })
    : startEmbeddedStandalone({ config }));
  onTestFinished(() => group.stopAll());
  const secure = config['secureClientPort'];
  await desk.run(
    `zooscope sh ${secure === undefined ? group.connectString : `127.0.0.1:${secure} --ca authority.pem --cert me.p12`} create /a`,
    { says: /\/a/ },
  );
  for (const word of config['4lw.commands.whitelist']?.split(',') ?? [])
    expect(await group.server(1).fourLetterWord(word), word).not.toMatch(/^$|not in the whitelist/);
}

type Runner = (desk: Desk, block: Block) => unknown;

/** The block is saved under a name, and a command uses it. */
const asFile =
  (name: string, line: string, says: RegExp): Runner =>
  (desk, { text }) => {
    desk.write(name, text);
    return desk.run(line, { says });
  };

/** By language; by language and page where the language does not tell what it is. */
const RUNNERS: Readonly<Record<string, Runner>> = {
  sh: runCommands,
  yaml: runCommands,
  console: (desk, block) => rememberSession(desk).then(() => runCommands(desk, block)),
  properties: (desk, { text }) => runZooCfg(desk, text),
  'jaas docs/tls.md': (desk) =>
    runZooCfg(desk, BLOCKS.find(({ text }) => text.includes('quorum.auth.serverRequireSasl'))!.text),
  connect: asFile('hosts', 'zooscope sh "$(cat hosts)" ls /', /\[config\]/),
  // Nothing here is a month old: the opposite has to find the node.
  filter: asFile(
    'filter',
    'zooscope find zk1 / "$(cat filter)" --quiet; zooscope find zk1 / "$(sed "s/ not / /" filter)" --quiet',
    /^\/config\/db\.properties\n$/,
  ),
  lab: asFile('a.lab', 'zooscope lab run a.lab', /steps passed/),
  'zk docs/coming-from.md': asFile('a.zk', 'zooscope sh zk1 -f a.zk', /^hello\n.*dataVersion = 2/ms),
  'js docs/client.md': asFile(
    'a.mjs',
    'zooscope sh zk1 create /own; ZK=zk1/own node a.mjs',
    /is held\nworking on to: anna\nruns so far: 1/,
  ),
  'json docs/writing-a-lens.md': asFile(
    'home/lenses/canal.json',
    spansOf('docs/writing-a-lens.md').find((span) => span.includes('--lens canal'))!,
    /Nobody runs/,
  ),
  'json docs/sharing-connections.md': asFile(
    'a.json',
    'zooscope connections import a.json; zooscope connections export -o b.json; cat b.json',
    /"namespace": "orders"/,
  ),
  // In base64 its hosts are not replaced, which would spoil its checksum.
  jsonl: (desk, { text }) =>
    desk.run(`base64 -d <<< ${btoa(text)} | zooscope import - zk9 /example`, {
      check: 'zooscope sh zk9 ls /example',
      says: /\[config, queue\]/,
    }),
  async rules(desk, { text }) {
    desk.write('a.rules', text);
    await desk.run('zooscope watch zk1 --rules a.rules --test');
    expect(desk.standIns.posted).toContain('/hooks/abc');
  },
  // Only read, as the dialog does: they lead to other machines.
  addresses(_desk, { text }) {
    expect(accessFormOf(accessOfForm({ ...accessFormOf(direct()), addresses: text })).addresses).toBe(text.trim());
  },
};

describeWith(['shell', 'openssl', 'sshd', 'kubectl', 'java', 'zookeeper'], 'the examples of the manual', () => {
  let standIns: StandIns;
  beforeAll(async () => {
    standIns = await startStandIns();
  });
  afterAll(() => standIns?.stop());

  // A synopsis is no example: tooling/manual.test.ts checks its options.
  const blocks = BLOCKS.filter(({ language }) => language !== 'synopsis');
  test.each(blocks.map((block) => [block.page, block.text.split('\n')[0]!.slice(0, 50), block] as const))(
    '%s: %s',
    async (page, _start, block) => {
      const runner =
        RUNNERS[`${block.language} ${page}`] ??
        RUNNERS[block.language] ??
        expect.unreachable(`nothing runs a block in the language "${block.language}"`);
      await runner(openDesk(standIns), block);
    },
  );

  test('the table of filters', async () => {
    const filters = spansBelow('docs/filter.md', 'example');
    expect(filters.length).toBeGreaterThan(30);
    const desk = openDesk(standIns);
    desk.write('filter', filters.map((filter) => `(${filter})`).join(' or '));
    await desk.run('zooscope find zk1 / "$(cat filter)"', { says: /db\.properties/ });
  });

  test('the table of path rules', async () => {
    const desk = openDesk(standIns);
    desk.write('a.rules', spansBelow('docs/alarm-rules.md', 'example').join('\n'));
    await desk.run('zooscope check zk1 --rules a.rules', { exitCode: 3, says: /\/services\/payment/ });
  });

  test('the table of values in the console', async () => {
    const desk = openDesk(standIns);
    const lines = spansBelow('docs/console.md', 'type').filter((line) => !line.startsWith('zooscope'));
    desk.write('file', 'of a file');
    desk.write('a.zk', ['quoting shell', 'create /a', ...lines.flatMap((line) => [line, 'get /a'])].join('\n'));
    await desk.run('echo piped | zooscope sh zk9 -f a.zk', { says: /\{"port": 8080\}\nof a file\npiped\n.*@home/s });
  });
});
