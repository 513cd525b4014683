/**
 * Tests the Lab's controls in a browser, on three real servers. The walkthroughs are tested in the files named
 * lab-walkthroughs*.
 */

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  closeAppPages,
  captureScreenshotVariants,
  openAppPage,
  captureScreenshotOnFailure,
} from './support/browser.ts';
import { getStatusLine, getViewSummary } from './support/workbench.ts';

const TEST_MS = 180_000;
const POLL = { timeout: 15_000 };
let app: WebAppProcess;
let page: Page;

const clickButton = (name: string) => page.getByRole('button', { name, exact: true }).click();
const clickMenuItem = (name: string) => page.getByRole('menuitem', { name }).click();
const card = (id: number) => page.getByRole('group', { name: `Server ${id}` });
const clickCardButton = (id: number, name: string) => card(id).getByRole('button', { name }).click();
const clickServerMenuItem = (id: number, name: string) => clickCardButton(id, 'More…').then(() => clickMenuItem(name));
const clickEnsembleMenuItem = (name: string) => clickButton('Ensemble…').then(() => clickMenuItem(name));
const waitForEvent = (text: string | RegExp) =>
  page.getByRole('list', { name: 'Events, newest first' }).getByText(text).first().waitFor();
const waitForSummary = (text: string | RegExp) =>
  page.getByRole('list', { name: 'Summary' }).getByText(text).first().waitFor();
const uploadFile = async (button: string, name: string, buffer: Buffer): Promise<void> => {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), clickButton(button)]);
  await chooser.setFiles({ name, buffer, mimeType: 'text/plain' });
};
const listServers = async () =>
  (await (await app.api()).call('localEnsemble.list', {})).flatMap((localEnsemble) => localEnsemble.servers);
const waitForServing = (count: string) => getViewSummary(page, `${count} online`).waitFor();

/** Runs the first step of the observer walkthrough, which adds an observer. */
async function startObserverWalkthrough(): Promise<void> {
  await clickButton('Observers');
  await page.getByRole('radio').first().check();
  await clickButton('Run step');
  await page.locator('.verdict').waitFor();
}

