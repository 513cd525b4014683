/** Editing ACLs in the window on Apache ZooKeeper: a subtree, a single znode, and a selection. */

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { ProfileDraft } from '../../src/app/contract/connections.ts';
import { describeWith } from '../support/requirements.ts';
import { axeFindings } from './support/accessible.ts';
import { gallery } from './support/browser.ts';
import { useSuite } from './support/suite.ts';
import { choose, eventually, expand, goTo, isConnected, node, part, row, rowMenu, toast } from './support/workbench.ts';

const PLANT_TREE = `
from kazoo.security import make_acl, make_digest_acl
keeper = make_digest_acl('keeper', 'of-keys', all=True)
deploy = make_digest_acl('deploy', 'pw', create=True, read=True, write=True)
stranger = make_digest_acl('stranger', 'pw', all=True)
zk.create(args, acl=[keeper, deploy])
for path in ['/payments', '/payments/card', '/payments/bank']:
    zk.create(args + path, acl=[keeper])
zk.create(args + '/billing', acl=[keeper, make_digest_acl('deploy', 'pw', all=True)])
zk.create(args + '/public')
zk.create(args + '/masked', acl=[stranger, make_acl('world', 'anyone', read=True)])
zk.create(args + '/unreadable', acl=[stranger])
`;

