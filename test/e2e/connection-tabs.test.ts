import { expect, test } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { listAvailableCommands } from './support/window-reuse.ts';
import { readDisplayedSessionId, retryUntilPasses, waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'connection tabs', () => {
  const suite = setUpBrowserSuite();

  test('show that production is writable, and lock, reconnect and edit their connection', async () => {
    const { page } = await suite.openShared(undefined, { environment: 'production', readOnly: false });
    await waitUntilConnected(page);
    const tab = page.locator('[data-connection-tab]');
    async function choose(name: string): Promise<void> {
      await tab.click({ button: 'right' });
      await page.getByRole('menuitem', { name }).click();
    }

    await tab.getByText('Writable').waitFor();
    expect(await listAvailableCommands(page)).toContain('lockConnection');
    await choose('Lock now');
    await tab.getByLabel('Read-only').waitFor();

    const session = await readDisplayedSessionId(page);
    await choose('Reconnect');
    await retryUntilPasses(async () => expect(await readDisplayedSessionId(page)).not.toBe(session));
    expect(await tab.getByText('Writable').count()).toBe(0);

    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await choose('Copy connection string');
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(suite.server.connectString);

    await choose('Edit connection…');
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  });

  test('keep the active one in view when another tab grows or the window shrinks', async () => {
    const { app, page } = await suite.openShared(undefined, { readOnly: true }, { width: 1366, height: 768 });
    await waitUntilConnected(page);
    const api = await app.api();
    const [{ connectionId = '', servers = [] } = {}] = await api.call('connections.list', {});
    await api.call('connections.allowWrites', { connectionId, allowed: true });
    const draft = { ...PROFILE_DEFAULTS, id: null, auth: [], connectString: servers.join() };
    for (const region of ['east', 'west', 'north', 'south']) {
      const { id: profileId } = await api.call('profiles.save', {
        ...draft,
        name: `orders-in-the-${region}-data-centre`,
      });
      await api.call('connections.open', { profileId });
    }
    const tab = page.locator('[data-connection-tab]', { hasText: 'south' });
    const measureHiddenPixels = () =>
      tab.evaluate((each) => each.getBoundingClientRect().right - each.parentElement!.getBoundingClientRect().right);
    const expectInView = () => retryUntilPasses(async () => expect(await measureHiddenPixels()).toBeLessThan(1));
    await tab.click();
    await expectInView();

    await api.call('connections.allowWrites', { connectionId, allowed: false });
    await page.locator('[data-connection-tab] .lock').waitFor();
    await expectInView();
    await page.setViewportSize({ width: 1100, height: 768 });
    await expectInView();
  });
});
