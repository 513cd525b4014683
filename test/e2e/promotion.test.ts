/** Tests in the browser, on an Apache server: copying from an open subtree to a protected one. */

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { chooseCopyTarget, getDifferenceRow, toggleReviewRow } from './support/activity.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { clickTreeRowMenuItem, getTreeRow, retryUntilPasses } from './support/workbench.ts';

const LOOPBACK = { perms: 31, scheme: 'ip', id: '127.0.0.1' };
/** Without ADMIN, the window cannot read the hash of this user. */
const HIDDEN = [
  { ...LOOPBACK, perms: 15 },
  { perms: 31, scheme: 'digest', id: 'admin:x1nq8J5GOJVPY6zgzhtTtA9izLc=' },
];

/** Whether no scrolling ancestor cuts off the element's top or bottom. */
const isInView = (locator: Locator): Promise<boolean> =>
  locator.evaluate(
    (element) =>
      new Promise<boolean>((resolve) => {
        const observer = new IntersectionObserver(([entry]) => {
          observer.disconnect();
          resolve(entry!.intersectionRect.height >= entry!.boundingClientRect.height - 1);
        });
        observer.observe(element);
      }),
  );

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'a promotion', () => {
  const suite = setUpBrowserSuite();

  async function compare(page: Page): Promise<void> {
    await getTreeRow(page, '/staging').waitFor();
    await clickTreeRowMenuItem(page, '/staging', 'Compare with…');
    const dialog = page.getByRole('dialog', { name: 'Compare staging' });
    await dialog.getByRole('combobox', { name: 'Path' }).fill('/prod');
    await dialog.getByRole('button', { name: 'Compare', exact: true }).click();
  }

  test("folds the ACLs, and gives new znodes their parent's or a stated ACL", async () => {
    const { other } = suite;
    for (const path of ['/staging', '/staging/vault']) await other.create(path);
    await other.create('/staging/features.json', '{"newCheckout": true, "limit": 5}');
    await other.create('/staging/fraud-rules.json', '{"maxAmount": 5000}');
    await other.create('/staging/log-level', 'debug');
    await other.create('/staging/vault/region', 'eu');
    await other.create('/prod', '', { acl: [LOOPBACK] });
    await other.create('/prod/features.json', '{"newCheckout": false, "limit": 9}', { acl: [LOOPBACK] });
    await other.create('/prod/log-level', 'warn', { acl: [LOOPBACK] });
    await other.create('/prod/vault', 'sealed', { acl: HIDDEN });

    const { page, app } = await suite.open();
    await compare(page);
    await page.getByText('6 differences', { exact: true }).waitFor();
    await page.getByRole('button', { name: '4 znodes differ in their ACLs' }).waitFor();
    await getDifferenceRow(page, 'vault').getByText('Data', { exact: true }).waitFor();
    await chooseCopyTarget(page, '/prod');
    for (const name of ['log-level', 'fraud-rules.json']) await toggleReviewRow(page, name);
    await getDifferenceRow(page, 'fraud-rules.json').getByText('Create it (parent’s ACL)').waitFor();
    await page.getByText('Now in /prod: does not exist').waitFor();
    await page.locator('.line-insert').first().waitFor();
    await captureScreenshotVariants(app, page, 'promotion');
    expect(await findAxeViolations(page)).toEqual([]);

    await toggleReviewRow(page, 'vault/region');
    await page.getByRole('button', { name: 'State ACL…' }).click();
    const dialog = page.getByRole('dialog', { name: 'ACL of new znodes' });
    await dialog.getByRole('textbox').fill('digest:admin:x:cdrwa');
    await page.keyboard.press('Enter');
    await dialog.getByText('Entry 1 needs the digest hash').waitFor();
    await captureScreenshotVariants(app, page, 'promotion-stated-acl');
    await dialog.getByRole('textbox').fill('ip:127.0.0.1:rw');
    await dialog.getByRole('button', { name: 'Use ACL' }).click();
    await getDifferenceRow(page, 'vault/region').getByText('Create it (stated ACL').waitFor();

    await toggleReviewRow(page, 'vault');
    await getDifferenceRow(page, 'vault').getByText('Overwrite the data', { exact: true }).waitFor();
    await other.set('/prod/features.json', '{"newCheckout": false, "limit": 10}');
    await toggleReviewRow(page, 'limit');
    const writeAnyway = page.getByRole('button', { name: 'Write anyway', disabled: false });
    await writeAnyway.waitFor();
    await page.setViewportSize({ width: 1280, height: 800 });
    await getDifferenceRow(page, 'fraud-rules.json').click();
    await retryUntilPasses(async () => expect(await isInView(page.locator('.line-insert').first())).toBe(true));
    await captureScreenshotVariants(app, page, 'promotion-busy');

    await page.getByRole('button', { name: 'Use source’s ACL' }).click();
    const hazard = page.getByText('1 new znode may be accessible');
    await hazard.waitFor();
    await page.setViewportSize({ width: 800, height: 600 });
    for (const button of [writeAnyway, page.locator('.review-footer .apply')]) {
      await retryUntilPasses(async () => {
        await button.scrollIntoViewIfNeeded();
        expect([await isInView(hazard), await isInView(button)]).toEqual([true, true]);
      });
    }
    await captureScreenshotVariants(app, page, 'promotion-narrow');
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.getByRole('button', { name: 'Use parent’s ACL' }).click();
    await hazard.waitFor({ state: 'detached' });

    await writeAnyway.click();
    await retryUntilPasses(async () => expect((await other.get('/prod/log-level')).data.toString()).toBe('debug'));
    const paths = ['log-level', 'fraud-rules.json', 'vault/region'];
    const acls = await Promise.all(paths.map(async (path) => (await other.getAcl(`/prod/${path}`)).acl));
    expect(acls).toEqual([[LOOPBACK], [LOOPBACK], [{ ...LOOPBACK, perms: 3 }]]);
  });
});
