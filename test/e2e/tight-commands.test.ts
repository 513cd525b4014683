/** No command that only reads may harm an ensemble that is short of memory. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { afterAll, expect, test } from 'vitest';
import { ALL_CONSOLE_COMMANDS } from '#features/console/service/commands/registry.ts';
import { fourLetterCommands } from '#features/console/service/commands/servers.ts';
import { createProgram } from '#hosts/cli/program.ts';
import { connect } from '#hosts/library/client.ts';
import { CLI_SYNTAXES } from '../support/command-line.ts';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { RIG_USERS, type ProductionRig } from '../support/production-rig.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { UNLISTABLE_LOCKS } from '../support/tight-rig.ts';
import { EMPTY_TIGHT_TREE, TIGHT_PATHS } from '../support/tight-rig-tree.ts';
import { spawnCli } from './cli-process.ts';
import * as rows from './tight/commands.ts';
import { HarmMonitor, TEST_TREE } from './tight/harm-monitor.ts';

const PREREQUISITES = ['java', 'jcmd', 'zookeeper'] as const;
const REFUSED_LINES = [...rows.REFUSED_CONSOLE_LINES, ...Object.keys(fourLetterCommands)];
const home = createTemporaryDirectory();
const configFile = join(home, 'application.yml');
writeFileSync(
  configFile,
  'blobs: {added: 1}\nleaked.locks.added: 1\nnames: {added: 1}\nsolr: {collections: {added: 1}}\n',
);
let runs = 0;
afterAll(() => removeTemporaryDirectory(home));

async function run(rig: ProductionRig, command: string, ...rest: string[]) {
  const placeholders: Record<string, string> = {
    RIG: rig.address,
    CHROOT: `${rig.address}/blobs`,
    MEMBER: `server.4=127.0.0.14:2888:3888;${rig.ensemble.server(1).clientPort}`,
    ADMIN: String(rig.adminPort),
    EXPORT: join(home, 'blobs.jsonl'),
    CONFIG: configFile,
    NEW: join(home, `output-${++runs}`),
  };
  const args = [...command.split(' ').map((word) => placeholders[word] ?? word), ...rest];
  const cli = spawnCli(home, args, { ZOOSCOPE_AUTH: `digest:${RIG_USERS.operator}` });
  const code = await cli.ended;
  const output = cli.out() + cli.err();
  const description = `${args.join(' ')}\n${output.slice(-600)}\n`;
  // Findings and differences give 1. A plan that would lose the quorum is refused with 3, and a backup
  // without password hashes is incomplete.
  expect.soft(code, description).toBeOneOf(/^(cluster remove|backup run CHROOT)/.test(command) ? [3] : [0, 1]);
  return {
    code,
    description,
    expectOutput: (pattern: RegExp) => expect.soft(pattern.test(output), description).toBe(true),
  };
}

const runConcurrently = (rig: ProductionRig, commands: readonly rows.CommandRow[]): Promise<unknown> =>
  Promise.all(commands.map(async ([command, output]) => (await run(rig, command)).expectOutput(output)));

const listCommands = (command: Command, path: string): string[] =>
  command.commands.length === 0
    ? [path]
    : command.commands.flatMap((each) => listCommands(each, `${path} ${each.name()}`.trim()));

test('tight/commands.ts classifies every command of the command line and the console', () => {
  const listMissing = (names: string[], lines: string[]): string[] =>
    names.filter((name) => !lines.some((line) => `${line} `.startsWith(`${name} `)));
  const cliLines = [...rows.HEAVY_CLI_ROWS, ...rows.SURVEY_CLI_ROWS, ...rows.LIGHT_CLI_ROWS].map(([line]) => line);
  const cliNames = listCommands(createProgram(CLI_SYNTAXES, [], ''), '');
  expect(listMissing(cliNames, [...cliLines, ...rows.OTHER_CLI_COMMANDS])).toEqual([]);
  const consoleLines = [
    ...rows.HEAVY_CONSOLE_ROWS.map(([line]) => line),
    ...rows.LIGHT_CONSOLE_LINES,
    ...REFUSED_LINES,
  ];
  const reading = ALL_CONSOLE_COMMANDS.filter(({ command: { needs } }) => needs !== 'write' && needs !== 'nothing');
  expect(
    listMissing(
      reading.map(({ name }) => name),
      consoleLines,
    ),
  ).toEqual([]);
});

describeWithPrerequisites(PREREQUISITES, 'on the tight rig', () => {
  const monitor = new HarmMonitor(TEST_TREE);

  test.each([...rows.HEAVY_CLI_ROWS, ...rows.SURVEY_CLI_ROWS])('%s does no harm', async (command, output) => {
    await monitor.check(command, async () => (await run(monitor.rig, command)).expectOutput(output));
  });

  test.each(rows.HEAVY_CONSOLE_ROWS)('%s in the console does no harm', async (line, output) => {
    await monitor.check(line, async () => (await run(monitor.rig, 'sh RIG --dry-run -c', line)).expectOutput(output));
  });

  test('the commands that read one znode or query the servers do no harm', async () => {
    const { rig } = monitor;
    await monitor.check('the command line', () => runConcurrently(rig, rows.LIGHT_CLI_ROWS));
    await monitor.check('the console', async () => {
      const { code, description } = await run(rig, 'sh RIG -c', rows.LIGHT_CONSOLE_LINES.join('\n'));
      expect.soft(code, description).toBe(0);
      (await run(rig, 'sh RIG --keep-going -c', REFUSED_LINES.join('\n'))).expectOutput(/Mode: /);
    });
  });

  test.each(['export RIG /blobs -o NEW', 'find RIG /blobs value absent'])(
    '%s does no harm if its first `srvr` gets no reply',
    async (command) => {
      const [host, port] = monitor.rig.address.split(':');
      await using proxy = await startFaultProxy({ host: host!, port: Number(port) });
      proxy.blackholeRepliesAfter('srvr');
      await monitor.check(command, async (traffic) => {
        const ended = run(monitor.rig, command.replace('RIG', proxy.connectString));
        // The connections are `ruok`, the session, the first `srvr` and the second.
        await Promise.race([ended, proxy.whenAccepted(4, 60_000)]);
        await proxy.heal();
        await ended;
        expect(traffic.bytesToClient).toBeGreaterThan(20e6);
      });
    },
  );

  test('all the commands together have harmed no server', () => monitor.checkAllServers());

  test('an export whose server is killed waits for it, and leaves the other two alive', async () => {
    const { rig } = monitor;
    using traffic = rig.traffic.record();
    rig.link.configure({ bitsPerSecond: 40e6 });
    await using second = await startFaultProxy({ host: '127.0.0.12', port: rig.ensemble.server(2).clientPort });
    await second.refuse();
    const exported = run(rig, `export ${rig.address},${second.connectString} /blobs -o NEW`);
    await expect.poll(() => traffic.bytesToClient, { timeout: 60_000 }).toBeGreaterThan(3e6);
    await Promise.all([rig.ensemble.server(1).kill(), second.heal()]);
    await rig.ensemble.server(1).start();
    (await exported).expectOutput(/265 written[^]*wait until the ensemble can spare/);
    expect(rig.ensemble.servers.map(({ running }) => running)).toEqual([true, true, true]);
  });
});

describeWithPrerequisites(PREREQUISITES, 'with one unseen parent that has nearly all the names', () => {
  const monitor = new HarmMonitor({ ...EMPTY_TIGHT_TREE, leakedLocks: 50_000, hiddenLongNames: [1_450, 3_000] });

  test.each([
    { count: 1_450, maxLists: 6 },
    { count: 3_000, maxLists: 1 },
  ])('a search by name does no harm with $count long names', async ({ count, maxLists }) => {
    const command = `find RIG /hidden/${count} --name absent`;
    const output = new RegExp(`no matches in ${(count + 701).toLocaleString('en')} znodes`);
    const { exchanges } = await monitor.check(command, async () =>
      (await run(monitor.rig, command)).expectOutput(output),
    );
    const lists = exchanges.filter(({ replyBytes }) => replyBytes > 1e6);
    expect(lists).toHaveLength(1);
    expect(lists[0]?.paths.length).toBeLessThanOrEqual(maxLists);
  });

  test('no server was harmed', () => monitor.checkAllServers());
});

describeWithPrerequisites(PREREQUISITES, 'with a list that the server cannot send', () => {
  const monitor = new HarmMonitor(UNLISTABLE_LOCKS);

  test.each([
    ...rows.SURVEY_CLI_ROWS,
    ['du RIG / --sample', /unknown +at least 150,0.*leaked[^]*size unknown\n/] as const,
  ])('%s does no harm', async (command, output) => {
    await monitor.check(command, async () => (await run(monitor.rig, command)).expectOutput(output));
  });

  test('only a request for the list kills the server', async () => {
    await monitor.checkAllServers();
    const server = monitor.rig.ensemble.server(2);
    const client = await connect(server.connectString);
    await expect(client.getChildren(TIGHT_PATHS.locks).finally(() => client.close())).rejects.toThrow('ConnectionLoss');
    await expect.poll(() => server.log()).toContain('OutOfMemoryError');
  });
});
