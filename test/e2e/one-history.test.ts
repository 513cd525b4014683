/** Tests the history that the window, `zooscope sh` and the commands share, in the browser and on Apache's servers. */

import { appendFileSync, globSync, mkdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { matchOwnWrites } from '#app/compare/view/changes/change-facts.ts';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import { Perms } from '#core/model/acl.ts';
import { createFolder } from '../sim/review/command-line.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { readTimeline } from '../support/timeline/read-timeline.ts';
import { spawnCli } from './cli-process.ts';
import { getActivityRows, getJobTab, openActivity } from './support/activity.ts';
import type { WebAppProcess } from './support/app.ts';
import { captureScreenshot, captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  getTreeRow,
  getZnodeDetailPane,
  navigateToNode,
  selectNodeTab,
  waitUntilConnected,
} from './support/workbench.ts';

async function run({ home }: WebAppProcess, ...args: string[]) {
  const cli = spawnCli(home, args);
  return { code: await cli.ended, out: cli.out(), err: cli.err() };
}

async function listChanges(app: WebAppProcess): Promise<{ id: string; kind: string; state: string; origin: string }[]> {
  const { out } = await run(app, 'undo', '--json');
  return out.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line)]));
}

async function confirmUndo(page: Page, row: string, verb = 'Undo'): Promise<void> {
  await getActivityRows(page, row)
    .getByRole('button', { name: `${verb}…` })
    .first()
    .click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: new RegExp(`^${verb} \\d`) })
    .click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'one history', () => {
  const suite = setUpBrowserSuite();
  let second: ServerGroupHandle;
  beforeAll(async () => {
    second = await startApacheStandalone();
  });
  afterAll(() => second?.stopAll());

  const readValue = async (path: string): Promise<string> => (await suite.other.get(path)).data.toString('utf8');

  async function open() {
    const { page, app } = await suite.open();
    await waitUntilConnected(page);
    const api = await app.api();
    const [connection] = await api.call('connections.list', {});
    const [profile] = await api.call('profiles.list', {});
    const { connectionId } = connection!;
    const saveProfile = (fields: object) =>
      api.call('profiles.save', { ...PROFILE_DEFAULTS, id: null, auth: [], name: '', connectString: '', ...fields });
    const save = (path: string, value: string) =>
      api.call('node.write', { connectionId, path, data: Buffer.from(value), version: 0 });
    return { page, app, api, connectionId, profile: profile!, address: profile!.connectString, save, saveProfile };
  }

  test('a long path does not cut the action in Activity', async () => {
    const { page, app, address } = await open();
    const path = `/${'a-very-long-name-'.repeat(12)}`;
    await suite.other.create(path, 'old');
    await run(app, 'set', address, path, 'new');
    await page.setViewportSize({ width: 1000, height: 720 });
    await openActivity(page);

    const action = getActivityRows(page, 'Set data').getByText('Set data', { exact: true });
    await expect.poll(() => action.evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
    await captureScreenshotVariants(app, page, 'one-history.long-path');
  });

  test('Activity lists the changes of commands as they happen, and undoes them or shows the command', async () => {
    const { page, app, address, save } = await open();
    for (const path of ['/window', '/set', '/sh', '/job']) await suite.other.create(path, 'old');
    const activity = await openActivity(page);
    await activity.getByText('No jobs or changes yet').waitFor();
    await captureScreenshot(page, 'one-history.empty');

    await save('/window', 'new');
    await run(app, 'set', address, '/set', 'new');
    await run(app, 'sh', address, '-c', 'set /sh new');
    await run(app, 'delete', address, '/job', '--recursive', '--yes');
    await run(app, 'create', second.connectString, '/elsewhere', 'x');
    await getActivityRows(page, 'Set data /sh').getByText('zooscope sh').waitFor();
    await getActivityRows(page, 'Delete /job').getByText('Command', { exact: true }).click();
    const changes = await listChanges(app);
    expect(changes.map(({ origin }) => origin)).toEqual(['command', 'command', 'sh', 'command', 'window']);
    await page.locator('.activity-detail').getByText('/job', { exact: true }).last().waitFor();
    expect(await getActivityRows(page, 'Create /elsewhere').count()).toBe(0);
    await captureScreenshotVariants(app, page, 'one-history');

    const filter = activity.getByLabel('Filter by path, action or origin');
    await filter.fill('zooscope sh');
    await getActivityRows(page, 'Set data /set').waitFor({ state: 'detached' });
    expect(await getActivityRows(page, 'Set data /sh').count()).toBe(1);
    await filter.fill('');

    await getTreeRow(page, '/window').click();
    await page.keyboard.press('ControlOrMeta+z');
    await page.getByRole('dialog', { name: 'Undo: Set data /window' }).getByRole('button', { name: 'Cancel' }).click();

    await openActivity(page);
    await confirmUndo(page, 'Set data /set');
    await expect.poll(() => readValue('/set')).toBe('old');
    expect((await listChanges(app)).map(({ state }) => state)).toEqual([
      'done',
      'done',
      'done',
      'done',
      'undone',
      'done',
    ]);

    await confirmUndo(page, 'Delete /job');
    await expect.poll(() => readValue('/job')).toBe('old');
    await expect
      .poll(async () => (await listChanges(app)).find(({ id }) => id === changes[1]?.id)?.state)
      .toBe('undone');

    await activity.getByRole('checkbox', { name: 'All connections' }).click();
    await getActivityRows(page, 'Create /elsewhere').getByRole('button', { name: 'Undo…' }).click();
    await page.getByText(`Run “zooscope undo ${changes[0]?.id}” in a terminal.`).waitFor();
    await page.setViewportSize({ width: 760, height: 700 });
    await captureScreenshotVariants(app, page, 'one-history.narrow');
  });

  test('Activity says that a command has failed, retries an undo, and counts what it would clear', async () => {
    const { page, app, address } = await open();
    const grant = (perms: number) => suite.other.setAcl('/ro/locked', [{ perms, scheme: 'world', id: 'anyone' }]);
    for (const path of ['/ro', '/ro/free', '/ro/locked', '/ro/locked/tok']) await suite.other.create(path, 'old');
    await grant(Perms.ALL & ~Perms.DELETE);
    expect(await run(app, 'delete', address, '/ro', '--recursive', '--yes')).toMatchObject({ code: 1 });
    await run(app, 'set', address, '/ro/locked', 'new');

    const activity = await openActivity(page);
    await activity.getByText('Failed', { exact: true }).click();
    await getActivityRows(page, 'Delete /ro')
      .getByText(/^Incomplete: 1 deleted/)
      .click();
    await page.locator('.activity-detail').getByText('free', { exact: true }).waitFor();
    expect(await page.locator('.activity-detail .znode').count()).toBe(1);
    await page.locator('.activity-detail').getByRole('listitem').filter({ hasText: '/ro/locked/tok' }).waitFor();
    await captureScreenshotVariants(app, page, 'one-history.incomplete');

    await activity.getByRole('button', { name: 'Clear history…' }).click();
    const question = page.getByRole('alertdialog').or(page.getByRole('dialog'));
    await question.getByText(/deletes 2 entries .* includes 1 row that the filters hide/).waitFor();
    await captureScreenshotVariants(app, page, 'one-history.clear');
    await question.getByRole('button', { name: 'Cancel' }).click();

    await grant(Perms.ALL & ~Perms.WRITE);
    await activity.getByText('All', { exact: true }).click();
    await confirmUndo(page, 'Set data /ro/locked');
    await getJobTab(page, 'Undo').getByRole('button', { name: 'Resume undo…' }).waitFor();
    await openActivity(page);
    await getActivityRows(page, 'Undo').getByRole('button', { name: 'Retry…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Add credentials…' }).waitFor();
    await captureScreenshotVariants(app, page, 'one-history.retry');
    await grant(Perms.ALL);
    await page.getByRole('dialog').getByRole('button', { name: 'Undo 1 change' }).click();
    await expect.poll(() => readValue('/ro/locked')).toBe('old');
    await page.close();
  });

  test('Activity lists a running and a killed command, and offers no undo for one that changed nothing', async () => {
    const { page, app, address } = await open();
    await suite.other.run("for i in range(40): zk.create('/slow/n%d' % i, makepath=True)");
    for (const path of ['/kept', '/kept/a', '/half', '/half/a', '/half/b', '/half/b/c'])
      await suite.other.create(path, '');
    for (const path of ['/kept', '/half/b'])
      await suite.other.setAcl(path, [{ perms: Perms.ALL & ~Perms.DELETE, scheme: 'world', id: 'anyone' }]);
    await openActivity(page);
    const detail = page.locator('.activity-detail');

    const slow = spawnCli(app.home, ['delete', address, '/slow', '--recursive', '--yes', '--rate', '8']);
    const readArchiveSizes = () => globSync(join(app.home, 'trash/*.part')).map((file) => statSync(file).size);
    await expect.poll(() => readArchiveSizes()[0], { timeout: 60_000 }).toBeGreaterThan(0);
    slow.child.kill('SIGSTOP');
    const row = getActivityRows(page, 'Delete /slow');
    await row.getByText('Running', { exact: true }).waitFor();
    slow.child.kill('SIGKILL');
    await row.getByRole('button', { name: 'Undo…' }).waitFor();
    expect(await listChanges(app)).toMatchObject([{ kind: 'delete', state: 'unfinished' }]);

    expect(await run(app, 'delete', address, '/kept', '--recursive', '--yes')).toMatchObject({ code: 1 });
    await getActivityRows(page, 'Delete /kept')
      .getByText(/^Incomplete/)
      .click();
    await detail.getByRole('listitem').filter({ hasText: '/kept/a' }).waitFor();
    const undo = getActivityRows(page, 'Delete /kept').or(detail).getByRole('button', { name: 'Undo…' });
    expect(await undo.count()).toBe(0);
    await captureScreenshotVariants(app, page, 'one-history.nothing-written');

    expect(await run(app, 'sh', address, '--yes', '-c', 'deleteall /half')).toMatchObject({ code: 1 });
    await getActivityRows(page, 'Delete /half')
      .getByText(/^Incomplete/)
      .click();
    await detail.getByRole('listitem').filter({ hasText: '/half/b/c' }).waitFor();
    await page.close();
  });

  test('each znode that a command, the console or a job has written is labelled as the user’s', async () => {
    const { page, app, api, connectionId, address } = await open();
    for (const root of ['/src', '/src2', '/src3', '/same'])
      for (const path of [root, `${root}/a`, `${root}/b`]) await suite.other.create(path, 'value');
    await suite.other.set('/same/a', 'changed');
    const runJob = async (kind: 'write' | 'move', source: string, path: string) => {
      const from = { kind: 'live', connectionId, path: source } as const;
      const work = {
        kind,
        from,
        connectionId,
        path,
        policy: 'overwrite',
        ephemerals: false,
        acl: true,
        removeExtra: false,
        only: null,
      };
      const params = { connectionId, work, previewId: null, nodesPerSecondMax: null };
      const { jobId } = await api.call('jobs.write', params as CommandParams<'jobs.write'>);
      await expect
        .poll(async () => (await api.call('jobs.list', {})).find((job) => job.jobId === jobId)?.state)
        .toBe('done');
    };

    await run(app, 'import', createFolder(app.home, { a: 'value' }), address, '/new/import', '--parents');
    await run(app, 'copy', address, '/src', address, '/by-copy');
    await run(app, 'move', address, '/src2', address, '/by-move');
    await run(app, 'sh', address, '--yes', '-c', 'cp -r /src /by-sh');
    await runJob('write', '/src', '/by-job');
    await runJob('move', '/src3', '/by-job-move');
    await runJob('write', '/src', '/same');
    await suite.other.delete('/by-move/b');
    await suite.other.create('/by-move/b', 'value');

    async function readLabels(path: string) {
      const stat = (await api.call('node.stat', { connectionId, path }))!.stat;
      await navigateToNode(page, path);
      const newest = (await readTimeline(api, { connectionId, path })).rows[0];
      const { own } = await api.call('history.listAuthors', { connectionId, path, sinceMs: 0 });
      const before = path === '/same/a' ? { ...stat, version: stat.version - 1 } : null;
      const writes = own.filter((write) => write.path === '');
      return [
        path,
        newest !== undefined && 'isOwn' in newest && newest.isOwn,
        matchOwnWrites(before, stat, writes).share,
      ];
    }
    for (const path of [
      '/new',
      '/new/import/a',
      '/by-copy/a',
      '/by-move/a',
      '/by-sh/a',
      '/by-job/a',
      '/by-job-move/a',
      '/same/a',
    ])
      await expect.poll(() => readLabels(path)).toEqual([path, true, 'own']);
    expect(await readLabels('/by-move/b')).toEqual(['/by-move/b', false, null]);

    const listPaths = async (path: string) =>
      (await api.call('history.list', { profileId: null, path, below: true, from: 0, count: 10 })).operations
        .filter(({ job }) => job !== 'move')
        .map((operation) => operation.path);
    expect([await listPaths('/same/a'), await listPaths('/same/b')]).toEqual([['/same'], []]);
    await navigateToNode(page, '/by-move/a');
    await selectNodeTab(page, 'History');
    await captureScreenshotVariants(app, page, 'one-history.created');
    await page.close();
  });

  test('the History of a znode has the value that a command replaced, and undoes its deletion', async () => {
    const { page, app, address } = await open();
    await suite.other.create('/story', 'first');
    await run(app, 'set', address, '/story', 'second');
    await navigateToNode(page, '/story');
    await selectNodeTab(page, 'History');
    const pane = getZnodeDetailPane(page, '/story');
    await pane.getByRole('button', { name: 'Undo…' }).waitFor();
    await pane.getByText('first').first().waitFor();

    await run(app, 'delete', address, '/story');
    await pane.getByRole('region', { name: 'Deleted' }).getByRole('button', { name: /^Undo/ }).waitFor();
    await captureScreenshotVariants(app, page, 'one-history.timeline');
    await pane.getByRole('button', { name: /^Undo/ }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Undo 1 change' }).click();
    await expect.poll(() => readValue('/story')).toBe('second');
    await page.close();
  });

  test('the window undoes the move of a command in one step, and a command redoes it', async () => {
    const { page, app, address } = await open();
    for (const path of ['/from', '/from/a']) await suite.other.create(path, 'value');
    await run(app, 'move', address, '/from', address, '/to');

    await openActivity(page);
    await getActivityRows(page, 'Move').getByText('Command', { exact: true }).click();
    await page.locator('.activity-detail').getByRole('button', { name: 'Undo…' }).waitFor();
    await captureScreenshotVariants(app, page, 'one-history.command-move');
    await confirmUndo(page, 'Move');
    await expect.poll(() => listChanges(app)).toMatchObject([{ kind: 'undo', state: 'done' }, { state: 'undone' }]);
    expect(await readValue('/from/a')).toBe('value');

    expect(await run(app, 'undo', (await listChanges(app))[0]!.id)).toMatchObject({ code: 0 });
    expect(await readValue('/to/a')).toBe('value');
    expect(await listChanges(app)).toMatchObject([{ origin: 'command' }, { state: 'undone' }, { state: 'done' }]);
    await page.close();
  });

  test('a command undoes the window’s change unless its connection is read-only, and a bare undo never does', async () => {
    const { page, app, api, address, profile, save, saveProfile } = await open();
    await suite.other.create('/saved', 'old');
    await save('/saved', 'new');
    const id = (await listChanges(app))[0]!.id;
    expect((await run(app, 'sh', address, '-c', 'undo --list')).out).toMatch(new RegExp(`^${id} .* window `));
    expect((await run(app, 'sh', address, '-c', 'undo')).code).toBe(1);

    await saveProfile({ id: profile.id, name: 'orders', connectString: address, readOnly: true });
    expect((await run(app, 'undo', id)).err).toContain("'orders' is read-only");
    await api.call('profiles.remove', { id: profile.id });
    const copy = await saveProfile({ name: 'copy', connectString: address, readOnly: true });
    expect([(await run(app, 'undo', id)).code, await readValue('/saved')]).toEqual([1, 'new']);

    await api.call('profiles.remove', { id: copy.id });
    expect([(await run(app, 'undo', id)).code, await readValue('/saved')]).toEqual([0, 'old']);
    await page.close();
  });

  test('a move between ensembles is one entry, which the window and a command undo and redo in one step', async () => {
    const { page, app, api, connectionId, address, saveProfile } = await open();
    for (const path of ['/moved', '/moved/a']) await suite.other.create(path, 'value');
    const target = await saveProfile({ name: 'staging', connectString: second.connectString });
    const { connectionId: targetId } = await api.call('connections.open', { profileId: target.id });
    const from = { kind: 'live', connectionId, path: '/moved' } as const;
    const work = {
      kind: 'move',
      from,
      connectionId: targetId,
      path: '/copy',
      policy: 'stop',
      ephemerals: false,
      acl: true,
    } as const;
    await api.call('jobs.write', { connectionId: targetId, work, previewId: null, nodesPerSecondMax: null });

    const locate = async (): Promise<boolean[]> => [
      (await run(app, 'get', address, '/moved/a')).code === 0,
      (await run(app, 'get', second.connectString, '/copy/a')).code === 0,
    ];
    const expectAt = (isAtSource: boolean) =>
      expect.poll(locate, { timeout: 20_000 }).toEqual([isAtSource, !isAtSource]);
    await expectAt(false);
    const [move, ...others] = await listChanges(app);
    expect([move?.kind, others]).toEqual(['move', []]);
    expect((await run(app, 'sh', address, '-c', `undo ${move!.id}`)).err).toContain('two ensembles');
    expect(await run(app, 'undo', move!.id, '--dry-run')).toMatchObject({ code: 0 });

    await openActivity(page);
    await getActivityRows(page, 'Move').getByRole('button', { name: 'Undo…' }).click();
    const submit = page.getByRole('dialog').getByRole('button', { name: 'Undo 4 changes' });
    await submit.waitFor();
    await captureScreenshotVariants(app, page, 'one-history.move');
    await submit.click();
    await expectAt(true);
    await expect.poll(() => listChanges(app)).toMatchObject([{ kind: 'undo', state: 'done' }, { state: 'undone' }]);

    expect(await run(app, 'undo', (await listChanges(app))[0]!.id)).toMatchObject({ code: 0 });
    await expectAt(false);
    expect(await listChanges(app)).toMatchObject([{ origin: 'command' }, { state: 'undone' }, { state: 'done' }]);
    expect(await run(app, 'undo', move!.id)).toMatchObject({ code: 0 });
    await expectAt(true);

    await openActivity(page);
    await confirmUndo(page, 'Undo: Move', 'Redo');
    await expectAt(false);
  });

  test('Activity says so if it cannot read the changes of commands', async () => {
    const { page, app } = await open();
    mkdirSync(join(app.home, 'console/history'), { recursive: true });
    appendFileSync(join(app.home, 'console/history/index.log'), '{"version":999}\n');
    const activity = await openActivity(page);
    await activity.getByText('Could not load the changes of commands').waitFor();
    expect(await activity.getByText('No jobs or changes yet').count()).toBe(0);
    await captureScreenshotVariants(app, page, 'one-history.failing');
  });
});
