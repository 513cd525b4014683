/** Tests ACL editing in the UI against Apache ZooKeeper, for a subtree and a selection. */

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  selectDropdownOption,
  retryUntilPasses,
  expandTreeRow,
  navigateToNode,
  waitUntilConnected,
  getZnodeDetailPane,
  selectNodeTab,
  getTreeRow,
  clickTreeRowMenuItem,
  getToast,
} from './support/workbench.ts';
import { TestCertificateAuthority } from '../support/certificates.ts';

const CREATE_TREE_SCRIPT = `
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

describeWithPrerequisites(['java', 'zookeeper', 'chromium', 'kazoo', 'openssl'], 'the ACL editor', () => {
  const suite = setUpBrowserSuite();

  async function openTree(root: string) {
    await suite.other.run(CREATE_TREE_SCRIPT, root);
    const opened = await suite.openShared();
    await waitUntilConnected(opened.page);
    await navigateToNode(opened.page, root);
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
  const clickButton = (within: Page | Locator, name: string): Promise<void> =>
    within.getByRole('button', { name, exact: true }).click();
  const checkbox = (within: Page | Locator, name: string): Locator => within.getByRole('checkbox', { name });
  const waitForEntries = (page: Page, path: string, count: number): Promise<void> =>
    retryUntilPasses(async () => {
      expect(
        await page
          .getByRole('table', { name: `ACL of ${path}` })
          .getByRole('textbox')
          .count(),
      ).toBe(count);
    });

  test('a subtree change skips excluded znodes, and open tabs refresh after the change, an undo and a console command', async () => {
    const { page, app } = await openTree('/secrets');
    await navigateToNode(page, '/secrets/public');
    await selectNodeTab(page, 'ACL');
    await getTreeRow(page, '/secrets/public').dblclick();
    await clickTreeRowMenuItem(page, '/secrets', 'Set ACL recursively…');
    await page.getByText('8 znodes scanned: 5 will change, 2 are skipped, 1 is unchanged').waitFor();
    expect(await page.getByRole('textbox', { name: 'ID of entry 1' }).inputValue()).toMatch(/^keeper:/);
    await page
      .getByText('digest:deploy would gain permissions on /secrets/payments and on other znodes (2 more).')
      .waitFor();
    await page.getByText('digest:deploy loses DELETE and ADMIN.').waitFor();
    await page.getByRole('button', { name: 'Show paths' }).first().click();
    await page.getByText('/secrets/payments/card').waitFor();
    expect((await findAxeViolations(page)).filter((finding) => !finding.includes('treeitem'))).toEqual([]);
    await captureScreenshotVariants(app, page, 'acl-subtree');

    await clickButton(page, 'Exclude 3 znodes');
    await clickButton(page, 'Apply to 2 znodes…');
    await clickButton(page.getByRole('dialog'), 'Apply to 2 znodes');
    await getToast(page, 'Changed the ACLs of 2 znodes').waitFor();
    expect(await readPerms('/secrets/payments/card')).toEqual([31]);
    expect(await readPerms('/secrets/billing')).toEqual([31, 7]);
    await navigateToNode(page, '/secrets/public');
    await waitForEntries(page, '/secrets/public', 2);

    await clickButton(page, 'Undo…');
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
    await selectNodeTab(page, 'ACL');
    await checkbox(page, 'Apply to descendants').click();
    await page.getByRole('radio', { name: 'Add' }).click();
    await clickButton(page, 'Add user…');
    const dialog = page.getByRole('group', { name: 'Add user' });
    await dialog.getByLabel('User').fill('bob');
    await dialog.getByLabel('Password').fill('pw');
    await clickButton(dialog, 'Add read-only');
    await page.getByText('8 znodes scanned: 6 will change, 2 are skipped').waitFor();
    await page.getByRole('button', { name: 'Show paths' }).first().click();
    await clickButton(page, 'Exclude /shop/payments/card and its descendants');
    await page.getByText('5 will change, 1 is excluded').waitFor();

    const field = page.getByRole('textbox', { name: 'Path to exclude' });
    const exclude = (path: string) => field.fill(path).then(() => field.press('Enter'));
    await exclude('payments/');
    await page.getByText('3 will change, 3 are excluded').waitFor();
    await exclude('/shop/pay');
    await page.getByText('The scan did not find this znode.').waitFor();
    expect(await page.getByRole('button', { name: 'Apply to 3 znodes…' }).isDisabled()).toBe(true);
    await captureScreenshotVariants(app, page, 'acl-exclusion-missing');
    await clickButton(page, 'Stop excluding /shop/pay');
    await exclude('/elsewhere');
    await page.getByText('Enter a valid path below /shop.').waitFor();
    expect(await page.getByRole('button', { name: 'Apply to 3 znodes…' }).isDisabled()).toBe(true);
    expect((await findAxeViolations(page)).filter((finding) => !finding.includes('treeitem'))).toEqual([]);
    await captureScreenshotVariants(app, page, 'acl-exclusions');
    await exclude('/shop/billing');
    await page.getByText('2 will change, 4 are excluded').waitFor();
    await clickButton(page, 'Stop excluding /shop/billing');
    await selectNodeTab(page, 'Data');
    await selectNodeTab(page, 'ACL');

    await clickButton(page, 'Apply to 3 znodes…');
    await clickButton(page.getByRole('dialog'), 'Apply to 3 znodes');
    await getToast(page, 'Changed the ACLs of 3 znodes').waitFor();
    for (const path of ['/shop/payments', '/shop/payments/bank']) expect(await readPerms(path)).toEqual([31]);
    expect(await readPerms('/shop/billing')).toEqual([31, 31, 1]);
  });

  test('restricting a parent can include its open child, with a checked password and an ID from a certificate', async () => {
    await suite.other.run("zk.create('/pay/password', b's3cret', makepath=True)");
    const { certificateFile, keyFile } = new TestCertificateAuthority('/O=Shop, Inc./CN=orders').own;
    const { page, app } = await suite.openShared();
    await navigateToNode(page, '/pay');
    await selectNodeTab(page, 'ACL');
    await clickButton(page, 'Add user…');
    const fields = page.getByRole('group', { name: 'Add user' });
    await fields.getByLabel('User').fill('keeper');
    await fields.getByLabel('Password').fill('of-keys');
    await clickButton(fields, 'Show password');
    expect(await fields.getByLabel('Password').getAttribute('type')).toBe('text');
    await captureScreenshotVariants(app, page, 'acl-password');
    await clickButton(fields, 'Restrict to this user');

    await clickButton(page, 'Add entry');
    await selectDropdownOption(page, 'Scheme of entry 2', 'x509');
    const id = page.getByRole('textbox', { name: 'ID of entry 2' });
    await id.fill('O=Shop, CN=orders');
    await page.getByRole('button', { name: 'Use CN=orders,O=Shop' }).waitFor();
    await captureScreenshotVariants(app, page, 'acl-x509');
    const chooseFile = async (file: string): Promise<void> => {
      const [chooser] = await Promise.all([
        page.waitForEvent('filechooser'),
        clickButton(page, 'Read from certificate…'),
      ]);
      await chooser.setFiles(file);
    };
    await chooseFile(keyFile);
    await page.getByText('is not a certificate in PEM or DER format').waitFor();
    await chooseFile(certificateFile);
    await retryUntilPasses(async () => expect(await id.inputValue()).toBe('CN=orders,O=Shop\\, Inc.'));
    // This server has no x509 provider.
    await clickButton(page, 'Remove entry 2');

    await clickButton(getZnodeDetailPane(page, '/pay'), 'Save');
    const review = page.getByRole('dialog');
    await review.getByText('the child of this znode keeps its own ACL').waitFor();
    await clickButton(review, 'Copy password');
    await review.getByRole('button', { name: 'Copied' }).waitFor();
    await checkbox(review, 'Also change the descendants').click();
    await review.getByText('1 descendant will change.').waitFor();
    await captureScreenshotVariants(app, page, 'acl-restrict-review');
    await clickButton(review, 'Save and log in as keeper');
    await getToast(page, 'Changed the ACLs of 2 znodes').waitFor();
    await navigateToNode(page, '/pay/password');
    await selectNodeTab(page, 'ACL');
    await getZnodeDetailPane(page, '/pay/password')
      .getByRole('button', { name: 'Add user…', disabled: false })
      .waitFor();
    for (const path of ['/pay', '/pay/password'])
      expect((await suite.other.getAcl(path)).acl).toMatchObject([{ scheme: 'digest', perms: 31 }]);
  });

  test('New znode encodes the URL of a Dubbo rule', async () => {
    const rule = 'override://0.0.0.0/shop.Orders?category=configurators&timeout=500';
    await suite.other.run("zk.create('/configurators/override%3A%2F%2F10.0.0.7%2Fshop.Orders', makepath=True)");
    const { page, app } = await suite.openShared();
    await clickTreeRowMenuItem(page, '/configurators', 'New child…');
    const dialog = page.getByRole('dialog', { name: 'New znode' });
    await dialog.getByLabel('Path', { exact: true }).fill(`/configurators/${rule}`);
    await dialog.getByText('Other names below this parent are URL-encoded.').waitFor();
    await captureScreenshotVariants(app, page, 'create-encode-name');
    await clickButton(dialog, 'Encode name');
    await clickButton(dialog, 'Create');
    await dialog.waitFor({ state: 'detached' });
    expect(await readPerms(`/configurators/${encodeURIComponent(rule)}`)).toEqual([31]);
  });

  test('the tree unlocks a znode when credentials for it are added', async () => {
    const { page } = await openTree('/vault');
    const lock = (path: string): Locator => getTreeRow(page, path).getByLabel('No READ permission');
    await getTreeRow(page, '/vault').waitFor();
    await lock('/vault').waitFor({ state: 'detached', timeout: 5000 });
    await expandTreeRow(page, '/vault');
    await lock('/vault/unreadable').waitFor();
  });

  test('a preview cannot be applied without allowing writes or while outdated, and a later change by others is kept', async () => {
    await suite.other.run("for name in ['a', 'b']: zk.create('/plain/' + name, makepath=True)");
    const { page, app } = await suite.openShared(undefined, { readOnly: true });
    await navigateToNode(page, '/plain');
    await selectNodeTab(page, 'ACL');
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    const allowWrites = (allowed: boolean) => api.call('connections.allowWrites', { connectionId, allowed });
    const apply = page.getByRole('button', { name: 'Apply to 3 znodes…' });
    const expectEnabled = (enabled: boolean) =>
      retryUntilPasses(async () => expect(await apply.isEnabled()).toBe(enabled));
    await allowWrites(true);
    await checkbox(page, 'Apply to descendants').click();
    await page.getByText('3 znodes scanned: 0 will change, 3 are unchanged').waitFor();
    await captureScreenshotVariants(app, page, 'acl-unchanged');
    await checkbox(page, 'Write permission for entry 1').click();
    await expectEnabled(true);
    await allowWrites(false);
    await apply.click();
    await page.getByRole('button', { name: 'Allow writes and apply to 3 znodes' }).waitFor();
    await page.keyboard.press('Escape');
    await allowWrites(true);

    const text = 'setAcl /plain/a world:anyone:cdrwa';
    await api.call('console.run', { consoleId: 'test', connectionId, text, language: 'en' });
    await page.getByText('may have changed since the scan').waitFor();
    await expectEnabled(false);
    await clickButton(getZnodeDetailPane(page, '/plain'), 'Scan again');
    await expectEnabled(true);
    await suite.other.setAcl('/plain/b', [{ perms: 17, scheme: 'world', id: 'anyone' }]);
    await apply.click();
    await clickButton(page.getByRole('dialog'), 'Apply to 3 znodes');
    await getToast(page, 'Znodes changed: 2. Expected from the preview: 3.').waitFor();
    expect(await readPerms('/plain/b')).toEqual([17]);

    await clickTreeRowMenuItem(page, '/zookeeper', 'Set ACL recursively…');
    await page.getByText('The ACLs under /zookeeper could not be scanned').waitFor();
    await captureScreenshotVariants(app, page, 'acl-scan-failed');
  });

  test('warns of a lockout when saving a selection, and starts from safe values', async () => {
    const { page, app } = await openTree('/apps');
    await expandTreeRow(page, '/apps');
    await getTreeRow(page, '/apps/billing').click();
    for (const name of ['masked', 'public'])
      await getTreeRow(page, `/apps/${name}`).click({ modifiers: ['ControlOrMeta'] });
    await clickTreeRowMenuItem(page, '/apps/public', 'Set ACL…');
    const dialog = page.getByRole('dialog');
    await dialog.getByText('The selected znodes have different ACLs.').waitFor();
    await dialog.getByText('The first such znode is /apps/masked.').waitFor();
    await dialog.getByText('skipped: no ADMIN permission').waitFor();
    await clickButton(dialog, 'Add entry');
    await selectDropdownOption(dialog, 'Scheme of entry 1', 'world');
    await dialog.getByText('No client keeps ADMIN on 2 znodes.').waitFor();
    await captureScreenshotVariants(app, page, 'acl-selection');
    await checkbox(dialog, 'Admin permission for entry 1').click();
    await clickButton(dialog, 'Exclude 1 znode');
    await dialog.getByRole('button', { name: /^Change 1 z?node$/ }).click();
    await dialog.waitFor({ state: 'detached' });
    expect(await readPerms('/apps/public')).toEqual([17]);
    expect(await readPerms('/apps/billing')).toEqual([31, 31]);
  });
});
