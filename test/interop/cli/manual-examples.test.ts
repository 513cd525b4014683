/**
 * Runs the examples in the README and docs/: every code block, according to its language, and every table of examples.
 * MANUAL_COMMAND_EXPECTATIONS lists the commands that cannot run here, each with its reason.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import { CONFIG_KEY_GROUPS } from '#server/config/keys/key-registry.ts';
import { createLogFolderOnDisk } from '#platform/transfer/log-folder.ts';
import { toAccessForm, accessFormToSettings } from '#app/connections/view/access-form.ts';
import { startEmbeddedEnsemble, startEmbeddedStandalone } from '../../support/embedded.ts';
import { COMMAND_EXAMPLES, getOutputFile } from '../../support/manual/command-examples.ts';
import { createUserManualTestSandbox, type UserManualTestSandbox } from '../../support/manual/sandbox.ts';
import { findManualCommandPrefix, MANUAL_COMMAND_EXPECTATIONS } from '../../support/manual/expected.ts';
import {
  findFirstCodeBlock,
  MANUAL_CODE_BLOCKS,
  extractShellCommands,
  listCodeSpansInColumn,
  listCodeSpans,
  type ManualCodeBlock,
} from '../../support/manual/pages.ts';
import { startUserManualTestFixtures, type UserManualTestFixtures } from '../../support/manual/fixtures.ts';
import { pickFreePort } from '../../support/ports.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { compileZooInspectorPlugin } from '../../support/zooinspector-plugin.ts';

/** Undo IDs are random, so the manual shows this one. It stands for the ID that its code block has printed last. */
const EXAMPLE_UNDO_ID = '1a2b3c4d';
const UNDO_ID = /\b[\da-f]{8}\b/g;
const OMITTED_LINES = '…';
const EXAMPLE_HOME = '/home/ann';

/** Masks the parts of an output line that differ between runs: addresses, ids, times, folders and column widths. */
const normalizeLine = (line: string): string =>
  line
    .trim()
    .replace(UNDO_ID, 'ID')
    .replace(/"[^"]*\/server-/g, '"/server-')
    .replace(/[\w.]+:\d{4,5}\b/g, 'ADDRESS')
    .replace(/(\b\d+ (ms|s|min|h|d)\b ?)+/g, 'TIME ')
    .replace(/0x\w+|\d+/g, 'N')
    .replace(/ +/g, ' ')
    .trim();

async function runCommands(sandbox: UserManualTestSandbox, block: ManualCodeBlock): Promise<void> {
  expect(extractShellCommands(block)).not.toEqual([]);
  let undoId = EXAMPLE_UNDO_ID;

  for (const { line, prints } of extractShellCommands(block)) {
    const expected =
      MANUAL_COMMAND_EXPECTATIONS[findManualCommandPrefix(line) ?? ''] ?? expect.unreachable(`no row for: ${line}`);
    if ('why' in expected) {
      sandbox.write('line.sh', line);
      await sandbox.run('bash -n line.sh');
      continue;
    }

    const printed = await sandbox.run(line.replace(EXAMPLE_UNDO_ID, undoId), expected);
    undoId = printed.match(UNDO_ID)?.[0] ?? undoId;

    const printedLines = printed
      .replaceAll(sandbox.folder, EXAMPLE_HOME)
      .replaceAll(sandbox.fixtures.server.configFile, '/etc/zookeeper/conf/zoo.cfg')
      .split('\n')
      .map(normalizeLine);
    for (const documented of prints.filter((text) => text !== OMITTED_LINES))
      expect.soft(printedLines, printed).toContain(normalizeLine(documented));
  }
}