describeWithPrerequisites(['chromium'], 'the Lab', () => {
  captureScreenshotOnFailure(() => page);
  beforeAll(async () => {
    app = await startWebApp(null);
    ({ page } = await openAppPage(app.url));
    page.setDefaultTimeout(45_000);
    await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Lab' }).click();
    await clickButton('Protocol comparison');
    await page.getByRole('region', { name: 'Paxos', exact: true }).waitFor();
    await clickButton('Back to Lab');
    await clickButton('Open Lab');
    await waitForServing('3 of 3');
  }, TEST_MS);
  afterAll(async () => {
    await closeAppPages();
    await app?.stop();
  });

  test(
    'removes the observer when its walkthrough is left early, and reports an unexpected crash',
    async () => {
      await startObserverWalkthrough();
      await waitForServing('4 of 4');
      expect(await card(1).getByRole('button', { name: 'Kill' }).isDisabled()).toBe(true);
      await page.getByText('Your answer: The observer rejects').waitFor();
      await page.getByRole('treeitem', { name: 'walkthrough', expanded: true }).waitFor();
      await clickButton('Exit walkthrough');
      await waitForServing('3 of 3');
      await page.getByRole('treeitem', { name: 'walkthrough' }).waitFor({ state: 'detached' });
      process.kill((await listServers())[0]!.pid!, 'SIGKILL');
      await waitForEvent('Server 1 has exited unexpectedly (SIGKILL).');
      await clickCardButton(1, 'Start');
      await waitForServing('3 of 3');
    },
    TEST_MS,
  );

  test(
    'shows the write that a killed server missed after it restarts',
    async () => {
      await clickCardButton(1, 'Kill');
      await waitForServing('2 of 3');
      await waitForSummary('Server 1 is killed.');
      await clickCardButton(2, 'Write');
      await waitForEvent(/commits create \/lab\/via2-.*ACKs from servers 2, 3/);
      await clickCardButton(1, 'Start');
      await waitForEvent(/Server 1 is behind.*Missed transactions: .*\/lab\/via2-/);
      await waitForSummary('Missed transactions');
      const findClippedLabels = (chart: Element) =>
        [...chart.querySelectorAll('text')]
          .map((text) => text.getBoundingClientRect())
          .filter(({ left }) => left < chart.getBoundingClientRect().left);
      await expect.poll(() => page.locator('.chart .scroller').evaluate(findClippedLabels), POLL).toEqual([]);
      expect(await page.locator('.legend').innerText()).toMatch(/other message[^]*◆ event/);
      await clickCardButton(1, 'Pause');
      await card(1).getByText('paused').waitFor();
      await clickCardButton(1, 'Resume');
      await clickServerMenuItem(1, 'Stop gracefully');
      await card(1).getByText('stopped').waitFor();
      await clickEnsembleMenuItem('Clear all faults');
      await waitForServing('3 of 3');
      const api = await app.api();
      const [{ connectionId = '' } = {}] = await api.call('connections.list', {});
      expect((await api.call('health.state', { connectionId })).alerts.map(({ code }) => code)).not.toContain(
        'elections',
      );
      expect(await findAxeViolations(page)).toEqual([]);
    },
    TEST_MS,
  );

  test(
    'shows that a write to an isolated leader is proposed and lost, while the majority commits its write',
    async () => {
      const oldLeader = Number(/\d/.exec(await getViewSummary(page, ' online').innerText())?.[0]);
      const others = [1, 2, 3].filter((id) => id !== oldLeader);
      const cardBox = await card(1).boundingBox();
      for (const id of others)
        await clickButton(`Cut link between ${Math.min(id, oldLeader)} and ${Math.max(id, oldLeader)}`);
      await clickCardButton(oldLeader, 'Write');
      await clickCardButton(1, 'Write');
      await page.getByText(`Waiting for a response: writer${oldLeader}, writer1`).waitFor();
      await waitForEvent(new RegExp(`proposes create /lab/via${oldLeader}-.*is not committed`));
      await card(oldLeader)
        .getByText(/applied …\w+, logged …/)
        .waitFor();
      expect((await card(1).boundingBox())?.y).toBe(cardBox?.y);
      await captureScreenshotVariants(app, page, 'lab-waiting');
      await waitForEvent('commits create /lab/via1-');
      await waitForEvent('the client cannot know whether the request succeeded');
      await waitForSummary('ConnectionLoss');
      await clickButton('Heal all links');
      await waitForEvent(new RegExp(`Discarded proposals: .*create /lab/via${oldLeader}-.*writes are lost`));
      await waitForServing('3 of 3');
      expect(await page.locator('.page .error-note').allInnerTexts()).toEqual([]);
      await captureScreenshotVariants(app, page, 'lab-lost');
    },
    TEST_MS,
  );

  test(
    'records link faults as a script, and steps through, saves and reopens the timeline',
    async () => {
      await clickServerMenuItem(1, 'Add 200 ms delay');
      await clickServerMenuItem(1, 'Drop 20%');
      await page.getByText('200 ms 20%').first().waitFor();
      await clickServerMenuItem(1, 'Isolate');
      await card(1).getByText('isolated').waitFor();
      await captureScreenshotVariants(app, page, 'lab-cut');
      await clickButton('Restore link between 1 and 2');
      await clickServerMenuItem(1, 'Reconnect');
      await clickButton('Cut link between 1 and 3');
      await clickEnsembleMenuItem('Partition servers into (1) and (2,3)');
      await clickButton('Heal all links');
      await clickButton('Script…');
      const script = page.getByRole('textbox', { name: 'Script' });
      await expect
        .poll(() => script.inputValue(), { timeout: 30_000 })
        .toMatch(
          /kill (followerB)\n[^]*stop \1\n[^]*start \1\n[^]*cut \1 ([a-z]+[A-Z])\n[^]*partition \1 [a-z]+[A-Z],\2\n[^]*heal\n/,
        );
      await script.fill('name follower as one\nname follower as other\nslow one other 1ms\nwait 2s\nheal');
      // Run the script twice, to check that the second run can assign the same server names again.
      for (let run = 0; run < 2; run++) {
        await clickButton('Run');
        await page.getByText('Step 4 of 5: wait 2s').waitFor();
        await page.getByText('The script finished').waitFor();
        await clickButton('Script…');
      }
      await uploadFile('Open…', 'notepad.lab', Buffer.from('\ufeffkill nobody', 'utf16le'));
      await expect.poll(() => script.inputValue(), POLL).toBe('kill nobody');
      await clickButton('Run');
      await page.getByRole('dialog').getByText('the name “nobody” is not defined').waitFor();
      await captureScreenshotVariants(app, page, 'lab-script');
      await page.keyboard.press('Escape');
      await page.getByRole('button', { name: 'The network is partitioned' }).click();
      await page.getByText(/Timeline paused at .*the servers keep running/).waitFor();
      expect(await page.locator('.names .role').count()).toBe(3);
      const selectedEvent = page.getByRole('region', { name: 'Lab', exact: true }).locator('.sentence');
      await clickButton('Previous event');
      expect(await selectedEvent.innerText()).not.toContain('partitioned');
      await clickButton('Next event');
      expect(await selectedEvent.innerText()).toContain('partitioned');
      await clickButton('Resume timeline');
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        clickButton('Save…').then(() => clickMenuItem('Save as trace')),
      ]);
      await uploadFile('Open trace…', 'lab.txt', Buffer.from('Server 1 is killed.'));
      const errorAlert = page.getByRole('alert').filter({ hasText: 'the file contains no events' });
      expect(await errorAlert.innerText()).toMatch(/^This file is not a Lab trace\s+the file contains/);
      await expect
        .poll(
          () =>
            errorAlert.evaluate(
              (note) => note.getBoundingClientRect().top > 100 && note.getBoundingClientRect().bottom < innerHeight,
            ),
          POLL,
        )
        .toBe(true);
      await uploadFile('Open trace…', 'kept.ndjson', readFileSync(await download.path()));
      await getViewSummary(page, 'Trace: kept.ndjson').waitFor();
      await waitForEvent(/commits createSession for writer2/);
      await waitForSummary('All network links are healed.');
      expect(await page.getByText('invalid').count()).toBe(0);
      await captureScreenshotVariants(app, page, 'lab-saved');
      await clickButton('Back to Lab');
    },
    TEST_MS,
  );

  test(
    'adds and removes servers, and closes the Lab',
    async () => {
      await clickEnsembleMenuItem('Add server');
      await waitForServing('4 of 4');
      await clickServerMenuItem(1, 'Remove server');
      await clickButton('Remove server');
      await waitForServing('3 of 3');
      await clickEnsembleMenuItem('Add observer');
      await card(5).getByText('observer').waitFor();
      expect(await card(1).count()).toBe(0);
      const addresses = (await listServers()).map(({ clientPort }) => `127.0.0.1:${clientPort}`);
      const api = await app.api();
      await expect
        .poll(() => api.call('connections.list', {}), { timeout: 10_000 })
        .toMatchObject([{ servers: addresses, outdated: false }]);
      expect(await page.locator('.board').evaluate((board) => board.scrollWidth - board.clientWidth)).toBe(0);
      await waitForEvent('Server 5 has no data yet');
      await getStatusLine(page).getByText('Observer').first().waitFor({ state: 'attached' });
      await captureScreenshotVariants(app, page, 'lab-observer');
      await page.getByRole('tab', { name: 'Overview' }).click();
      const overview = page.getByRole('region', { name: 'Overview', exact: true });
      await overview.getByText('3 of 3 servers online.').waitFor();
      await overview.getByText('1 observer online').waitFor();
      await captureScreenshotVariants(app, page, 'lab-overview');
      const getFontSynthesisStyle = (lang: string) =>
        page.evaluate((to) => {
          document.documentElement.lang = to;
          return getComputedStyle(document.body).getPropertyValue('font-synthesis-style');
        }, lang);
      expect([await getFontSynthesisStyle('zh-CN'), await getFontSynthesisStyle('en')]).toEqual(['none', 'auto']);
      await clickButton('Lab is open');
      await clickButton('Close Lab');
      await page.getByRole('button', { name: 'Open Lab' }).click({ trial: true });
      expect(await page.getByRole('button', { name: 'Lab is open' }).count()).toBe(0);
      await captureScreenshotVariants(app, page, 'lab-closed');
    },
    TEST_MS,
  );

  test(
    'stops all servers and removes the observer from zoo.cfg when the app exits during a walkthrough',
    async () => {
      await clickButton('Open Lab');
      await waitForServing('4 of 4');
      await startObserverWalkthrough();
      const [localEnsemble] = await (await app.api()).call('localEnsemble.list', {});
      const { configFile, config } = await (
        await app.api()
      ).call('localEnsemble.files', { ensembleId: localEnsemble!.ensembleId, serverId: 2 });
      expect(config).toContain('server.6');
      expect(await app.end(), app.getOutput()).toBe(0);
      for (const { pid } of localEnsemble!.servers) expect(() => process.kill(pid!, 0)).toThrow('ESRCH');
      expect(readFileSync(configFile, 'utf8').match(/^server\.\d/gm)).toEqual([
        'server.2',
        'server.3',
        'server.4',
        'server.5',
      ]);
    },
    TEST_MS,
  );
});
