/** The lab's controls in a browser, on three real servers. The lab-walkthroughs files run the walkthroughs. */

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeWith } from '../support/requirements.ts';
import { axeFindings } from './support/accessible.ts';
import { startApp, type WebApp } from './support/app.ts';
import { closePages, gallery, openPage, shotWhenFailed } from './support/browser.ts';

const TEST_MS = 180_000;
const POLL = { timeout: 15_000 };
let app: WebApp;
let page: Page;

const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
const item = (name: string) => page.getByRole('menuitem', { name }).click();
const card = (id: number) => page.getByRole('group', { name: `Server ${id}` });
const onCard = (id: number, name: string) => card(id).getByRole('button', { name }).click();
const more = (id: number, name: string) => onCard(id, 'More…').then(() => item(name));
const ensemble = (name: string) => press('Ensemble…').then(() => item(name));
const told = (text: string | RegExp) =>
  page.getByRole('list', { name: 'What happened' }).getByText(text).first().waitFor();
const inShort = (text: string | RegExp) =>
  page.getByRole('list', { name: 'In short' }).getByText(text).first().waitFor();
const choose = async (button: string, name: string, buffer: Buffer): Promise<void> => {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(button)]);
  await chooser.setFiles({ name, buffer, mimeType: 'text/plain' });
};
const servers = async () => (await (await app.api()).call('localEnsemble.list', {})).flatMap((lab) => lab.servers);
const serving = (count: string) => page.getByRole('heading', { name: `${count} servers serve` }).waitFor();

/** The first step of the walkthrough that adds one. */
async function inviteObserver(): Promise<void> {
  await press('Observers');
  await page.getByRole('radio').first().check();
  await press('Try it');
  await page.locator('.verdict').waitFor();
}