/** Writes a record to the app's log of seen sessions. The example in docs/sessions.md looks up this session. */
async function rememberSession({
  folder,
  fixtures: {
    server: { connectString: server },
  },
}: UserManualTestSandbox): Promise<void> {
  const log = createLogFolderOnDisk(join(folder, 'home/sessions')).log('today');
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

/**
 * Starts servers with these zoo.cfg lines, but with their own directory and ports, and checks that they accept a write.
 */
async function runZooCfg(sandbox: UserManualTestSandbox, text: string): Promise<void> {
  const lines = sandbox.fixtures
    .substitute(text)
    .replace('=2281', `=${await pickFreePort()}`)
    .trim()
    .split('\n');
  const {
    dataDir: _folder,
    clientPort: _port,
    ...config
  } = Object.fromEntries(lines.map((line) => line.split('=') as [string, string]));
  expect(CONFIG_KEY_GROUPS.flat().map(({ key }) => key)).toEqual(expect.arrayContaining(Object.keys(config)));
  sandbox.write('jaas.conf', findFirstCodeBlock('jaas'));
  const jvm = text.includes('Sasl') ? [`-Djava.security.auth.login.config=${sandbox.folder}/jaas.conf`] : [];
  const group = await (text.includes('quorum')
    ? startEmbeddedEnsemble({ servers: 2, config, jvm })
    : startEmbeddedStandalone({ config }));
  onTestFinished(() => group.stopAll());
  const secure = config['secureClientPort'];
  await sandbox.run(
    `zooscope sh ${secure === undefined ? group.connectString : `127.0.0.1:${secure} --ca authority.pem --cert me.p12`} create /a`,
    { says: /\/a/ },
  );
  for (const command of config['4lw.commands.whitelist']?.split(',') ?? [])
    expect(await group.server(1).fourLetterWord(command), command).not.toMatch(/^$|not in the whitelist/);
}

type BlockRunner = (sandbox: UserManualTestSandbox, block: ManualCodeBlock) => unknown;

/** Creates a runner that saves the block as a file and runs a command that uses the file. */
const createFileRunner =
  (name: string, line: string, expectedOutput: RegExp): BlockRunner =>
  (sandbox, { text }) => {
    sandbox.write(name, text);
    return sandbox.run(line, { says: expectedOutput });
  };

/**
 * The function that runs each kind of code block. The key is the block's language, plus its page if the language alone
 * is ambiguous.
 */
const RUNNERS: Readonly<Record<string, BlockRunner>> = {
  sh: runCommands,
  yaml: runCommands,
  async 'sh docs/custom-formats.md'(sandbox, block) {
    sandbox.write('shop.key', 'a long passphrase\n');
    sandbox.write('limits.proto', 'syntax = "proto3"; package shop; message Limits { int32 max_items = 1; }');
    if (block.text.includes('plugin.jar')) await compileZooInspectorPlugin(sandbox.folder);
    await runCommands(sandbox, block);
  },
  // The example server is standalone, so the hooks must wait and then refuse.
  'yml docs/maintenance.md': (sandbox, { text }) =>
    sandbox.run((/zooscope .*/.exec(text)?.[0] ?? '').replace(/\{\{ myid \}\}|"\$\(.*\)"/, '1').replace('5m', '1ms'), {
      says: /waiting: a standalone server/,
      exitCode: 3,
    }),
  console: (sandbox, block) => rememberSession(sandbox).then(() => runCommands(sandbox, block)),
  async 'text docs/deploy.md'(sandbox, { text }) {
    const deploy = (pool: number): string =>
      `echo 'db.pool: ${pool}' > planned/application.yml; zooscope import planned zk9 /planned --policy overwrite`;
    await sandbox.run(`mkdir planned; ${deploy(10)}; ${deploy(20)} --save-plan a.plan; cat a.plan`, {
      says: new RegExp(text.replace('/shop', '/planned').replace(/0x1a, version 3/, '\\w+, version 0')),
    });
  },
  properties: (sandbox, { text }) => runZooCfg(sandbox, text),
  'jaas docs/reference/server-tls.md': (sandbox) =>
    runZooCfg(sandbox, MANUAL_CODE_BLOCKS.find(({ text }) => text.includes('quorum.auth.serverRequireSasl'))!.text),
  connect: createFileRunner('hosts', 'zooscope sh "$(cat hosts)" ls /', /\[config\]/),
  // The example filter matches only znodes that are a month old, and the test has no such znode. So the second command
  // removes `not` from the filter, and that version must find a znode.
  filter: createFileRunner(
    'filter',
    'zooscope find zk1 / "$(cat filter)" --quiet; zooscope find zk1 / "$(sed "s/ not / /" filter)" --quiet',
    /^\/config\/db\.properties\n$/,
  ),
  // backup/run.test.ts runs this script on a real archive.
  'bash docs/reference/backup-archive.md': createFileRunner('a.sh', 'bash -n a.sh && echo valid', /^valid/),
  lab: createFileRunner('a.lab', 'zooscope lab run a.lab', /steps passed/),
  'zk docs/migrating.md': createFileRunner('a.zk', 'zooscope sh zk1 -f a.zk', /^hello\n.*dataVersion = 2/ms),
  'js docs/reference/client.md': createFileRunner(
    'a.mjs',
    'zooscope sh zk1 create /own; ZK=zk1/own node a.mjs',
    /is held\nworking on to: anna\nruns so far: 1/,
  ),
  'json docs/lenses.md': createFileRunner(
    'home/lenses/canal.json',
    listCodeSpans('docs/lenses.md').find((span) => span.includes('--lens canal'))!,
    /No server is running destination/,
  ),
  'json docs/reference/lens-files.md': createFileRunner(
    'home/lenses/shop.json',
    'zooscope lens zk1:2181 --lens shop',
    /Service .*payment.* has no instance/,
  ),
  'json docs/reference/command-line.md': createFileRunner(
    'expected.json',
    '! zooscope find zk9 /missing --json > actual.json; cmp actual.json expected.json && echo same',
    /^same$/m,
  ),
  'json docs/saved-connections.md': createFileRunner(
    'a.json',
    'zooscope connections import a.json; zooscope connections export -o b.json; cat b.json',
    /"namespace": "orders"/,
  ),
  'dotenv docs/server.md': createFileRunner(
    'prod.env',
    'ZOOSCOPE_PASSPHRASE="a long passphrase" zooscope connections import prod.env; zooscope connections export -o b.json; cat b.json',
    /"name": "prod"[^]*"reader"/,
  ),
  // Pass the text as base64. Otherwise the sandbox would replace the host names in it, which would break its checksum.
  jsonl: (sandbox, { text }) =>
    sandbox.run(`base64 -d <<< ${btoa(text)} | zooscope import - zk9 /example`, {
      check: 'zooscope sh zk9 ls /example',
      says: /\[config, queue\]/,
    }),
  async rules(sandbox, { text }) {
    sandbox.write('a.rules', text);
    await sandbox.run('zooscope monitor zk1 --rules a.rules --test');
    expect(sandbox.fixtures.posted).toContain('/hooks/abc');
  },
  // The example addresses belong to other machines, so the test does not connect to them. The test only parses the
  // addresses, as the connection dialog does.
  addresses(_sandbox, { text }) {
    expect(
      toAccessForm(accessFormToSettings({ ...toAccessForm(createPlainTcpAccessSettings()), addresses: text }))
        .addresses,
    ).toBe(text.trim());
  },
};

describeWithPrerequisites(
  ['shell', 'git', 'openssl', 'protoc', 'sshd', 'kubectl', 'java', 'zookeeper'],
  'the examples of the manual',
  () => {
    let fixtures: UserManualTestFixtures;
    beforeAll(async () => {
      fixtures = await startUserManualTestFixtures();
    });
    afterAll(() => fixtures?.stop());

    // Skip the command synopses, which cannot be run. A separate test checks their options. The settings of
    // Apache's server are used by troubleshooting-guides.test.ts, and those of nginx by reverse-proxy.test.ts.
    const blocks = MANUAL_CODE_BLOCKS.filter(({ language }) => !['synopsis', 'setting', 'nginx'].includes(language));
    test.each(blocks.map((block) => [block.page, block.text.split('\n')[0]!.slice(0, 50), block] as const))(
      '%s: %s',
      async (page, _start, block) => {
        const runner =
          RUNNERS[`${block.language} ${page}`] ??
          RUNNERS[block.language] ??
          expect.unreachable(`nothing runs a block in the language "${block.language}"`);
        await runner(createUserManualTestSandbox(fixtures), block);
      },
    );

    test('every filter in the table of examples is accepted', async () => {
      const filters = listCodeSpansInColumn('docs/reference/filter.md', 'example');
      expect(filters.length).toBeGreaterThan(30);
      const sandbox = createUserManualTestSandbox(fixtures);
      sandbox.write('filter', filters.map((filter) => `(${filter})`).join(' or '));
      await sandbox.run('zooscope find zk1 / "$(cat filter)"', { says: /db\.properties/ });
    });

    test('every path rule in the table of examples is accepted', async () => {
      const sandbox = createUserManualTestSandbox(fixtures);
      sandbox.write('a.rules', listCodeSpansInColumn('docs/reference/alert-rules.md', 'example').join('\n'));
      await sandbox.run('zooscope check zk1 --rules a.rules', { exitCode: 3, says: /\/services\/payment/ });
    });

    test('the console stores the values that its table of examples shows', async () => {
      const sandbox = createUserManualTestSandbox(fixtures);
      const lines = listCodeSpansInColumn('docs/console.md', 'command');
      sandbox.write('file', 'of a file');
      sandbox.write('a.zk', ['quoting shell', 'create /a', ...lines.flatMap((line) => [line, 'get /a'])].join('\n'));
      await sandbox.run('echo piped | zooscope sh zk9 -f a.zk', {
        says: /\{"port": 8080\}\nof a file\npiped\n.*@home/s,
      });
    });
  },
);

const MAX_SHOWN_LINES = 16;

/** Returns the start of an output as the reference shows it, with the manual's address and a short home folder. */
function toShownOutput(printed: string, { folder, fixtures }: UserManualTestSandbox): string {
  const lines = printed
    .replaceAll(folder, EXAMPLE_HOME)
    .replaceAll(fixtures.server.dataDir, '/home/ann/data')
    .replaceAll(fixtures.server.connectString, 'zk1:2181\0')
    .replaceAll(fixtures.substitute('zk9'), 'zk9:2181\0')
    // Both addresses were seven characters longer, so a table's next column must be moved back.
    .replaceAll('\0  ', ' '.repeat(9))
    .replaceAll('\0', '')
    .replace(/(?<=token=)[\w-]+/g, 'TOKEN')
    .trimEnd()
    .split('\n');
  return `${(lines.length > MAX_SHOWN_LINES ? [...lines.slice(0, MAX_SHOWN_LINES), OMITTED_LINES] : lines).join('\n')}\n`;
}

describeWithPrerequisites(['shell', 'openssl', 'sshd', 'kubectl'], 'the examples of the command reference', () => {
  // These servers are separate, because the other examples change the tree.
  let fixtures: UserManualTestFixtures;
  beforeAll(async () => {
    fixtures = await startUserManualTestFixtures();
  });
  afterAll(() => fixtures?.stop());

  test.each(Object.entries(COMMAND_EXAMPLES))('%s prints what its page shows', async (name, example) => {
    const sandbox = createUserManualTestSandbox(fixtures);
    const shown = toShownOutput(await sandbox.run(example.line, example), sandbox);
    if (process.env['ZOOSCOPE_RECORD_OUTPUT'] === '1') writeFileSync(getOutputFile(name), shown);
    const normalize = (text: string): string[] => text.split('\n', example.varies ? 1 : undefined).map(normalizeLine);
    expect(normalize(shown)).toEqual(normalize(readFileSync(getOutputFile(name), 'utf8')));
  });
});
