/** Tests that drafts and the preview tab survive quitting and killing the app. */

import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  getEditedBadge,
  getValueEditor,
  navigateToNode,
  retryUntilPasses,
  saveNodeValue,
  selectDropdownOption,
  selectNodeTab,
  waitForEditorText,
} from '../e2e/support/workbench.ts';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../support/embedded.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { createDataDirectoryWithProfile, launchApp, type DesktopApp } from './support/app.ts';
import { startMockDesktopServices, type MockDesktopServices } from './support/services.ts';
import { DesktopSession } from './support/session.ts';
import { clickDialogButton, openSavedConnection } from './support/window.ts';

describeWithPrerequisites(['electron', 'desktop', 'kazoo'], 'drafts', () => {
  let servers: ServerGroupHandle;
  let other: KazooClient;
  let session: DesktopSession;
  let services: MockDesktopServices;
  let dataDirectory: string;
  let app: DesktopApp;

  const readDraftsFile = (): string => readFileSync(join(dataDirectory, 'drafts.json'), 'utf8');
  const getTab = (name: string) => app.page.locator('.tab-bar [role=tab]', { hasText: name });
  const expectDirtyTabs = (...names: string[]) =>
    retryUntilPasses(async () =>
      expect((await app.page.locator('.tab-bar .dirty .name').allInnerTexts()).sort()).toEqual(names.sort()),
    );

  async function append(path: string, before: string, text: string): Promise<void> {
    await navigateToNode(app.page, path);
    await selectNodeTab(app.page, 'Data');
    await waitForEditorText(app.page, path, before);
    await getValueEditor(app.page, path).press('End');
    await app.page.keyboard.insertText(text);
    await getEditedBadge(app.page, path).waitFor();
  }

  beforeAll(async () => {
    [servers, session] = await Promise.all([startEmbeddedStandalone(), DesktopSession.start()]);
    [other, services] = await Promise.all([startKazoo(servers.connectString), startMockDesktopServices(session)]);
    for (const path of ['/same', '/changed', '/locked', '/browsed']) await other.create(path, 'old');
    dataDirectory = createDataDirectoryWithProfile(session, servers.connectString);
    app = await launchApp(session, { dataDirectory });
    await openSavedConnection(app.page);
  });
  afterAll(async () => {
    await other?.close();
    await Promise.all([session?.stop(), servers?.stopAll()]);
  });

  test('are kept in a private file without passwords, as the prompt says, and Close lets a shutdown continue', async () => {
    const { page } = app;
    await append('/same', 'old', ' mine');
    await append('/changed', 'old', ' mine');
    await navigateToNode(page, '/locked');
    await selectNodeTab(page, 'ACL');
    await selectDropdownOption(page, 'Scheme', 'digest');
    await page.getByRole('textbox', { name: 'ID' }).fill('ann:hunter2');
    await navigateToNode(page, '/browsed');
    await getTab('same').click();
    await retryUntilPasses(() =>
      expect(services.eventsOf('login1.Inhibit').map(([what]) => what)).toContain('shutdown'),
    );
    services.announceShutdown();
    const prompt = page.getByRole('alertdialog', { name: 'Close Zooscope?' });
    await prompt.getByText('3 edits are not saved to the server').waitFor();
    await prompt.getByText('Passwords that you entered in an ACL are not kept.').waitFor();
    expect(await prompt.getByText('will be lost').count()).toBe(0);
    await session.screenshot('drafts-prompt');
    await clickDialogButton(session, page, 'Close');
    expect(await app.exited).toBe(0);
    await retryUntilPasses(() => expect(services.eventsOf('login1.Released')).toContainEqual(['shutdown']));
    expect(statSync(join(dataDirectory, 'drafts.json')).mode & 0o777).toBe(0o600);
    expect(readDraftsFile()).toContain('ann:');
    expect(readDraftsFile()).not.toContain('hunter2');
  });

  test('are restored with the preview tab, and checked for conflicts', async () => {
    await other.set('/changed', 'theirs');
    app = await launchApp(session, { dataDirectory });
    const { page } = app;
    await expectDirtyTabs('same', 'changed', 'locked');
    await waitForEditorText(page, '/same', 'old mine');
    expect(await page.locator('.tab-bar .preview').allInnerTexts()).toEqual(['browsed']);
    await saveNodeValue(page, '/same');
    expect((await other.get('/same')).data.toString()).toBe('old mine');
    await getTab('changed').click();
    await waitForEditorText(page, '/changed', 'old mine');
    await page.getByText('Changed on the server: version').waitFor();
    await session.screenshot('drafts-conflict');
    await getTab('locked').click();
    expect(await page.getByRole('textbox', { name: 'ID' }).inputValue()).toBe('ann:');
  });

  test('survive a kill, except the one that was saved, and come back with their secrets hidden', async () => {
    await append('/browsed', 'old', ' pwd=hunter2 unsaved');
    await retryUntilPasses(() => expect(readDraftsFile()).toContain(btoa('old pwd=hunter2 unsaved')));
    await app.stop();
    app = await launchApp(session, { dataDirectory });
    await expectDirtyTabs('changed', 'locked', 'browsed');
    await getTab('browsed').click();
    await waitForEditorText(app.page, '/browsed', 'old pwd=•••••• unsaved');
  });
});
