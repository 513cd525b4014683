/** Tests Save all, the merge and unfinished saves in a window on the production rig. */

import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeper } from '#core/client/api.ts';
import { READ_ACL } from '#core/model/acl.ts';
import { connect } from '#hosts/library/client.ts';
import { RIG_USERS, startProductionRig, type ProductionRig } from '../support/production-rig.ts';
import { describeWithPrerequisites, findPrerequisite } from '../support/requirements.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import { captureScreenshotOnFailure, captureScreenshotVariants, openAppPage, type AppPage } from './support/browser.ts';
import {
  getStatusLine,
  getToast,
  getTreeRow,
  getValueEditor,
  retryUntilPasses,
  waitForEditorText,
} from './support/workbench.ts';

const INITIAL = 'host=db1\npassword=hunter2\nmax=20';
let rig: ProductionRig;
let other: ZooKeeper;
let app: WebAppProcess;
let opened: AppPage;
let page: Page;

const read = async (path: string) => new TextDecoder().decode((await other.getData(`/shop${path}`)).data ?? undefined);
const changeHost = (path: string) => other.setData(`/shop${path}`, Buffer.from(INITIAL.replace('db1', 'db2')), -1);
const click = (name: string) => page.getByRole('button', { name, exact: true }).last().click();

async function appendZero(path: string): Promise<void> {
  await getTreeRow(page, path).click();
  await getValueEditor(page, path).focus();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type('0');
  await getTreeRow(page, path).getByRole('img', { name: 'Edited' }).waitFor();
}

/** Returns the transactions that Apache's own tool finds in the log, without those of sessions. */
async function listLoggedWrites(): Promise<string[]> {
  const folder = join((await rig.ensemble.leader()).dataDir, 'version-2');
  const log = join(
    folder,
    readdirSync(folder).findLast((name) => name.startsWith('log.'))!,
  );
  const { classpath, version } = findPrerequisite('zookeeper')!;
  const tool = `org.apache.zookeeper.server.${version.startsWith('3.4.') ? 'LogFormatter' : 'persistence.TxnLogToolkit'}`;
  const { stdout } = await promisify(execFile)(findPrerequisite('java')!.command, ['-cp', classpath, tool, log]);
  return [...stdout.matchAll(/ zxid (0x\w+ (?:multi|setData|error))/g)].map((match) => match[1]!);
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper'], 'edits on the production rig', () => {
  beforeAll(async () => {
    rig = await startProductionRig({ products: false, dataZnodes: 0, writer: false });
    other = await connect((await rig.ensemble.leader()).connectString);
    await other.addAuth('digest', Buffer.from(RIG_USERS.superuser));
    for (const path of ['', '/a', '/b', '/c', '/merged', '/stalled'])
      await other.create(`/shop${path}`, Buffer.from(INITIAL));
    await other.create('/shop/locked', Buffer.from(INITIAL), { acl: READ_ACL });
    app = await startWebApp(`${rig.address}/shop`, { name: 'orders' });
    ({ page } = opened = await openAppPage(app.url, { width: 1366, height: 768 }));
  });
  captureScreenshotOnFailure(() => page);
  afterAll(async () => {
    await opened?.close();
    await app?.stop();
    await other?.close();
    await rig?.stop();
  });

  test('Save all writes nothing after one conflict, and all values with one zxid after the merge', async () => {
    const paths = ['/a', '/b', '/c'];
    for (const path of paths) await appendZero(path);
    await click('3 unsaved');
    await page.getByRole('button', { name: 'Change 3 values' }).click({ trial: true });
    const theirs = (await changeHost('/b')).stat.mzxid;
    await click('Change 3 values');
    await page.getByText('Zooscope did not overwrite').waitFor();
    expect([await read('/a'), await read('/c')]).toEqual([INITIAL, INITIAL]);
    expect(await page.getByRole('dialog').textContent()).not.toContain('hunter2');
    await captureScreenshotVariants(app, page, 'save-all-conflict');
    await click('Merge changes');
    await click('Change 3 values');
    await getToast(page, 'Changed 3 values').waitFor();
    expect(await read('/b')).toBe('host=db2\npassword=hunter2\nmax=200');
    const zxids = await Promise.all(paths.map(async (path) => (await other.getData(`/shop${path}`)).stat.mzxid));
    expect(new Set(zxids).size).toBe(1);
    expect((await listLoggedWrites()).slice(-2)).toEqual([
      `0x${theirs.toString(16)} setData`,
      `0x${zxids[0]!.toString(16)} multi`,
    ]);
    expect(await getStatusLine(page).textContent()).not.toContain('unsaved');
  });

  test('Take theirs can be undone, and the conflict then offers the merged text', async () => {
    await appendZero('/merged');
    await changeHost('/merged');
    await click('Take theirs');
    await page.getByRole('listitem').filter({ hasText: 'Discarded your changes' }).getByText('Undo').click();
    await click('Compare');
    await page.getByText('The other client changed other parts').waitFor();
    await captureScreenshotVariants(app, page, 'merge');
    await click('Merge changes');
    await waitForEditorText(page, '/merged', 'host=db2\npassword=••••••\nmax=200');
    await page.keyboard.press('ControlOrMeta+s');
    await retryUntilPasses(async () => expect(await read('/merged')).toBe('host=db2\npassword=hunter2\nmax=200'));
  });

  test('on a stalled link, a discarded save is withdrawn, and a failure is reported after the user has moved on', async () => {
    for (const path of ['/stalled', '/locked']) await appendZero(path);
    await rig.startOutage('silent');
    await page.keyboard.press('ControlOrMeta+s');
    await getTreeRow(page, '/stalled').click();
    await page.keyboard.press('ControlOrMeta+s');
    await page.keyboard.press('Alt+w');
    await page.getByText('has not been sent yet').waitFor();
    await click('Discard changes');
    await getTreeRow(page, '/a').click();
    await rig.endOutage();
    await getToast(page, 'Could not save /locked').waitFor();
    await getStatusLine(page).getByText('1 unsaved · 1 failed').waitFor();
    await captureScreenshotVariants(app, page, 'failed-save');
    expect(await getToast(page, 'Saved /').count()).toBe(0);
    expect(await read('/stalled')).toBe(INITIAL);
    expect(opened.complaints).toEqual([]);
  });
});
