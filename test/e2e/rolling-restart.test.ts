/** Tests the stop checks and the Rolling restart view. */

import type { Route } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { startEmbeddedEnsemble } from '../support/embedded.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotVariants, closeAppPages, openAppPage } from './support/browser.ts';
import { getClusterServerRow, openClusterView } from './support/cluster.ts';
import { readDisplayedSessionId, waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['chromium'], 'a rolling restart in the window', () => {
  test('stops at a failed command, resumes without one, and asks before it restarts the leader', async () => {
    const app = await startWebApp(null);
    onTestFinished(() => closeAppPages().then(() => app.stop()));
    const api = await app.api();
    const listServers = async () => (await api.call('localEnsemble.list', {}))[0]!;
    const { ensembleId, servers: before } = await listServers();
    const { page, complaints } = await openAppPage(app.url, { width: 1440, height: 900 });
    await waitUntilConnected(page);
    const sessionId = await readDisplayedSessionId(page);
    const getRow = (index: number) => getClusterServerRow(page, `127.0.0.1:${before[index]!.clientPort}`);

    // The column must not be blank while its code loads.
    const cellCode = new Promise<Route>((resolve) => void page.route(/StopVerdictCell.*\.js/, resolve, { times: 1 }));
    const cluster = await openClusterView(page);
    const heldRequest = await cellCode;
    await getRow(0).getByText('Checking…').waitFor();
    await heldRequest.continue();
    await getRow(0).getByText('Yes', { exact: true }).waitFor();
    const followerIndex = (await listServers()).servers.findIndex(({ role }) => role === 'follower');
    await api.call('localEnsemble.killServer', { ensembleId, serverId: followerIndex + 1 });
    await getRow((followerIndex + 1) % 3)
      .getByText('No', { exact: true })
      .waitFor();
    expect(await getRow(followerIndex).getByText('Yes', { exact: true }).count()).toBe(0);
    await getRow((followerIndex + 1) % 3)
      .getByRole('button', { name: 'No', exact: true })
      .click();
    await page.getByRole('dialog').getByText('only 1 of 3 voters would remain').waitFor();
    await page
      .getByRole('dialog')
      .getByText(`Server ${followerIndex + 1} is not serving requests`)
      .waitFor();
    await captureScreenshotVariants(app, page, 'stop-checks');
    await page.keyboard.press('Escape');

    await cluster.getByRole('button', { name: 'Rolling restart…' }).click();
    const view = page.getByRole('region', { name: 'Rolling restart', exact: true });
    await view.getByText('Ready to restart 3 servers').waitFor();
    await captureScreenshotVariants(app, page, 'restart-ready');
    await page.getByRole('radio', { name: 'Command' }).click();
    await page.getByLabel('Restart command').fill('echo cannot reach {host} {id} && exit 7');
    await page.getByLabel('Stay synced for (seconds)').fill('0');
    await view.getByRole('button', { name: 'Start rolling restart' }).click();
    await view.getByText('Stopped at step 1 of 3.').waitFor();
    await view.getByRole('button', { name: 'Show output' }).click();
    await view.locator('pre').getByText('cannot reach 127.0.0.1').waitFor();
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'restart-failed');

    await page.getByRole('radio', { name: 'Automatic' }).click();
    await view.getByRole('button', { name: 'Resume' }).click();
    await view.getByRole('button', { name: 'Restart leader' }).click({ timeout: 60_000 });
    await view.getByText('All 3 servers were restarted.').waitFor({ timeout: 60_000 });
    const { servers: after } = await listServers();
    expect(after.map(({ pid }, index) => pid !== null && pid !== before[index]!.pid)).toEqual([true, true, true]);
    await waitUntilConnected(page);
    expect(await readDisplayedSessionId(page)).toBe(sessionId);
    await captureScreenshotVariants(app, page, 'restart-done');
    expect(complaints).toEqual([]);

    await view.getByRole('button', { name: 'Plan another restart' }).click();
    await page.getByRole('radio', { name: 'Manual' }).click();
    await view.getByRole('button', { name: 'Start rolling restart' }).click();
    const request = await view.getByText(/^Restart .* \(myid \d\) now\.$/).innerText();
    await view.getByRole('button', { name: 'Pause after this step' }).click();
    await captureScreenshotVariants(app, page, 'restart-running');
    await api.call('localEnsemble.restartServer', { ensembleId, serverId: Number(/myid (\d)/.exec(request)?.[1]) });
    await view.getByText('Paused before step 2 of 3.').waitFor({ timeout: 60_000 });
    await view.getByRole('button', { name: 'Abort…' }).click();
    await page.getByRole('alertdialog').getByRole('button', { name: 'Abort' }).click();
    await view.getByText('Aborted at step 2 of 3.').waitFor();
    expect(complaints).toEqual([]);
  }, 240_000);

  test('the plan and the command skip a dead observer on request, and Sessions counts only clients', async () => {
    await using ensemble = await startEmbeddedEnsemble({
      servers: 3,
      observers: 1,
      config: { '4lw.commands.whitelist': 'srvr' },
    });
    await ensemble.server(4).kill();
    const app = await startWebApp(ensemble.connectString);
    onTestFinished(() => closeAppPages().then(() => app.stop()));
    const { page } = await openAppPage(app.url);
    await waitUntilConnected(page);
    await (await openClusterView(page)).getByRole('button', { name: 'Rolling restart…' }).click();
    const view = page.getByRole('region', { name: 'Rolling restart', exact: true });
    const checkbox = page.getByRole('checkbox', { name: 'Skip offline observers' });
    await view.getByText('Observer 4 is offline or was not found. To leave it out').waitFor();
    await checkbox.click();
    await view.getByText('Ready to restart 3 servers').waitFor();
    await view.getByText('and will be skipped').waitFor();
    await checkbox.click();
    await view.getByText('Ready to restart 4 servers').waitFor();
    // Each server also counts the connection of the query, which is not a client.
    await page.getByRole('navigation').getByRole('button', { name: 'Sessions' }).click();
    await page.getByText(/^At least 1 connected client,/).waitFor();

    const home = createTemporaryDirectory();
    onTestFinished(() => removeTemporaryDirectory(home));
    const cli = spawnCli(home, ['cluster', 'restart', ensemble.connectString, '--dry-run', '--skip-offline-observers']);
    expect(await cli.ended, cli.err()).toBe(0);
    expect(cli.err()).toContain('were not found: 4. They are skipped');
  });
});
