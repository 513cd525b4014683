/** Tests what the window shows and writes after the address of an open connection was edited. */

import { expect, test } from 'vitest';
import { PROFILE_DEFAULTS } from '../../src/app/connections/contract/connections.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { setUpTargetWindows } from './model/fixture.ts';
import { formatFailure, parseSteps, runSteps } from './model/runner.ts';
import { TARGET_SCENARIO } from './model/target-scenario.ts';
import { clickResume } from './model/target-write-actions.ts';
import { getJobTab } from './support/activity.ts';
import { captureScreenshotOnFailure, captureScreenshotVariants } from './support/browser.ts';
import {
  getEditedBadge,
  getPathField,
  getStatusLine,
  getToast,
  getZnodeDetailPane,
  navigateToNode,
  runPaletteCommand,
  selectNodeTab,
} from './support/workbench.ts';
import { englishMessages } from '../support/messages.ts';

const reopenAt = (address: string): string => `configureElsewhere ${address} writable; reopen`;
const LIMITS = { timeout: 300_000 };
const EXAMPLES = {
  'the console writes only to the ensemble that the window shows':
    'connection billing; consoleSet; configureElsewhere a writable; consoleSet; expire; consoleSet; togglePermit; consoleSet; configure a writable connect; consoleSet',
  'a running job, a paused job and a console prompt stop writing when the write period ends':
    'connection billing; togglePermit; startJob; consoleDelete; togglePermit; releaseJob; consoleConfirm; togglePermitElsewhere; resumeJob; pauseJob; togglePermitElsewhere; resumeJob; togglePermitElsewhere; resumeJob',
  'a job and an undo continue at a new address after confirmation': `startJob; ${reopenAt('moved')}; releaseJob; resumeJob; releaseJob; ${reopenAt('a')}; consoleUndo; openUndo; submit`,
  'a dialog keeps its target, and closes when another window replaces the connection':
    'openDelete; configureElsewhere a/eu writable; submit; openUndo; reopenElsewhere',
};

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'a connection with an edited address', () => {
  const driver = setUpTargetWindows('apache', 1)[0]!;
  captureScreenshotOnFailure(() => driver.page);
  const capture = (name: string) => captureScreenshotVariants(driver.app, driver.page, `target-${name}`);

  async function replay(steps: string): Promise<void> {
    const result = await runSteps(TARGET_SCENARIO, driver, parseSteps(steps));
    await driver.makeVisible();
    expect(result.failure, formatFailure('The example', result)).toBeNull();
    expect(result.skipped).toEqual([]);
  }

  test('the status line, links and added credentials belong to the old session', LIMITS, async () => {
    await replay('configureElsewhere b/eu writable');
    const { page, api } = driver;
    const { id, name, connectString } = (await api.call('profiles.list', {})).find((each) => each.name === 'orders')!;
    const auth = [{ id: null, scheme: 'digest', user: 'developer', secret: 'test' }];
    await api.call('profiles.save', { ...PROFILE_DEFAULTS, id, name, connectString, auth });
    await navigateToNode(page, '/flag');
    await runPaletteCommand(page, 'Copy link');
    await getToast(page, 'copied').waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    expect(link).toBe(`zk://${driver.toConnectString('a')}/?path=/flag`);
    expect(await getStatusLine(page).textContent()).not.toContain('developer');
    await getPathField(page).fill(link.replace('flag', 'billing'));
    await page.keyboard.press('Enter');
    await getZnodeDetailPane(page, '/billing').waitFor();

    const client = driver.clients.get('a')!;
    await client.run('zk.create("/private", acl=[make_digest_acl("owner", "test", all=True)])');
    try {
      await navigateToNode(page, '/private');
      await page.getByRole('button', { name: 'Add credentials…' }).first().click();
      expect(await page.getByRole('dialog').getByLabel('User').inputValue()).toBe('');
      expect(await page.getByRole('dialog').getByRole('checkbox').count()).toBe(0);
    } finally {
      await client.run('zk.delete("/private")');
    }
  });

  test('Reconnect lists the drafts that would be lost, and Cancel keeps them', LIMITS, async () => {
    await replay('edit; configure b writable save');
    const { page } = driver;
    await page.getByRole('button', { name: /^Reconnect/ }).click();
    const dialog = page.getByRole('alertdialog').filter({ hasText: 'another ensemble' });
    await dialog.getByText('/orders').waitFor();
    await capture('reopen');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await getEditedBadge(page, '/orders').waitFor();
    await driver.settle();
  });

  test('a refused resume names both addresses, and can be confirmed only if the data matches', LIMITS, async () => {
    await replay(`startJob; cancelJob; ${reopenAt('b/eu')}; resumeJob`);
    const tab = getJobTab(driver.page, 'Delete');
    const confirm = tab.getByRole('button', { name: 'Resume on this ensemble' });
    for (const address of ['a', 'b/eu'])
      expect(await tab.getByRole('alert').textContent()).toContain(driver.toConnectString(address));
    expect(await confirm.count()).toBe(0);
    // The recorded name stands in for the badge, which would describe the new target.
    expect(await tab.locator('.route strong').allTextContents()).toEqual(['orders']);
    await capture('resume-refused');

    await replay(`startJob; cancelJob; ${reopenAt('moved')}`);
    await clickResume(driver);
    await confirm.waitFor();
    await capture('resume-moved');
  });

  test('an undo on another ensemble is enabled only while its checkbox is selected', LIMITS, async () => {
    await replay(`consoleDelete; consoleConfirm; ${reopenAt('b')}; openUndo`);
    const dialog = driver.page.getByRole('dialog');
    const getUndoButton = (disabled: boolean) =>
      dialog.getByRole('button', { name: disabled ? 'Undo' : 'Undo 2 changes', exact: true, disabled });
    await getUndoButton(true).waitFor();
    await dialog.getByRole('checkbox', { name: driver.toConnectString('b') }).check();
    await getUndoButton(false).waitFor();
    await capture('undo');
    await dialog.getByRole('checkbox').uncheck();
    await getUndoButton(true).waitFor();
    await driver.settle();
  });

  test('a write is not in the history of the same path on another ensemble', LIMITS, async () => {
    await replay('consoleSet');
    const { page } = driver;
    const operation = (
      await driver.api.call('history.list', { profileId: null, path: null, below: true, from: 0, count: 1 })
    ).operations[0]!;
    await replay(`consoleSet; ${reopenAt('b/eu')}`);
    await navigateToNode(page, operation.path);
    await selectNodeTab(page, 'History');
    const { gaps, none } = englishMessages.timeline;
    await page.getByText(gaps.earlier).or(page.getByText(none)).waitFor();
    const { connectionId } = (await driver.api.call('connections.list', {}))[0]!;
    const query = { connectionId, path: operation.path, source: 'journal' } as const;
    expect((await driver.api.call('history.readZnodeRecords', query)).records).toEqual([]);
  });

  test.for(Object.entries(EXAMPLES))('%s', LIMITS, ([, steps]) => replay(steps));
});
