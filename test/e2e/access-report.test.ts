/** Tests the access report in the window against Apache ZooKeeper. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshot, captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  getZnodeDetailPane,
  navigateToNode,
  selectDropdownOption,
  selectNodeTab,
  waitUntilConnected,
} from './support/workbench.ts';

const CREATE_TREE_SCRIPT = `
from kazoo.security import make_acl, make_digest_acl
keeper = make_digest_acl('keeper', 'of-keys', all=True)
readable = [keeper, make_acl('world', 'anyone', read=True)]
zk.create('/shop', acl=readable + [make_acl('ip', '10.0.0.0/8', read=True, write=True)])
zk.create('/shop/config', acl=readable)
zk.create('/shop/config/db-password', b'hunter2')
for name in ['card', 'bank', 'voucher', 'invoice', 'wallet']:
    zk.create('/shop/config/db-password/' + name, acl=readable)
zk.create('/shop/vault', acl=[keeper])
zk.create('/plain/a', makepath=True)
`;

describeWithPrerequisites(['java', 'zookeeper', 'chromium', 'kazoo'], 'the access report', () => {
  const suite = setUpBrowserSuite();

  test('it names the findings, filters by user, is exported and leads to the editor', async () => {
    await suite.other.run(CREATE_TREE_SCRIPT);
    const { page, app } = await suite.open(undefined, { readOnly: true });
    await waitUntilConnected(page);
    await clickTreeRowMenuItem(page, '/shop', 'Who has access…');
    const dialog = page.getByRole('dialog');
    await dialog.getByText('Anyone can delete 5 protected znodes').waitFor();
    await dialog.getByText('1 znode could not be read').waitFor();
    expect(await findAxeViolations(page)).toEqual([]);

    await selectDropdownOption(page, 'Show access of', 'ip:10.0.0.0/8');
    await dialog.getByRole('cell', { name: 'rw', exact: true }).waitFor();
    await captureScreenshotVariants(app, page, 'access-report');
    await page.setViewportSize({ width: 720, height: 700 });
    await captureScreenshot(page, 'access-report.narrow');
    await page.setViewportSize({ width: 1280, height: 800 });

    const download = page.waitForEvent('download');
    await dialog.getByRole('button', { name: 'Export' }).click();
    await page.getByRole('menuitem', { name: 'Save as CSV' }).click();
    expect(readFileSync(await (await download).path(), 'utf8').replaceAll('"', '')).toMatch(
      /incomplete,[^]*exposed,\/shop\/config\/db-password,[^]*acl,\/shop,.*,1,ip:10.0.0.0\/8,rw/,
    );

    await dialog.getByRole('button', { name: 'Open the parent’s ACL for /shop/config/db-password/bank' }).click();
    await page.getByRole('table', { name: 'ACL of /shop/config/db-password', exact: true }).waitFor();
    await captureScreenshotVariants(app, page, 'access-report.acl');

    // Returning shows the same report with its filter, and only the user scans again.
    await suite.other.run("zk.delete('/shop/config/db-password/wallet')");
    await page.getByRole('button', { name: 'Back to report' }).click();
    await dialog.getByText('This is the earlier report.').waitFor();
    await dialog.getByText('Anyone can delete 5 protected znodes').waitFor();
    await dialog.getByRole('cell', { name: 'rw', exact: true }).waitFor();
    await captureScreenshotVariants(app, page, 'access-report.earlier');
    await dialog.getByRole('button', { name: /again$/ }).click();
    await dialog.getByText('Anyone can delete 4 protected znodes').waitFor();
    expect(await dialog.getByText('This is the earlier report.').count()).toBe(0);

    await dialog.getByRole('button', { name: 'Open the ACL of /shop/vault', exact: true }).first().click();
    await getZnodeDetailPane(page, '/shop/vault').getByRole('button', { name: 'Back to report' }).waitFor();

    await navigateToNode(page, '/plain');
    await selectNodeTab(page, 'ACL');
    expect(await page.getByRole('button', { name: 'Back to report' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Who has access…' }).click();
    await dialog.getByText('No ACL protects /plain (2 znodes)').waitFor();
    await captureScreenshot(page, 'access-report.open');

    await suite.other.run("zk.delete('/plain', recursive=True)");
    await dialog.getByRole('button', { name: /again$/ }).click();
    await dialog.getByText('Cannot read the ACLs of /plain').waitFor();
    await captureScreenshot(page, 'access-report.failed');
    await dialog.getByRole('button', { name: 'Close' }).last().click();

    await page.keyboard.press('ControlOrMeta+Shift+F');
    await page.locator('input:focus').fill('acl ip:10.0.0.0/8');
    await page.keyboard.press('Enter');
    await page.getByText('digest:keeper:x:cdrwa, world:anyone:r, ip:10.0.0.0/8:rw').waitFor();
    await captureScreenshot(page, 'access-report.search');

    const api = await app.api();
    const { connectionId } = await api.call('connections.openFile', { file: suite.server.dataDir });
    const offline = await api.call('acl.report', { connectionId, path: '/shop', jobId: '' });
    api.close();
    expect(offline).toMatchObject({ scanned: 8, findings: { deletable: { count: 4 } }, incomplete: [] });
  });
});
