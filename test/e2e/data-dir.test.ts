/** A deletion on a running Apache server: found in its files, looked at, and put back, in the browser. */

import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ZooKeeper } from '../../src/core/client/api.ts';
import { CreateMode } from '../../src/core/model/create-mode.ts';
import { createBody, encodeLog, zxidAt } from '../support/data-dir-files.ts';
import { describeWith } from '../support/requirements.ts';
import { axeFindings } from './support/accessible.ts';
import { gallery } from './support/browser.ts';
import { useSuite } from './support/suite.ts';
import { choose, eventually, goTo, isConnected, part, row, rowMenu, waitForText } from './support/workbench.ts';
import { bytes, readyClient, text } from '../interop/client-support.ts';

const button = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

async function openFiles(page: Page, path: string): Promise<void> {
  await button(page, 'Something deleted? Open a server’s files…');
  await page.getByLabel('File on this machine').fill(path);
  await button(page, 'Open');
}

describeWith(['chromium', 'java', 'zookeeper', 'kazoo'], 'a data directory', () => {
  const suite = useSuite();
  const items = Array.from({ length: 40 }, (_, at) => `/catalogue/${at}`);
  const cup = (price: number): string => `{"name": "a cup of stoneware, with a saucer", "price": ${price}}`;
  let owner: ZooKeeper;

  beforeAll(async () => {
    owner = await readyClient(suite.server.connectString);
    for (const path of ['/catalogue', ...items]) await owner.create(path, bytes(cup(12)));
    await owner.setData('/catalogue/7', bytes(cup(11)), -1);
    const culprit = await readyClient(suite.server.connectString);
    await culprit.create('/cleaner', bytes('10.0.1.44'), { mode: CreateMode.EPHEMERAL });
    await culprit.multi([...items, '/catalogue'].map((path) => ({ type: 2, request: { path, version: -1 } })));
    await culprit.close();
  });
  afterAll(() => owner.close());

  it('tells who deleted what, shows the tree before, and puts it back', async () => {
    const { page, app } = await suite.open();
    await isConnected(page);
    await openFiles(page, suite.server.dataDir);
    await page.getByText('A server could start from these files').waitFor();
    await button(page, '/catalogue');
    await page
      .getByRole('complementary', { name: /41 nodes deleted/ })
      .getByText('10.0.1.44')
      .waitFor();
    await page.getByRole('button', { name: 'Undo all that the session did…' }).waitFor();
    // A part of the subtitle that begins a line begins at its edge: its dot lies outside.
    expect(
      await page
        .getByRole('button', { name: 'Read again' })
        .evaluate((part) => getComputedStyle(part, '::before').position),
    ).toBe('absolute');
    await gallery(app, page, 'data-dir-overview');
    expect(await axeFindings(page)).toEqual([]);
    await button(page, 'Show the tree just before');
    await row(page, '/catalogue').getByText('gone now').waitFor();
    await goTo(page, '/catalogue/7');
    await waitForText(page, '/catalogue/7', '"price": 11');
    await page.getByRole('region', { name: 'Moment that is shown' }).getByText('Node', { exact: true }).click();
    await eventually(async () => {
      await button(page, 'Step back');
      await waitForText(page, '/catalogue/7', '"price": 12', 1_000);
    });
    await part(page, 'Life');
    await page.getByText('Value: price').click();
    await page.getByText(/^Before: /).waitFor();
    await gallery(app, page, 'data-dir-life');
    await button(page, 'Put back all 41…');
    await page.getByRole('button', { name: 'Put back 41 nodes' }).waitFor();
    const warning = await page.getByText('A node that differs when its turn comes').boundingBox();
    const list = await page.getByRole('listbox', { name: 'Nodes of this job' }).boundingBox();
    expect(warning!.y).toBeLessThan(list!.y);
    await gallery(app, page, 'data-dir-preview');
    await button(page, 'Put back 41 nodes');
    await eventually(async () => expect((await owner.getChildren('/catalogue')).children).toHaveLength(40));
    expect(text((await owner.getData('/catalogue/7')).data)).toBe(cup(11));
    const api = await app.api();
    await eventually(async () => {
      const [job] = (await api.call('jobs.list', {})).filter(({ dryRun }) => !dryRun);
      const connectionId = job?.work.kind === 'write' ? job.work.connectionId : '';
      expect(await api.call('feed.history', { connectionId, afterSeq: -1 })).toContainEqual(
        expect.objectContaining({ kind: 'write', type: 'putBack', path: '/catalogue' }),
      );
    });
    await page.getByRole('button', { name: /^Jobs and history/ }).click();
    await page.getByRole('tab', { name: 'History' }).click();
    await page
      .getByRole('region', { name: '/catalogue', exact: true })
      .getByRole('heading', { name: 'Put back' })
      .waitFor();
  }, 180_000);

  it('warns of logs that contradict each other, and does not suggest undoing a session', async () => {
    const { page, app } = await suite.open();
    await isConnected(page);
    const copy = join(app.home, 'mixed');
    await cp(suite.server.dataDir, copy, { recursive: true });
    const header = { sessionId: 9n, cxid: 1, zxid: zxidAt(1), timeMs: BigInt(Date.now()), type: 1 };
    const body = { ...createBody('/foreign'), parentCVersion: 1 };
    await writeFile(join(copy, 'version-2/log.100000001'), encodeLog([{ header, body, digest: null }]));
    await openFiles(page, copy);
    await page.getByText('log.100000001 (0x100000001 to 0x100000001) may be from another server').waitFor();
    await page.getByText('This tree includes transactions from log.1,').waitFor();
    await button(page, '/catalogue');
    await page.getByText('Before you restore this, check the origin of log.1:').waitFor();
    await page
      .getByRole('complementary', { name: /41 nodes deleted/ })
      .getByText('10.0.1.44')
      .waitFor();
    expect(await page.getByRole('button', { name: 'Undo all that the session did…' }).count()).toBe(0);
    await gallery(app, page, 'data-dir-suspect');
  }, 180_000);

  it('searches the logs, starts a moment as a local server, and repairs a copy', async () => {
    const { page, app } = await suite.open();
    await isConnected(page);
    const copy = join(app.home, 'zk-2');
    await cp(suite.server.dataDir, copy, { recursive: true });
    await writeFile(join(copy, 'version-2/log.ffff'), '');
    await cp(join(copy, 'version-2/snapshot.0'), join(copy, 'version-2/nightly.bin'));
    await openFiles(page, copy);
    await page.getByText('Skipped nightly.bin: it is a snapshot').waitFor();
    await page.getByText('log.ffff has no header').waitFor();
    await gallery(app, page, 'data-dir-damaged');
    await button(page, 'Write the repaired copy');
    await page.getByText(`Written to ${copy}-repaired`).waitFor();
    await page.getByRole('slider', { name: 'Line of time' }).press('Home');
    await row(page, '/catalogue').waitFor({ state: 'detached' });
    const line = (await page.getByRole('slider', { name: 'Line of time' }).boundingBox()) ?? { x: 0, y: 0, width: 0 };
    await page.mouse.move(line.x + 2, line.y + 30);
    await page.mouse.down();
    await page.mouse.move(line.x + line.width + 5, line.y + 30);
    await page.mouse.up();
    await row(page, '/catalogue').waitFor();
    await button(page, 'Changes');
    await choose(page, 'Kind', 'Value set');
    await page.getByRole('heading', { name: '1 change', exact: true }).waitFor();
    await page.getByRole('cell', { name: '/catalogue/7' }).click();
    await page.getByText(/^Before: /).waitFor();
    // The price is the end of a line that is wider than its side: it is in sight all the same.
    for (const [side, mark] of [
      ['original', 'char-delete'],
      ['modified', 'char-insert'],
    ]) {
      const frame = page.locator(`.editor.${side}`);
      await eventually(async () => {
        const outer = await frame.boundingBox();
        const inner = await frame.locator(`.${mark}`).last().boundingBox();
        expect(inner!.x + inner!.width).toBeLessThan(outer!.x + outer!.width);
        expect(await frame.locator('.view-lines').first().locator('.view-line').count()).toBeGreaterThan(1);
      });
    }
    await gallery(app, page, 'data-dir-value');
    await choose(page, 'Kind', 'Deleted');
    await page.getByRole('heading', { name: '1 change', exact: true }).waitFor();
    await page.getByText('multi, 41 parts').click();
    await button(page, 'Show the tree just before');
    await row(page, '/cleaner').waitFor();
    await gallery(app, page, 'data-dir-changes');
    await page.getByRole('button', { name: 'Overview' }).first().click();
    await button(page, 'Start as a local server');
    await isConnected(page);
    await goTo(page, '/catalogue/7');
    await waitForText(page, '/catalogue/7', '"price": 11');
    await page.getByRole('tab', { name: 'zk-2' }).first().click();
    await rowMenu(page, '/catalogue', 'Export');
    await page.getByLabel('File on this machine').fill(join(app.home, 'then.jsonl'));
    await button(page, 'Export');
    await eventually(async () =>
      expect((await readFile(join(app.home, 'then.jsonl'), 'utf8')).match(/"path":/g)).toHaveLength(41),
    );
  }, 180_000);
});
