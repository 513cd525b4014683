/** Zooscope must leave no trace in the logs of a distant ensemble, and must not mistake its own effects for faults. */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Command } from 'commander';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { CLI_SYNTAXES } from '../support/command-line.ts';
import { createProgram } from '../../src/hosts/cli/program.ts';
import { englishMessages as text } from '../support/messages.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { RIG_USERS, startProductionRig, type ProductionRig } from '../support/production-rig.ts';
import { logInAsRigOperator } from '../support/production-rig-login.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotOnFailure, openAppPage } from './support/browser.ts';
import { navigateToNode, runPaletteCommand, selectNodeTab, waitUntilConnected } from './support/workbench.ts';

/** The arguments of each command that can read an ensemble without changing it, and a part of its output. */
const READING_COMMANDS: Readonly<Record<string, readonly [args: string, output: RegExp]>> = {
  acl: ['RIG /kafka', /TOPMOST PATHS/],
  check: ['RIG', /Errors: 0/],
  lens: ['RIG /kafka', /broker/],
  locks: ['RIG', /\/healthy/],
  sessions: ['RIG', /0x/],
  'cluster status': ['RIG', /3 of 3 voters/],
  'cluster can-stop': ['RIG --server 1', /yes|safe/i],
  'cluster restart': ['RIG --dry-run', /127\.0\.0\.13/],
  'cluster add': ['RIG --member MEMBER --dry-run', /server\.4/],
  'cluster remove': ['RIG --server 1 --dry-run', /server/i],
  'cluster replace': ['RIG --server 1 --member MEMBER --dry-run', /server\.4/],
  'cluster promote': ['RIG --server 1 --dry-run', /verified on 3 servers/],
  monitor: ['RIG --count 2 --interval 1s', /127\.0\.0\.11/],
  top: ['RIG --duration 1s --admin-port ADMIN', /127\.0\.0\.10/],
  who: ['RIG /kafka/controller', /0x/],
  sh: ['RIG -c getAcl\t/apps/billing', /app:x/],
  ls: ['RIG /wide', /key-4999/],
  get: ['RIG /apps/shop/config.json', /8080/],
  stat: ['RIG /wide', /numChildren = 5000/],
  tree: ['RIG /apps/billing', /daily/],
  tail: ['RIG /apps/shop -n 1', /\/apps\/shop\//],
  find: ['RIG /apps/billing name\t=\turl', /\/apps\/billing\/db\/url/],
  du: ['RIG /data/region-00', /shard-00/],
  export: ['RIG /apps/billing -o FILE', /6 written/],
  diff: ['RIG /apps/billing RIG /apps/payments', /config\.yaml/],
  copy: ['RIG /apps/shop/db RIG /apps/copy --dry-run --no-acl', /create/i],
  move: ['RIG /apps/shop/db RIG /apps/moved --dry-run --no-acl', /create/i],
  import: ['PROPERTIES RIG /apps/imported --dry-run --no-acl', /create/i],
  delete: ['RIG /apps/shop/db --recursive --dry-run', /3 znodes/],
};
/** These commands write, read only files, or start something. */
const OTHER_COMMANDS =
  /^(open|serve|server|create|set|undo|connections .*|formats .*|completion|version|rules|diagnose|log|inspect|backup .*|ensemble|demo|lab)$/;
const CONCURRENT_COMMANDS = 8;

/**
 * The command that shows each view of a live connection, a text that appears when the view has its data, and the znode
 * to open first.
 */
const VIEWS: Readonly<Record<string, readonly [command: string, loaded: string | RegExp, path?: string]>> = {
  overview: [text.view.overview.show, '3 brokers'],
  cluster: [text.view.cluster.show, '127.0.0.13'],
  health: [text.health.view.health.show, text.health.checkup.title],
  traffic: [text.traffic.command.openTraffic, text.traffic.counters.otherSources],
  sessions: [text.sessions.view.sessions.show, text.sessions.setting.title],
  locks: [text.coordination.view.locks.show, /^\/healthy/],
  services: [text.coordination.view.services.show, /^orders/],
  configuration: [text.configuration.command.asConfiguration, /values below /, '/apps/billing'],
  space: [text.search.command.spaceBelow, /^[\d,]+ znodes under/, '/'],
  search: [text.search.view.search.show, text.search.examplesTitle],
  products: [text.lenses.view.products.show, text.lenses.own],
  watches: [text.view.watches.show, text.watches.none],
};
/** These views send no requests of their own, or only to a data directory or a local ensemble. */
const OTHER_VIEWS =
  /^(requests|feed|activity|compare|changes|lab|rollingRestart|backups|practice|logAnalysis|console)$/;

const listCommands = (command: Command, path: string): string[] =>
  command.commands.length === 0
    ? [path]
    : command.commands.flatMap((each) => listCommands(each, `${path} ${each.name()}`.trim()));

test('the tables have a row for each command and each view', () => {
  const commands = listCommands(createProgram(CLI_SYNTAXES, [], ''), '').filter((name) => !OTHER_COMMANDS.test(name));
  expect(Object.keys(READING_COMMANDS).sort()).toEqual(commands.sort());
  const sources = join(import.meta.dirname, '../../src');
  const views = readdirSync(sources, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('register.ts'))
    .flatMap((file) => readFileSync(join(sources, file), 'utf8').match(/(?<=^registerView\(')\w+/gm) ?? [])
    .filter((name) => !OTHER_VIEWS.test(name));
  expect(Object.keys(VIEWS).sort()).toEqual(views.sort());
});

describeWithPrerequisites(['java', 'zookeeper', 'chromium'], 'on the production rig', () => {
  let rig: ProductionRig;
  let home: string;
  let page: Page | undefined;

  beforeAll(async () => {
    home = createTemporaryDirectory();
    writeFileSync(join(home, 'zkui.txt'), '/a=key=value\n');
    // Some commands scan the whole tree, and a larger one would only make them repeat the same requests.
    rig = await startProductionRig({ roundTripMs: 300, dataZnodes: 500 });
  });
  afterAll(async () => {
    await rig?.stop();
    removeTemporaryDirectory(home);
  });
  captureScreenshotOnFailure(() => page);

  async function run(...args: string[]): Promise<string> {
    const command = spawnCli(home, args, { ZOOSCOPE_AUTH: `digest:${RIG_USERS.operator}` });
    await command.ended;
    return command.out() + command.err();
  }

  /** Returns a function that lists the lines that the servers have logged since this call. */
  function followLogs(): () => string[] {
    const offsets = rig.ensemble.servers.map((server) => server.log().length);
    return () => rig.ensemble.servers.flatMap((server, index) => server.log().slice(offsets[index]).split('\n'));
  }

  /** A busy disk can make an fsync slow, whatever Zooscope does. */
  const listWarnings = (lines: readonly string[]): string[] =>
    lines.filter((line) => /\] (WARN|ERROR) |^\S*Exception/.test(line) && !line.includes('fsync-ing'));

  async function diagnose(): Promise<{ cause: string; servers: string[] }[]> {
    const files = rig.ensemble.servers.map((server) => join(home, `zk${server.id}.log`));
    rig.ensemble.servers.forEach((server, index) => writeFileSync(files[index]!, server.log()));
    const report = JSON.parse(await run('diagnose', '--json', ...files));
    expect(report.lanes.map(({ name }: { name: string }) => name)).toEqual(['zk1', 'zk2', 'zk3']);
    return report.incidents;
  }

  test('no reading command causes a warning in the logs of healthy servers at 300 ms', async () => {
    const readLogs = followLogs();
    const placeholders: Record<string, string> = {
      RIG: rig.address,
      MEMBER: `server.4=127.0.0.14:2888:3888;${rig.ensemble.server(1).clientPort}`,
      ADMIN: String(rig.adminPort),
      FILE: join(home, 'billing.jsonl'),
      PROPERTIES: join(home, 'zkui.txt'),
    };
    const pending = Object.entries(READING_COMMANDS);
    const runPending = async (): Promise<void> => {
      for (let row = pending.shift(); row !== undefined; row = pending.shift()) {
        const [name, [args, output]] = row;
        const argv = `${name} ${args}`.split(' ').map((word) => placeholders[word] ?? word.replaceAll('\t', ' '));
        expect.soft(await run(...argv), name).toMatch(output);
      }
    };
    await Promise.all(Array.from({ length: CONCURRENT_COMMANDS }, runPending));
    await delay(1_000);
    expect(listWarnings(readLogs())).toEqual([]);
  }, 300_000);

  // The bounds have room for chains of requests that drift apart. test/sim has exact counts.
  test.each([
    ['cluster status RIG', /3 of 3 voters/, 18],
    ['monitor RIG --count 1', /3 of 3 online/, 15],
    ['diff RIG /apps/billing RIG /apps/payments', /config\.yaml/, 14],
    // One is for the stat of an unreadable znode on the last of the four levels.
    ['find RIG /apps --name password', /shop\/db\/password/, 9],
    ['find RIG /apps/shop --name password', /shop\/db\/password/, 8],
    ['export RIG /apps/shop/db --consistent -o FILE', /3 written/, 14],
  ])('%s waits for few round trips', async (command, output, max) => {
    const placeholders: Record<string, string> = { RIG: rig.address, FILE: join(home, 'db.jsonl') };
    const argv = command.split(' ').map((word) => placeholders[word] ?? word);
    const count = await rig.link.countRoundTrips(async () => expect(await run(...argv)).toMatch(output));
    expect(count).toBeLessThanOrEqual(max);
  });

  test('no view causes a warning in the logs of healthy servers at 300 ms', async () => {
    const readLogs = followLogs();
    const app = await startWebApp(rig.address);
    await logInAsRigOperator(app.url);
    const opened = await openAppPage(app.url);
    page = opened.page;
    try {
      await waitUntilConnected(page);
      for (const [command, loaded, path] of Object.values(VIEWS)) {
        if (path !== undefined) await navigateToNode(page, path);
        await runPaletteCommand(page, command);
        await page.getByText(loaded).filter({ visible: true }).first().waitFor({ timeout: 90_000 });
      }
      await navigateToNode(page, '/apps/billing');
      for (const tab of ['Data', 'Children', 'ACL', 'Watchers', 'History']) {
        await selectNodeTab(page, tab);
        await delay(1_000);
      }
      expect(opened.complaints).toEqual([]);
    } finally {
      await opened.close();
      await app.stop();
    }
    await delay(1_000);
    expect(listWarnings(readLogs())).toEqual([]);
  }, 300_000);

  test('a stalled leader gets no TLS hello from a user who connects meanwhile', async () => {
    rig.link.configure({ roundTripMs: 100 });
    const readLogs = followLogs();
    const leader = await rig.ensemble.leader();
    await leader.pause();
    const outputs = Promise.all([run('ls', rig.getAddress(leader.id), '/'), run('cluster', 'status', rig.address)]);
    await delay(6_000);
    leader.resume();
    expect((await outputs).join()).not.toContain('TLS');
    expect(readLogs().filter((line) => line.includes('Len error'))).toEqual([]);
    expect((await diagnose()).map(({ cause }) => cause)).not.toContain('tls-mismatch');
  });

  test("diagnose names the host that starts with another server's myid", async () => {
    const readLogs = followLogs();
    const server = rig.ensemble.server(3);
    await server.stop();
    writeFileSync(join(server.dataDir, 'myid'), '2\n');
    await server.start({ waitServing: false });
    await expect.poll(() => server.running, { timeout: 60_000 }).toBe(false);
    expect(await diagnose()).toContainEqual(expect.objectContaining({ cause: 'wrong-myid', servers: ['zk3'] }));
    // If server 3 was the leader, its peers closed connections without a reply during the election.
    expect(readLogs().filter((line) => line.includes('Len error'))).toEqual([]);
  });
});
