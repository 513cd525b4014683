/** Tests a restore and its undo in the browser, while an application writes to an Apache server ten times a second. */

import { expect, onTestFinished, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { getReview } from './support/activity.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { reviewSnapshot } from './support/history.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { clickTreeRowMenuItem, navigateToNode, retryUntilPasses, selectDropdownOption } from './support/workbench.ts';

const CREATE = `
for name in ['limit', 'p0', 'p1', 'p2']: zk.create('/state/' + name, b'saved', makepath=True)
`;
/** The writer ends with the znode /running. */
const START_WRITER = `
import threading, time
def write(zk=zk, time=time):
    n = 0
    while zk.exists('/running'):
        n += 1
        zk.set('/state/p%d' % (n % 3), b'%d' % n)
        time.sleep(0.1)
zk.create('/running')
zk.set('/state/limit', b'broken')
threading.Thread(target=write, daemon=True).start()
`;

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'a busy target', () => {
  const suite = setUpBrowserSuite();
  const readLimit = () => suite.other.run("result = zk.get('/state/limit')[0].decode()", null);
  const readVersion = () => suite.other.run("result = zk.exists('/state/p0').version", null);

  async function waitForWrite(): Promise<void> {
    const version = await readVersion();
    await retryUntilPasses(async () => expect(await readVersion()).not.toBe(version));
  }

  test('a restore and its undo each take one refusal', async () => {
    await suite.other.run(CREATE, null);
    const { page, app } = await suite.open(`127.0.0.1:${suite.server.clientPort}`, {}, { width: 1000, height: 700 });
    await navigateToNode(page, '/state');
    await clickTreeRowMenuItem(page, '/state', 'Take snapshot');
    await page.getByRole('button', { name: 'Add name…' }).waitFor();
    await suite.other.run(START_WRITER, null);
    onTestFinished(async () => void (await suite.other.run("zk.delete('/running')", null)));
    await waitForWrite();
    await waitForWrite();

    await reviewSnapshot(page, '/state');
    const review = getReview(page);
    await review.getByText('Atomic', { exact: true }).waitFor();
    await waitForWrite();
    await review.getByRole('button', { name: 'Restore 4 znodes' }).click();
    await review.getByText(/^Nothing was written, because \d selected znodes? ha/).waitFor();
    expect(await readLimit()).toBe('broken');
    await captureScreenshotVariants(app, page, 'busy-review');
    expect(await findAxeViolations(page)).toEqual([]);

    await review.getByRole('button', { name: 'Write anyway' }).click();
    await review.waitFor({ state: 'detached' });
    expect(await readLimit()).toBe('saved');

    await waitForWrite();
    await page.getByRole('tree').press('ControlOrMeta+z');
    const dialog = page.getByRole('dialog');
    await selectDropdownOption(dialog, 'If a znode was changed later', 'Overwrite');
    await dialog.getByRole('button', { name: 'Undo 4 changes' }).click({ trial: true });
    await waitForWrite();
    await dialog.getByRole('button', { name: 'Undo 4 changes' }).click();
    await dialog.getByText(/changed after the preview/).waitFor();
    expect(await readLimit()).toBe('saved');
    await captureScreenshotVariants(app, page, 'busy-undo');

    await dialog.getByRole('button', { name: 'Write anyway' }).click();
    await dialog.waitFor({ state: 'detached' });
    await retryUntilPasses(async () => expect(await readLimit()).toBe('broken'));
  });
});
