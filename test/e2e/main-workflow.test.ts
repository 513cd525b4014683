/**
 * The journey: an operator's ordinary day in one window, with the mouse, on the production rig. The jobs build on each
 * other. Each checks the stored bytes, and lists the questions that it asks.
 */

import type { Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { formatAcl } from '#core/model/acl.ts';
import { connect, type ZooKeeper } from '#hosts/library/client.ts';
import { ORDINARY_VALUES } from '../support/ordinary-values.ts';
import { hashDigestCredentials } from '../support/production-rig-tree.ts';
import { RIG_USERS, startProductionRig, type ProductionRig } from '../support/production-rig.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { getActivityRows, getReview, openActivity, toggleReviewRow } from './support/activity.ts';
import { captureScreenshot, captureScreenshotOnFailure } from './support/browser.ts';
import { getClusterServerRow, openClusterView } from './support/cluster.ts';
import { getTimeStrip, openHistory, reviewSnapshot } from './support/history.ts';
import { openJourneyWindow, recordQuestions, type JourneyWindow } from './support/journey.ts';
import {
  clickTreeRowMenuItem,
  doubleClickEditorText,
  expandTreeRow,
  fillConnectionDialog,
  getConnectionTab,
  getEditedBadge,
  getSaveButton,
  getStatusLine,
  getTreeRow,
  getZnodeDetailPane,
  navigateToNode,
  readDisplayedSessionId,
  retryUntilPasses,
  selectDropdownOption,
  selectNodeTab,
  waitForEditorText,
  waitUntilConnected,
  getToast,
} from './support/workbench.ts';

const PROPERTIES = '/config/orders/db.properties';
const CRLF = '/config/orders/db-crlf.properties';
const ONE_LINE_JSON = '/config/orders/app.json';
const YAML = '/config/token-service/application.yml';
const XML = '/config/orders/ds.xml';
const CREATED = '/config/orders/banner';
const RENAMED = '/config/orders/greeting';
const FLAG = '/config/flags/checkout';
const COPIED = '/config/flags/welcome';
const OPERATOR = `digest:${hashDigestCredentials(RIG_USERS.operator)}`;

let rig: ProductionRig;
let other: ZooKeeper;
let opened: JourneyWindow;
let page: Page;
let takeQuestions: () => Promise<string[]>;
/** What the servers must hold after each job. Null stands for a znode that does not exist. */
const expected: Record<string, string | null> = { ...ORDINARY_VALUES };

const getDialog = (): Locator => page.locator('[role$=dialog]');
const click = (name: string | RegExp, within: Page | Locator = page): Promise<void> =>
  within.getByRole('button', { name, exact: true }).click();
const readAcl = async (path: string): Promise<string[]> => (await other.getACL(path)).acl.map(formatAcl);

async function expectStoredBytes(): Promise<void> {
  await other.sync('/');
  for (const [path, text] of Object.entries(expected)) {
    if (text === null) await expect(other.getData(path)).rejects.toThrow('NoNode');
    else expect(Buffer.from((await other.getData(path)).data!).toString(), path).toBe(text);
  }
}

/** Defines a step of the journey. Any question that is not listed fails it. */
function job(title: string, questions: readonly string[], run: () => Promise<void>): void {
  test(title, async () => {
    await run();
    await retryUntilPasses(expectStoredBytes, 30_000);
    await opened.capture(`journey ${title}`);
    expect(await takeQuestions()).toEqual(questions);
  });
}

const capture = (step: string): Promise<void> =>
  opened.capture(`journey ${expect.getState().currentTestName?.split(' > ').at(-1)}, ${step}`);
const waitForEditorFocus = (): Promise<void> =>
  page.locator('.node-view [role=textbox]:focus').waitFor({ state: 'attached' });

async function confirm(button: string | RegExp): Promise<void> {
  await getDialog().getByRole('button', { name: button, exact: true, disabled: false }).waitFor();
  await capture('question');
  await click(button, getDialog());
  await getDialog().waitFor({ state: 'detached' });
}

async function replaceWord(path: string, word: string, replacement: string): Promise<void> {
  await getTreeRow(page, path).click();
  await doubleClickEditorText(getZnodeDetailPane(page, path), word);
  await page.keyboard.type(replacement);
  await getEditedBadge(page, path).waitFor();
  expected[path] = expected[path]!.replace(word, replacement);
}

async function save(path: string, button = 'Save'): Promise<void> {
  await getSaveButton(page, path).click();
  await getDialog().locator('.line-insert').first().waitFor();
  await confirm(button);
  await waitForEditorFocus();
  await getEditedBadge(page, path).waitFor({ state: 'detached' });
}

async function fillUser(credentials: string): Promise<void> {
  const [user = '', password = ''] = credentials.split(':');
  await page.keyboard.type(user);
  await page.getByRole('group', { name: 'Add user' }).getByLabel('Password', { exact: true }).fill(password);
}

async function replaceAsOtherClient(path: string, text: string, replacement: string): Promise<void> {
  const stored = Buffer.from((await other.getData(path)).data!).toString();
  await other.setData(path, Buffer.from(stored.replace(text, replacement)), -1);
  expected[path] = expected[path]!.replace(text, replacement);
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper'], 'an ordinary day on the production rig', () => {
  captureScreenshotOnFailure(() => page);
  beforeAll(async () => {
    rig = await startProductionRig({ midSize: true });
    const auth = [{ scheme: 'digest', auth: Buffer.from(RIG_USERS.superuser) }];
    other = await connect(rig.ensemble.connectString, { auth });
    ({ page } = opened = await openJourneyWindow());
    await waitUntilConnected(page);
    takeQuestions = await recordQuestions(page);
  }, 300_000);
  afterEach(() => expect(opened.complaints).toEqual([]));
  afterAll(async () => {
    await opened?.close();
    await other?.close();
    await rig?.stop();
  });

  job('connect', ['New connection'], async () => {
    const [user = '', password = ''] = RIG_USERS.operator.split(':');
    const connectString = [1, 2, 3].map((id) => rig.getAddress(id)).join();
    const dialog = await fillConnectionDialog(page, {
      name: 'orders',
      connectString,
      environment: 'Production',
      user,
      password,
    });
    await dialog.getByRole('button', { name: 'Test' }).click();
    await dialog.getByText('Connection successful.').waitFor();
    const steps = await dialog.getByRole('region', { name: 'Test' }).getByRole('listitem').allTextContents();
    // The connection test shows one line for each reachable server, and then runs its remaining steps on one of them.
    expect(steps.filter((step) => /^127\.0\.0\.1\d:\d+reachable/.test(step))).toHaveLength(3);
    expect(
      steps
        .slice(3)
        .map((step) => /^(Create session|Authenticate|Read root znode).*(?:passed|skipped)/.exec(step)?.[1]),
    ).toEqual(['Create session', 'Authenticate', 'Read root znode']);
    await confirm('Save and connect');
    await getConnectionTab(page, 'orders').getByText('3/3').waitFor();
  });

  job('browse', [], async () => {
    await navigateToNode(page, YAML);
    await getTreeRow(page, YAML).and(page.locator('[aria-selected=true]')).waitFor();
    await getTreeRow(page, '/config/prod').getByLabel('No READ permission').waitFor();
    await expandTreeRow(page, '/config/orders');
    await getTreeRow(page, ONE_LINE_JSON).click();
    await waitForEditorText(page, ONE_LINE_JSON, '\n  "id": 9007199254740993');
    expect(await getEditedBadge(page, ONE_LINE_JSON).count()).toBe(0);
    await getTreeRow(page, PROPERTIES).click();
    await waitForEditorText(page, PROPERTIES, 'db.password=••••••\n');
  });

  job('edit and save', [`Save ${PROPERTIES}?`], async () => {
    await replaceWord(PROPERTIES, '20', '50');
    await save(PROPERTIES, 'Allow writes and save');
  });

  job('edit and save again', [`Save ${PROPERTIES}?`], async () => {
    await replaceWord(PROPERTIES, 'k3Yp', 'n3w');
    await save(PROPERTIES);
    expect((await other.getData(PROPERTIES)).stat.version).toBe(2);
  });

  job('save all', ['Change 3 values on orders?'], async () => {
    await replaceWord(CRLF, '20', '30');
    await replaceWord(ONE_LINE_JSON, 'db1', 'db2');
    await replaceWord(YAML, '8080', '9090');
    await click('3 unsaved');
    await getDialog().locator('ins').first().waitFor();
    expect((await getDialog().locator('ins').allInnerTexts()).sort()).toEqual(['30', '9090', 'db2']);
    await confirm('Change 3 values');
    await waitForEditorFocus();
  });

  job('merge with another client', [`Save ${ONE_LINE_JSON}?`], async () => {
    await replaceWord(ONE_LINE_JSON, '3600', '7200');
    await replaceAsOtherClient(ONE_LINE_JSON, '"retries":3', '"retries":5');
    await click('Merge changes');
    await save(ONE_LINE_JSON);
  });

  job('create', ['New znode'], async () => {
    await clickTreeRowMenuItem(page, '/config/orders', 'New child');
    await getDialog().getByLabel('Path').fill(CREATED);
    await getDialog().locator('.view-lines').click();
    await page.keyboard.insertText((expected[CREATED] = '订单服务 is open'));
    await selectDropdownOption(getDialog(), 'ACL', 'Creator only (auth::cdrwa)');
    await confirm('Create');
  });

  job('rename', ['Rename banner'], async () => {
    await clickTreeRowMenuItem(page, CREATED, 'Rename');
    await page.keyboard.type('greeting');
    await confirm('Rename');
    Object.assign(expected, { [RENAMED]: expected[CREATED], [CREATED]: null });
  });

  job('delete', ['Delete greeting?'], async () => {
    await click(/^Writable until/);
    await clickTreeRowMenuItem(page, RENAMED, 'Delete…');
    await confirm('Allow writes and delete 1 znode');
    await getTreeRow(page, RENAMED).waitFor({ state: 'detached' });
    expected[RENAMED] = null;
  });

  job('undo', [`Undo: Delete ${RENAMED}`], async () => {
    await openActivity(page);
    await click('Undo…', getActivityRows(page, 'Delete'));
    await confirm('Undo 1 change');
    await getTreeRow(page, RENAMED).waitFor();
    expected[RENAMED] = '订单服务 is open';
    await retryUntilPasses(async () => expect(await readAcl(RENAMED)).toEqual([`${OPERATOR}:cdrwa`]));
  });

  job('change an ACL', [`Save the ACL of ${RENAMED}?`], async () => {
    await getTreeRow(page, RENAMED).click();
    await selectNodeTab(page, 'ACL');
    await click('Add user…');
    await fillUser(RIG_USERS.app);
    await click('Add read-only');
    await click(/^Save/, getZnodeDetailPane(page, RENAMED));
    await confirm(/^Save/);
    const acl = [`${OPERATOR}:cdrwa`, `digest:${hashDigestCredentials(RIG_USERS.app)}:r`];
    await retryUntilPasses(async () => expect(await readAcl(RENAMED)).toEqual(acl));
  });

  job('restrict to one user', [`Save the ACL of ${RENAMED}?`], async () => {
    await click('Add user…');
    await fillUser(RIG_USERS.operator);
    await capture('user');
    await click('Restrict to this user');
    await capture('draft');
    await getSaveButton(page, RENAMED).click();
    await getDialog()
      .getByText(/Can read\s*digest:operator\s*Can write/)
      .waitFor();
    await confirm('Save');
    await retryUntilPasses(async () => expect(await readAcl(RENAMED)).toEqual([`${OPERATOR}:cdrwa`]));
    await selectNodeTab(page, 'Data');
  });

  job('copy a leaf', [`Copy to ${COPIED}`], async () => {
    await other.create('/config/flags', null);
    await other.create(FLAG, Buffer.from('enabled'));
    await expandTreeRow(page, '/config/flags');
    await clickTreeRowMenuItem(page, FLAG, 'Duplicate');
    await page.locator('.name-field input').fill('welcome');
    await page.keyboard.press('Enter');
    await getReview(page).getByRole('button', { name: 'Copy 1 znode', disabled: false }).waitFor();
    await capture('review');
    await click('Copy 1 znode', getReview(page));
    await getTreeRow(page, COPIED).and(page.locator('[aria-selected=true]')).waitFor();
    expected[COPIED] = 'enabled';
  });

  job('protect with a new password', [`Save the ACL of ${COPIED}?`], async () => {
    await getTreeRow(page, COPIED).click();
    await selectNodeTab(page, 'ACL');
    await click('Add user…');
    await fillUser('ann:new-password');
    await click('Restrict to this user');
    await getSaveButton(page, COPIED).click();
    await confirm('Save and log in as ann');
    const acl = [`digest:${hashDigestCredentials('ann:new-password')}:cdrwa`];
    await retryUntilPasses(async () => expect(await readAcl(COPIED)).toEqual(acl));
    await selectNodeTab(page, 'Data');
    await waitForEditorText(page, COPIED, 'enabled');
  });

  job('watch', [], async () => {
    await getTreeRow(page, PROPERTIES).click();
    await click('Watch', getZnodeDetailPane(page, PROPERTIES));
    await getTreeRow(page, PROPERTIES).getByLabel('Watched').waitFor();
    await page.locator('.node-header button:focus', { hasText: 'Unwatch' }).waitFor();
    const events = page.getByRole('list', { name: 'Watch events' }).getByRole('listitem');
    // The first change can arrive before the watch has read the old value.
    await replaceAsOtherClient(PROPERTIES, 'max=50', 'max=60');
    await events.filter({ hasText: 'Data changed' }).waitFor();
    await waitForEditorText(page, PROPERTIES, 'pool.max=60');
    await replaceAsOtherClient(PROPERTIES, 'max=60', 'max=70');
    await events.filter({ hasText: /pool\.max\s*60\s*70/ }).waitFor();
    await other.create('/config/orders/canary', null);
    await getTreeRow(page, '/config/orders/canary').waitFor();
    await other.delete('/config/orders/canary', -1);
    await getTreeRow(page, '/config/orders/canary').waitFor({ state: 'detached' });
  });

  job('notice a change with the feed closed', [], async () => {
    const rail = page.getByRole('navigation').getByRole('button', { name: 'Watches' });
    await click('Hide panel');
    await replaceAsOtherClient(PROPERTIES, 'max=70', 'max=80');
    await rail.getByText('1', { exact: true }).waitFor();
    await capture('unseen');
    await page.getByRole('tab', { name: 'Watch events' }).click();
    await rail.getByText('1', { exact: true }).waitFor({ state: 'detached' });
    await rail.click();
    await page.locator('.watches-view').getByRole('list', { name: 'Watch events' }).waitFor();
    expect(await page.getByRole('list', { name: 'Watch events' }).count()).toBe(1);
  });

  job('lose the leader', [`Save ${XML}?`], async () => {
    const cluster = await openClusterView(page);
    const table = cluster.getByRole('table', { name: /^Servers in/ });
    const leader = await rig.ensemble.leader();
    const readRow = (id: number) => getClusterServerRow(page, rig.getAddress(id)).textContent();
    await retryUntilPasses(async () => {
      expect(await table.locator('..').evaluate((frame) => frame.scrollWidth - frame.clientWidth)).toBe(0);
      for (const id of [1, 2, 3]) expect(await readRow(id)).toMatch(id === leader.id ? /Leader/ : /Follower/);
    });
    expect(await page.getByRole('complementary', { name: rig.getAddress(leader.id) }).count()).toBe(0);
    const session = await readDisplayedSessionId(page);
    expect(session).toMatch(/^0x[0-9a-f]+$/);

    await Promise.all([leader.kill(), getToast(page, /is the new leader/).waitFor({ timeout: 60_000 })]);
    const newLeader = await rig.ensemble.leader();
    await retryUntilPasses(async () => {
      expect(await readRow(newLeader.id)).toMatch(/Leader/);
      expect(await readRow(leader.id)).toMatch(/Down.*Last known values/s);
      expect(await cluster.textContent()).toContain('2 of 3 servers online');
      const elections = cluster.getByRole('table', { name: 'Leader elections' });
      expect(await elections.getByRole('row').nth(1).textContent()).toContain(`127.0.0.1${newLeader.id}`);
    }, 30_000);
    await waitUntilConnected(page);
    expect(await readDisplayedSessionId(page)).toBe(session);
    // The status bar names the killed server only as being down, and not as the session's server.
    expect(await getStatusLine(page).getByRole('status').textContent()).not.toContain(rig.getAddress(leader.id));
    await replaceWord(XML, '30', '45');
    await save(XML);
    await page.getByText(/^Disconnected for .* No net changes/).waitFor();
    await getToast(page, /Saved/).waitFor();
    const isInSight = (server: Element): boolean => {
      const { right, y, height } = server.getBoundingClientRect();
      return document.elementFromPoint(right - 2, y + height / 2) === server;
    };
    expect(await getStatusLine(page).getByText('Down').evaluate(isInSight)).toBe(true);
    expect(await getStatusLine(page).getByText('Follower').evaluate(isInSight)).toBe(true);
  });

  job('take a snapshot', [], async () => {
    rig.link.configure({ roundTripMs: 600 });
    await clickTreeRowMenuItem(page, '/config/orders', 'Take snapshot');
    await doubleClickEditorText(getZnodeDetailPane(page, XML), '45');
    // The server hides the ACLs' hashes from this user, which is a note and not a warning.
    await page.locator('.toast.info').getByRole('button', { name: 'Add name…' }).waitFor({ timeout: 60_000 });
    rig.link.configure({ roundTripMs: 100 });
    await waitForEditorFocus();
    await openHistory(page, '/config/orders');
    await getTimeStrip(page)
      .getByRole('button', { name: /Snapshot|points/ })
      .waitFor();
    await capture('list');
    await selectNodeTab(page, 'Data');
    await openActivity(page);
    await getActivityRows(page, 'Snapshot').waitFor();
    await click('Backups');
    await page.getByText('Server backups are not set up').waitFor();
  });

  job('restore the snapshot', ['Restore /config/orders'], async () => {
    for (const path of [CRLF, ONE_LINE_JSON]) await other.setData(path, Buffer.from('a failed deployment'), -1);
    await reviewSnapshot(page, '/config/orders');
    await getReview(page).getByRole('button', { name: 'Restore 2 znodes' }).waitFor();
    await capture('review');
    await click('Restore 2 znodes', getReview(page));
    await getReview(page).waitFor({ state: 'detached' });
  });

  test('a restore that deletes a znode needs the typed name', async () => {
    await other.create('/config/orders/extra', null);
    await reviewSnapshot(page, '/config/orders');
    await toggleReviewRow(page, 'extra');
    await getReview(page)
      .getByLabel(/to confirm/)
      .waitFor();
    await click('Cancel', getReview(page));
  });

  test('with the Cluster view hidden, shows server failures in the tab, status line and start page, and announces each once', async () => {
    const liveRegion = page.locator('[data-health-announcement]');
    await liveRegion.getByText('orders: 2 of 3 servers online. No fault tolerance left').waitFor({ state: 'attached' });
    const announcements: string[] = [];
    await page.exposeFunction('hear', (text: string) => announcements.push(text));
    await liveRegion.evaluate((element) => {
      new MutationObserver(() =>
        (window as unknown as { hear(text: string | null): void }).hear(element.textContent),
      ).observe(element, { childList: true, characterData: true, subtree: true });
    });
    const tab = getConnectionTab(page, 'orders');
    await tab.getByText('2/3').waitFor();
    await getStatusLine(page).getByText('Down').waitFor();
    const dead = rig.ensemble.servers.find(({ running }) => !running)!;
    await dead.start();
    await tab.getByText('3/3').waitFor({ timeout: 30_000 });
    await getStatusLine(page).getByText('Down').waitFor({ state: 'detached' });
    await retryUntilPasses(() => expect(announcements).toEqual(['orders: 3 of 3 servers online']));
    await Promise.all(rig.ensemble.servers.slice(1).map((server) => server.kill()));
    await tab.getByText('No quorum').waitFor({ timeout: 30_000 });
    await page.getByRole('alert').getByText('1 of 3 servers running. No quorum, so writes fail').waitFor();
    // The app may poll the surviving server before that server notices that the other two are down. One extra
    // announcement is therefore allowed.
    const transientAnnouncement = 'orders: The ensemble is serving requests, but only 1 of 3 servers are reachable';
    await retryUntilPasses(() =>
      expect(announcements.filter((text, index) => index !== 1 || text !== transientAnnouncement)).toEqual([
        'orders: 3 of 3 servers online',
        'orders: 1 of 3 servers running. No quorum, so writes fail',
      ]),
    );
    expect(await page.title()).toMatch(/^⚠ No quorum · /);
    await captureScreenshot(page, 'no-majority');
    await page.getByRole('button', { name: 'Start page' }).click();
    await page
      .getByRole('row', { name: 'orders' })
      .getByText('1 of 3 servers running. No quorum, so writes fail')
      .waitFor();
    await captureScreenshot(page, 'no-majority-start');
  });
});