describeWith(['java', 'zookeeper', 'chromium', 'kazoo'], 'the ACL editor', () => {
  const suite = useSuite();

  async function openTree(root: string, profile: Partial<ProfileDraft> = {}) {
    await suite.other.run(PLANT_TREE, root);
    const opened = await suite.open(undefined, profile);
    await isConnected(opened.page);
    await goTo(opened.page, root);
    await opened.page.getByRole('button', { name: 'Add credentials…' }).first().click();
    const dialog = opened.page.getByRole('dialog', { name: 'Add credentials' });
    await dialog.getByLabel('User').fill('keeper');
    await dialog.getByLabel('Password', { exact: true }).fill('of-keys');
    await opened.page.keyboard.press('Enter');
    await dialog.waitFor({ state: 'detached' });
    return opened;
  }

  const readPerms = async (path: string): Promise<number[]> =>
    (await suite.other.getAcl(path)).acl.map(({ perms }) => perms);
  const press = (within: Page | Locator, name: string): Promise<void> =>
    within.getByRole('button', { name, exact: true }).click();
  const checkbox = (within: Page | Locator, name: string): Locator => within.getByRole('checkbox', { name });
  const waitForEntries = (page: Page, path: string, count: number): Promise<void> =>
    eventually(async () => {
      expect(
        await page
          .getByRole('table', { name: `ACL of ${path}` })
          .getByRole('textbox')
          .count(),
      ).toBe(count);
    });

  test('a subtree change skips excluded znodes, and open tabs follow it, its undo and the console', async () => {
    const { page, app } = await openTree('/secrets');
    await goTo(page, '/secrets/public');
    await part(page, 'ACL');
    await row(page, '/secrets/public').dblclick();
    await rowMenu(page, '/secrets', 'Set ACL from here down…');
    await page.getByText('8 znodes scanned: 5 will change, 2 are skipped, 1 is unchanged').waitFor();
    expect(await page.getByRole('textbox', { name: 'Id of entry 1' }).inputValue()).toMatch(/^keeper:/);
    await page.getByText('digest:deploy would gain permissions on /secrets/payments and 2 more.').waitFor();
    await page.getByText('digest:deploy loses DELETE and ADMIN.').waitFor();
    await page.getByRole('button', { name: 'Show paths' }).first().click();
    await page.getByText('/secrets/payments/card').waitFor();
    expect((await axeFindings(page)).filter((finding) => !finding.includes('treeitem'))).toEqual([]);
    await gallery(app, page, 'acl-subtree');

    await press(page, 'Exclude 3 znodes');
    await press(page, 'Apply to 2 znodes…');
    await press(page.getByRole('dialog'), 'Apply to 2 znodes');
    await toast(page, 'Changed the ACLs of 2 znodes').waitFor();
    expect(await readPerms('/secrets/payments/card')).toEqual([31]);
    expect(await readPerms('/secrets/billing')).toEqual([31, 7]);
    await goTo(page, '/secrets/public');
    await waitForEntries(page, '/secrets/public', 2);

    await press(page, 'Undo…');
    await page.getByRole('dialog').getByRole('button', { name: /^Undo/ }).click();
    await waitForEntries(page, '/secrets/public', 1);
    expect(await readPerms('/secrets/billing')).toEqual([31, 31]);

    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    const text = 'setAcl /secrets/public world:anyone:cdrwa,ip:10.0.0.1:r,ip:10.0.0.2:r';
    await api.call('console.run', { consoleId: 'test', connectionId, text, language: 'en' });
    await waitForEntries(page, '/secrets/public', 3);
  });

  test('an excluded branch keeps its ACL, and an added user gets only READ', async () => {
    const { page, app } = await openTree('/shop');
    await part(page, 'ACL');
    await checkbox(page, 'Apply to descendants').click();
    await page.getByRole('radio', { name: 'Add' }).click();
    await press(page, 'Remove entry 2');
    await press(page, 'Add a user…');
    const dialog = page.getByRole('dialog', { name: 'Add a user' });
    await dialog.getByLabel('User').fill('bob');
    await dialog.getByLabel('Password').fill('pw');
    await press(dialog, 'Add');
    await page.getByText('8 znodes scanned: 6 will change, 2 are skipped').waitFor();
    await page.getByRole('button', { name: 'Show paths' }).first().click();
    await press(page, 'Exclude /shop/payments/card and its descendants');
    await page.getByText('5 will change, 1 is excluded').waitFor();

    const field = page.getByRole('textbox', { name: 'Path to exclude' });
    const exclude = (path: string) => field.fill(path).then(() => field.press('Enter'));
    await exclude('payments/');
    await page.getByText('3 will change, 3 are excluded').waitFor();
    await exclude('/shop/pay');
    await page.getByText('Not found by the scan.').waitFor();
    await exclude('/elsewhere');
    await page.getByText('Enter a valid path below /shop.').waitFor();
    expect(await page.getByRole('button', { name: 'Apply to 3 znodes…' }).isDisabled()).toBe(true);
    expect((await axeFindings(page)).filter((finding) => !finding.includes('treeitem'))).toEqual([]);
    await gallery(app, page, 'acl-exclusions');
    await exclude('/shop/billing');
    await page.getByText('2 will change, 4 are excluded').waitFor();
    await press(page, 'Stop excluding /shop/billing');
    await part(page, 'Stat');
    await part(page, 'ACL');

    await press(page, 'Apply to 3 znodes…');
    await press(page.getByRole('dialog'), 'Apply to 3 znodes');
    await toast(page, 'Changed the ACLs of 3 znodes').waitFor();
    for (const path of ['/shop/payments', '/shop/payments/bank']) expect(await readPerms(path)).toEqual([31]);
    expect(await readPerms('/shop/billing')).toEqual([31, 31, 1]);
  });

  test('the tree unlocks a znode when credentials for it are added', async () => {
    const { page } = await openTree('/vault');
    const lock = (path: string): Locator => row(page, path).getByLabel('Locked: this session may not read it');
    await row(page, '/vault').waitFor();
    await lock('/vault').waitFor({ state: 'detached', timeout: 5000 });
    await expand(page, '/vault');
    await lock('/vault/unreadable').waitFor();
  });

  test('on production, a change that removes ADMIN needs an acknowledgement and the typed name', async () => {
    const { page, app } = await openTree('/live', { environment: 'production', readOnly: false });
    await part(page, 'ACL');
    await checkbox(page, 'Apply to descendants').click();
    await page.getByRole('radio', { name: 'Remove' }).click();
    await page.getByText('No entry would remain').waitFor();
    await press(page, 'Remove entry 2');
    for (const name of ['Read', 'Write', 'Create', 'Delete']) await checkbox(page, `${name} for entry 1`).click();
    await page.getByText('You lose ADMIN on 5 znodes.').waitFor();
    await gallery(app, page, 'acl-lockout');

    await press(page, 'Apply to 5 znodes…');
    const dialog = page.getByRole('dialog');
    const apply = dialog.getByRole('button', { name: 'Apply to 5 znodes' });
    await dialog.getByRole('textbox').fill('live');
    expect(await apply.isDisabled()).toBe(true);
    await checkbox(dialog, 'I understand').click();
    await dialog.getByRole('textbox').fill('wrong');
    expect(await apply.isDisabled()).toBe(true);
    await gallery(app, page, 'acl-confirm');
    await dialog.getByRole('textbox').fill('live');
    await apply.click();
    await toast(page, 'Changed the ACLs of 5 znodes').waitFor();
    expect(await readPerms('/live/payments')).toEqual([15]);
    await page.getByText('The hashes came back masked').waitFor();
  });

  test('a preview cannot be applied while read-only or outdated, and a later change by others is kept', async () => {
    await suite.other.run("for name in ['a', 'b']: zk.create('/plain/' + name, makepath=True)");
    const { page, app } = await suite.open(undefined, { readOnly: true });
    await goTo(page, '/plain');
    await part(page, 'ACL');
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    const allowWrites = (allowed: boolean) => api.call('connections.allowWrites', { connectionId, allowed });
    const apply = page.getByRole('button', { name: 'Apply to 3 znodes…' });
    const expectEnabled = (enabled: boolean) => eventually(async () => expect(await apply.isEnabled()).toBe(enabled));
    await allowWrites(true);
    await checkbox(page, 'Apply to descendants').click();
    await page.getByText('3 znodes scanned: 0 will change, 3 are unchanged').waitFor();
    await gallery(app, page, 'acl-unchanged');
    await checkbox(page, 'Write for entry 1').click();
    await expectEnabled(true);
    await allowWrites(false);
    await expectEnabled(false);
    await allowWrites(true);

    const text = 'setAcl /plain/a world:anyone:cdrwa';
    await api.call('console.run', { consoleId: 'test', connectionId, text, language: 'en' });
    await page.getByText('may have changed since the scan').waitFor();
    await expectEnabled(false);
    await press(node(page, '/plain'), 'Refresh');
    await expectEnabled(true);
    await suite.other.setAcl('/plain/b', [{ perms: 17, scheme: 'world', id: 'anyone' }]);
    await apply.click();
    await press(page.getByRole('dialog'), 'Apply to 3 znodes');
    await toast(page, 'Znodes changed: 2. Expected from the preview: 3.').waitFor();
    expect(await readPerms('/plain/b')).toEqual([17]);

    await rowMenu(page, '/zookeeper', 'Set ACL from here down…');
    await page.getByText('The ACLs under /zookeeper could not be scanned').waitFor();
    await gallery(app, page, 'acl-scan-failed');
  });

  test('a single save and a selection flag widening and lockout, and start from safe values', async () => {
    const { page, app } = await openTree('/apps');
    await part(page, 'ACL');
    const save = node(page, '/apps').getByRole('button', { name: 'Save', exact: true });
    await press(page, 'Add an entry');
    expect(await save.isDisabled()).toBe(true);
    await choose(page, 'Scheme of entry 3', 'world');
    await page.getByText('Everyone gains READ.').waitFor();
    await checkbox(page, 'Admin for entry 1').click();
    await gallery(app, page, 'acl-single');
    await save.click();
    await page.getByRole('alertdialog').getByText('You lose ADMIN on 1 znode.').waitFor();
    await gallery(app, page, 'acl-single-lockout');
    await press(page.getByRole('alertdialog'), 'Cancel');
    await checkbox(page, 'Admin for entry 1').click();
    await save.click();
    await toast(page, 'Saved the ACL of /apps').waitFor();
    expect(await readPerms('/apps')).toEqual([31, 7, 1]);

    await expand(page, '/apps');
    await row(page, '/apps/billing').click();
    for (const name of ['masked', 'public']) await row(page, `/apps/${name}`).click({ modifiers: ['ControlOrMeta'] });
    await rowMenu(page, '/apps/public', 'Set ACL…');
    const dialog = page.getByRole('dialog');
    await dialog.getByText('The selected znodes have different ACLs.').waitFor();
    await dialog.getByText('The first is /apps/masked.').waitFor();
    await press(dialog, 'Add an entry');
    await choose(dialog, 'Scheme of entry 1', 'world');
    await dialog.getByText('You lose ADMIN on 2 znodes.').waitFor();
    await gallery(app, page, 'acl-selection');
    await checkbox(dialog, 'Admin for entry 1').click();
    await press(dialog, 'Exclude 1 znode');
    await dialog.getByRole('button', { name: /^Change 1 z?node$/ }).click();
    await dialog.waitFor({ state: 'detached' });
    expect(await readPerms('/apps/public')).toEqual([17]);
    expect(await readPerms('/apps/billing')).toEqual([31, 31]);
  });
});
