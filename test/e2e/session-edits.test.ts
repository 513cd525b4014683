/** What a person typed, and what their session owns, outlive what they do next, or they are asked. */

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { describeWith } from '../support/requirements.ts';
import type { WebApp } from './support/app.ts';
import { gallery } from './support/browser.ts';
import { useSuite } from './support/suite.ts';
import {
  edited,
  editor,
  eventually,
  goTo,
  isConnected,
  node,
  sessionShown,
  toast,
  waitForText,
} from './support/workbench.ts';

const KEEPER = { perms: 31, scheme: 'auth', id: '' };
const LARGE = 300_000;

/** An ephemeral node of the session on screen. */
async function createEphemeral(app: WebApp, path: string): Promise<void> {
  const api = await app.api();
  const [connection] = await api.call('connections.list', {});
  const connectionId = connection?.connectionId ?? '';
  await api.call('node.create', {
    connectionId,
    path,
    kind: 'ephemeral',
    data: null,
    acl: null,
    ttlMs: null,
    parents: false,
  });
}
const ending = (page: Page, name: string | RegExp): Locator => page.getByRole('alertdialog', { name });

describeWith(['chromium', 'java', 'zookeeper', 'kazoo'], 'what is typed and what a session owns', () => {
  const suite = useSuite();

  test('a large value is saved as it is on screen, right after a key; closing its tab right after one asks', async () => {
    await suite.other.create(
      '/large',
      'x'
        .repeat(99)
        .concat('\n')
        .repeat(LARGE / 100),
    );
    const { page } = await suite.open();
    await goTo(page, '/large');
    await waitForText(page, '/large', 'xxx');
    await editor(page, '/large').focus();
    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.press('A');
    await page.keyboard.press('ControlOrMeta+s');
    await toast(page, 'Saved /large').waitFor();
    expect((await suite.other.get('/large')).data.toString().slice(0, 3)).toBe('Axx');
    await edited(page, '/large').waitFor({ state: 'detached' });
    await page.keyboard.press('B');
    await page.getByTitle('Close /large').click();
    await ending(page, 'Close without saving?').getByRole('button', { name: 'Cancel' }).click();
    await edited(page, '/large').waitFor();
  });

  test('on production a save shows what changes first; the keyboard leaves the editor by Escape and Tab', async () => {
    await suite.other.create('/limits', 'rate = 100\nburst = 20\n');
    const { page, app } = await suite.open(undefined, { environment: 'production' });
    await goTo(page, '/limits');
    await waitForText(page, '/limits', 'rate');
    await editor(page, '/limits').focus();
    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.type('base_');
    await page.getByText('Escape, then Tab leaves').last().waitFor();
    const question = page.getByRole('dialog', { name: /^Save \/.*limits\?$/ });
    await page.keyboard.press('ControlOrMeta+s');
    await question.getByText('Now: version 0, 22 B').waitFor();
    await question.getByText('base_rate').first().waitFor();
    await gallery(app, page, 'production-save');
    await page.keyboard.press('Escape');
    await question.waitFor({ state: 'detached' });
    expect((await suite.other.get('/limits')).data.toString()).toContain('\nburst');
    expect((await suite.other.get('/limits')).data.toString()).not.toContain('base_');
    await page.keyboard.type('line_');
    await page.keyboard.press('ControlOrMeta+s');
    await question.getByRole('button', { name: 'Save' }).and(page.locator(':focus')).waitFor();
    await page.keyboard.press('Enter');
    await toast(page, 'Saved /limits').waitFor();
    expect((await suite.other.get('/limits')).data.toString()).toBe('base_line_rate = 100\nburst = 20\n');

    const focused = page.locator(':focus');
    expect(await editor(page, '/limits').and(focused).count()).toBe(1);
    await page.keyboard.press('Escape');
    await page.keyboard.press('Tab');
    await eventually(async () => expect(await editor(page, '/limits').and(focused).count()).toBe(0));
    expect(await edited(page, '/limits').count()).toBe(0);
    await editor(page, '/limits').focus();
    await page.keyboard.press('Tab');
    await edited(page, '/limits').waitFor();
  });

  test('the palette begins with what harms nobody; closing names the ephemeral nodes that go', async () => {
    const { page, app } = await suite.open();
    await isConnected(page);
    const session = await sessionShown(page);
    await createEphemeral(app, '/lock-1');
    await page.keyboard.press('ControlOrMeta+Shift+P');
    await gallery(app, page, 'session-palette');
    await page.keyboard.press('Enter');
    await page.getByRole('dialog', { name: 'Go to path' }).waitFor();
    await page.keyboard.press('Escape');
    expect(await sessionShown(page)).toBe(session);
    await page.getByTitle('Close orders').click();
    await ending(page, 'Close “orders”?').getByText('/lock-1').waitFor();
    await gallery(app, page, 'session-close');
    await ending(page, 'Close “orders”?').getByRole('button', { name: 'Close' }).click();
    await eventually(async () => expect(await suite.other.exists('/lock-1')).toBeFalsy());
  });

  test('other credentials reach an open connection: a new session, after naming what ends; the draft stays', async () => {
    await suite.other.create('/gold', 'bars', { acl: [KEEPER] });
    await suite.other.create('/open', 'yes');
    const { page, app } = await suite.open();
    await isConnected(page);
    await createEphemeral(app, '/lock-2');
    await goTo(page, '/open');
    await waitForText(page, '/open', 'yes');
    await editor(page, '/open').focus();
    await page.keyboard.type('oh ');
    const session = await sessionShown(page);
    await page.keyboard.press('F1');
    await page.keyboard.type('edit the conn');
    await page.keyboard.press('Enter');
    const dialog = page.getByRole('dialog', { name: 'Edit connection' });
    await dialog.getByRole('button', { name: 'Add credentials' }).click();
    await dialog.getByLabel('User').fill('keeper');
    await dialog.getByLabel('Password').fill('of-keys');
    await dialog.getByRole('button', { name: 'Save and open' }).click();
    const question = ending(page, /new settings/);
    await question.getByText('/lock-2').waitFor();
    await gallery(app, page, 'session-renew');
    await question.getByRole('button', { name: 'Reopen' }).click();
    await eventually(async () => expect(await sessionShown(page)).not.toBe(session));
    await isConnected(page);
    expect(await edited(page, '/open').count()).toBe(1);
    await goTo(page, '/gold');
    await waitForText(page, '/gold', 'bars');
    await node(page, '/gold').waitFor();
  });
});