describeWith(['chromium'], 'the lab', () => {
  shotWhenFailed(() => page);
  beforeAll(async () => {
    app = await startApp(null);
    ({ page } = await openPage(app.url));
    page.setDefaultTimeout(45_000);
    await press('Learn how it works');
    await press('Open the lab');
    await serving('3 of 3');
  }, TEST_MS);
  afterAll(async () => {
    await closePages();
    await app?.stop();
  });

  test(
    'a walkthrough that is left early takes its observer along; a crash is told',
    async () => {
      await inviteObserver();
      await serving('4 of 4');
      expect(await card(1).getByRole('button', { name: 'Kill' }).isDisabled()).toBe(true);
      await page.getByText('You guessed: It refuses').waitFor();
      await page.getByRole('treeitem', { name: 'walkthrough', expanded: true }).waitFor();
      await press('Leave');
      await serving('3 of 3');
      await page.getByRole('treeitem', { name: 'walkthrough' }).waitFor({ state: 'detached' });
      process.kill((await servers())[0]!.pid!, 'SIGKILL');
      await told('Server 1 has crashed, by no switch of the lab: SIGKILL.');
      await onCard(1, 'Start');
      await serving('3 of 3');
    },
    TEST_MS,
  );

  test(
    'switches of a server: it is killed, misses a write, and is told what it missed',
    async () => {
      await onCard(1, 'Kill');
      await serving('2 of 3');
      await inShort('Server 1 is killed.');
      await onCard(2, 'Write');
      await told(/commits create \/lab\/via2-.*servers 2, 3 have it/);
      await onCard(1, 'Start');
      await told(/Server 1 is behind.*It missed: .*\/lab\/via2-/);
      await inShort('It missed');
      const halfWords = (chart: Element) =>
        [...chart.querySelectorAll('text')]
          .map((text) => text.getBoundingClientRect())
          .filter(({ left }) => left < chart.getBoundingClientRect().left);
      await expect.poll(() => page.locator('.chart .scroller').evaluate(halfWords), POLL).toEqual([]);
      expect(await page.locator('.legend').innerText()).toMatch(/other message[^]*◆ event/);
      await onCard(1, 'Pause');
      await card(1).getByText('paused').waitFor();
      await onCard(1, 'Resume');
      await more(1, 'Stop cleanly');
      await card(1).getByText('stopped').waitFor();
      await ensemble('Start and mend everything');
      await serving('3 of 3');
      const api = await app.api();
      const [{ connectionId = '' } = {}] = await api.call('connections.list', {});
      expect((await api.call('health.state', { connectionId })).alarms.map(({ code }) => code)).not.toContain(
        'elections',
      );
      expect(await axeFindings(page)).toEqual([]);
    },
    TEST_MS,
  );

  test(
    'switches at a leader that is cut off: its write is proposed and lost, that of the others counts',
    async () => {
      const old = Number(/\d/.exec(await page.getByRole('heading', { name: 'servers serve' }).innerText())?.[0]);
      const others = [1, 2, 3].filter((id) => id !== old);
      const place = await card(1).boundingBox();
      for (const id of others) await press(`Cut the line between ${Math.min(id, old)} and ${Math.max(id, old)}`);
      await onCard(old, 'Write');
      await onCard(1, 'Write');
      await page.getByText(`No answer yet: writer${old}, writer1`).waitFor();
      await told(new RegExp(`proposes create /lab/via${old}-.*does not count as written`));
      await card(old)
        .getByText(/applied …\w+, logged …/)
        .waitFor();
      expect((await card(1).boundingBox())?.y).toBe(place?.y);
      await gallery(app, page, 'lab-waiting');
      await told('commits create /lab/via1-');
      await told('the client cannot know whether it was done');
      await inShort('ConnectionLoss');
      await press('Mend all lines');
      await told(new RegExp(`It throws away: .*create /lab/via${old}-.*That is lost`));
      await serving('3 of 3');
      expect(await page.locator('.page .error-note').allInnerTexts()).toEqual([]);
      await gallery(app, page, 'lab-lost');
    },
    TEST_MS,
  );

  test(
    'switches of lines become a script; the lanes step, are saved and opened again',
    async () => {
      await more(1, 'Slow down by 200 ms');
      await more(1, 'Lose 20%');
      await page.getByText('200 ms 20%').first().waitFor();
      await more(1, 'Cut all its lines');
      await card(1).getByText('cut off').waitFor();
      await gallery(app, page, 'lab-cut');
      await press('Mend the line between 1 and 2');
      await more(1, 'Mend its lines');
      await press('Cut the line between 1 and 3');
      await ensemble('Part in two: 1 and 2,3');
      await press('Mend all lines');
      await press('Script…');
      const script = page.getByRole('textbox', { name: 'Script' });
      await expect
        .poll(() => script.inputValue(), { timeout: 30_000 })
        .toMatch(
          /kill (followerB)\n[^]*stop \1\n[^]*start \1\n[^]*cut \1 ([a-z]+[A-Z])\n[^]*partition \1 [a-z]+[A-Z],\2\n[^]*heal\n/,
        );
      await script.fill('name follower as one\nname follower as other\nslow one other 1ms\nwait 2s\nheal');
      // The second time the names are taken already.
      for (let run = 0; run < 2; run++) {
        await press('Run');
        await page.getByText('Step 4 of 5: wait 2s').waitFor();
        await page.getByText('The script ran to its end').waitFor();
        await press('Script…');
      }
      await choose('Open…', 'notepad.lab', Buffer.from('\ufeffkill nobody', 'utf16le'));
      await expect.poll(() => script.inputValue(), POLL).toBe('kill nobody');
      await press('Run');
      await page.getByRole('dialog').getByText('nobody is called nobody').waitFor();
      await gallery(app, page, 'lab-script');
      await page.keyboard.press('Escape');
      await page.getByRole('button', { name: 'The ensemble is parted' }).click();
      await page.getByText(/Paused at .*the servers go on/).waitFor();
      expect(await page.locator('.names .role').count()).toBe(3);
      await press('One event back');
      expect(await page.locator('.page .sentence').innerText()).not.toContain('parted');
      await press('One event on');
      expect(await page.locator('.page .sentence').innerText()).toContain('parted');
      await press('Go on live');
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        press('Save…').then(() => item('As events')),
      ]);
      await choose('Open saved lanes…', 'lab.txt', Buffer.from('Server 1 is killed.'));
      const refusal = page.getByRole('alert').filter({ hasText: 'no line of it is an event' });
      expect(await refusal.innerText()).toMatch(/^This file cannot be shown as lanes\s+no line/);
      await expect
        .poll(
          () =>
            refusal.evaluate(
              (note) => note.getBoundingClientRect().top > 100 && note.getBoundingClientRect().bottom < innerHeight,
            ),
          POLL,
        )
        .toBe(true);
      await choose('Open saved lanes…', 'kept.ndjson', readFileSync(await download.path()));
      await page.getByRole('heading', { name: 'The lanes of kept.ndjson' }).waitFor();
      await told(/commits createSession of writer2/);
      await inShort('All lines are mended.');
      expect(await page.getByText('not understood').count()).toBe(0);
      await gallery(app, page, 'lab-saved');
      await press('Back to the lab');
    },
    TEST_MS,
  );

  test(
    'switches of the ensemble: members come and go, and the lab is closed',
    async () => {
      await ensemble('Add a server');
      await serving('4 of 4');
      await more(1, 'Take away');
      await press('Take away');
      await serving('3 of 3');
      await ensemble('Add an observer');
      await card(5).getByText('observer').waitFor();
      expect(await card(1).count()).toBe(0);
      const addresses = (await servers()).map(({ clientPort }) => `127.0.0.1:${clientPort}`);
      const api = await app.api();
      await expect
        .poll(() => api.call('connections.list', {}), { timeout: 10_000 })
        .toMatchObject([{ servers: addresses, outdated: false }]);
      expect(await page.locator('.board').evaluate((board) => board.scrollWidth - board.clientWidth)).toBe(0);
      await told('Server 5 has no data yet');
      await page.getByText('plus 1 observer').first().waitFor();
      await gallery(app, page, 'lab-observer');
      await page.getByRole('tab', { name: 'Overview' }).click();
      await page.getByText('3 of 3 servers that vote are up, and 1 observer').waitFor();
      await gallery(app, page, 'lab-overview');
      const slantIn = (lang: string) =>
        page.evaluate((to) => {
          document.documentElement.lang = to;
          return getComputedStyle(document.body).getPropertyValue('font-synthesis-style');
        }, lang);
      expect([await slantIn('zh-CN'), await slantIn('en')]).toEqual(['none', 'auto']);
      await press('The lab is open');
      await press('Close the lab');
      await page.getByRole('button', { name: 'Open the lab' }).click({ trial: true });
      expect(await page.getByRole('button', { name: 'The lab is open' }).count()).toBe(0);
      await gallery(app, page, 'lab-closed');
    },
    TEST_MS,
  );

  test(
    'the app ends within a walkthrough: no server runs on, and its observer is gone from zoo.cfg',
    async () => {
      await press('Open the lab');
      await serving('4 of 4');
      await inviteObserver();
      const [lab] = await (await app.api()).call('localEnsemble.list', {});
      const { configFile, config } = await (await app.api()).call('localEnsemble.files', { labId: lab!.labId, serverId: 2 });
      expect(config).toContain('server.6');
      expect(await app.end(), app.printed()).toBe(0);
      for (const { pid } of lab!.servers) expect(() => process.kill(pid!, 0)).toThrow('ESRCH');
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
