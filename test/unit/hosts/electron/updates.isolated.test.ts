/** Tests when the desktop app checks for updates, what it shows, and that it downloads nothing without consent. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from 'electron';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { RendererDispatcher } from '#app/shared/node/renderer-session.ts';
import { readSettings } from '#hosts/electron/app-subscriptions.ts';
import { getMainProcessTexts } from '#hosts/electron/texts.ts';
import {
  canInstallUpdates,
  describeUpdateStatus,
  getDownloadPage,
  isAutomaticCheckEnabled,
  type Installation,
} from '#hosts/electron/update-policy.ts';
import { createUpdateChecker, type AutoUpdater, type UpdateChecker } from '#hosts/electron/updates.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';

const dialog = vi.hoisted(() => ({
  answer: 0,
  hasUninstaller: true,
  opened: [] as string[],
  prompts: [] as { message: string; detail: string; buttons: string[] }[],
}));
vi.mock('#hosts/electron/installation.ts', () => ({
  inspectInstallation: () => Promise.resolve({ platform: 'win32', hasUninstaller: dialog.hasUninstaller }),
}));
vi.mock('electron', () => ({
  shell: { openExternal: (url: string) => Promise.resolve(dialog.opened.push(url)) },
  dialog: {
    showMessageBox: (_window: unknown, question: (typeof dialog.prompts)[number]) => {
      dialog.prompts.push(question);
      return Promise.resolve({ response: dialog.answer });
    },
  },
}));

const texts = getMainProcessTexts();
const window = { isDestroyed: () => false } as BrowserWindow;

let resources: string;
let logged: string[];
beforeEach(() => {
  resources = createTemporaryDirectory();
  logged = [];
  Object.assign(dialog, { answer: 0, hasUninstaller: true, opened: [], prompts: [] });
});
afterEach(() => {
  vi.useRealTimers();
  removeTemporaryDirectory(resources);
});

const writeUpdateConfig = (): void => writeFileSync(join(resources, 'app-update.yml'), 'provider: generic\n');

const PAGE = 'https://downloads.example/zooscope';

/** Creates a fake updater for version 1.0.0, whose server offers `version`. It records its calls. */
function createFakeUpdater(version: string): AutoUpdater & { readonly calls: string[] } {
  const calls: string[] = [];
  return {
    calls,
    autoDownload: true,
    allowPrerelease: true,
    forceDevUpdateConfig: false,
    logger: console,
    currentVersion: { version: '1.0.0', compare: (other) => '1.0.0'.localeCompare(other) },
    configOnDisk: { value: Promise.resolve({ provider: 'generic', url: PAGE }) },
    checkForUpdates() {
      calls.push(this.autoDownload ? 'checked and fetched' : 'checked');
      const result = { isUpdateAvailable: version > '1.0.0', updateInfo: { version } };
      return Promise.resolve(this.forceDevUpdateConfig ? result : null);
    },
    downloadUpdate: () => Promise.resolve(void calls.push('fetched')),
  };
}
const createChecker = (updater: AutoUpdater): UpdateChecker =>
  createUpdateChecker(window, {
    resources,
    load: () => Promise.resolve(updater),
    texts: () => texts,
    logger: { log: (level, message) => void logged.push(`${level}: ${message}`) },
  });

test('a package without an update URL does not check, and says so only when asked', async () => {
  const updater = createFakeUpdater('9.0.0');
  await createChecker(updater)('automatic');
  expect(dialog.prompts).toEqual([]);
  await createChecker(updater)('manual');
  expect(dialog.prompts).toMatchObject([{ message: 'Cannot check for updates', detail: texts.updateNoSource }]);
  expect(updater.calls).toEqual([]);
});

test.each([
  ['yes', 0, ['checked', 'fetched']],
  ['no', 1, ['checked']],
])('an update is downloaded only if the user agrees: %s', async (_answer, answer, calls) => {
  writeUpdateConfig();
  dialog.answer = answer;
  const updater = createFakeUpdater('9.0.0');
  await createChecker(updater)('automatic');
  expect(dialog.prompts).toMatchObject([
    { message: 'Zooscope 9.0.0 is available', buttons: ['Install', 'Not Now'], defaultId: 1 },
  ]);
  expect(updater.calls).toEqual(calls);
  expect(updater.allowPrerelease).toBe(false);
});

test.each([
  [0, [PAGE]],
  [1, []],
])('a copy that cannot update itself only links to the download: button %i', async (answer, opened) => {
  writeUpdateConfig();
  Object.assign(dialog, { answer, hasUninstaller: false });
  const updater = createFakeUpdater('9.0.0');
  await createChecker(updater)('automatic');
  expect(dialog.prompts).toMatchObject([{ buttons: ['Open Download Page', 'Not Now'] }]);
  expect([updater.calls, dialog.opened]).toEqual([['checked'], opened]);
});

test.each([
  ['win32', `${texts.updateText} ${texts.updateEndsServers}`],
  ['linux', texts.updateText],
])('the update prompt on %s says what an update stops', (platform, detail) => {
  const status = { kind: 'available', version: '9.0.0', canInstall: true, page: null } as const;
  expect(describeUpdateStatus(status, texts, platform).detail).toBe(detail);
});

const withheld = { isUpdateAvailable: false, updateInfo: { version: '9.0.0' } };
test.each<[string, Partial<AutoUpdater>, string, string]>([
  ['no newer version', {}, 'Zooscope is up to date', 'You have version 1.0.0.'],
  [
    'an error',
    { checkForUpdates: () => Promise.reject(new Error('no network\nat line 1')) },
    'Cannot check for updates',
    'no network',
  ],
  ['no result', { checkForUpdates: () => Promise.resolve(null) }, 'Cannot check for updates', 'did not respond.'],
  [
    'a version for other systems',
    { checkForUpdates: () => Promise.resolve(withheld) },
    'Zooscope 9.0.0 is available',
    'newer operating system.',
  ],
])('only a manual check reports %s', async (_result, overrides, message, ending) => {
  writeUpdateConfig();
  const check = createChecker({ ...createFakeUpdater('1.0.0'), ...overrides });
  await check('manual');
  await check('automatic');
  expect(dialog.prompts).toMatchObject([{ message, detail: expect.stringMatching(`${ending}$`), buttons: ['Close'] }]);
});

test('a manual check joins a running one, which fails if the server never responds', async () => {
  writeUpdateConfig();
  vi.useFakeTimers();
  const check = createChecker({ ...createFakeUpdater('1.0.0'), checkForUpdates: () => new Promise(() => undefined) });
  const checks = Promise.all([check('automatic'), check('manual'), check('manual')]);
  await vi.advanceTimersByTimeAsync(30_000);
  await checks;
  expect(dialog.prompts).toMatchObject([{ message: 'Cannot check for updates' }]);
  expect(logged).toEqual(['warn: update check failed: The update server did not respond.']);
});

const NO_RELEASE =
  'Unable to find latest version on GitHub (URL), please ensure a production release exists: HttpError:';
test.each([
  ['1.0.0-rc.4', '2.0.0', 'Zooscope 2.0.0 is available'],
  ['1.0.0-rc.4', '0.9.0', 'Zooscope 1.1.0-rc.1 is available'],
  ['1.0.0-rc.4', new Error(`${NO_RELEASE} 406`), 'Zooscope 1.1.0-rc.1 is available'],
  ['1.0.0-rc.4', new Error(`${NO_RELEASE} 503`), 'Cannot check for updates'],
  ['1.0.0', '1.0.0', 'Zooscope is up to date'],
])('on GitHub, version %s with the final release %s is told: %s', async (version, final, message) => {
  writeUpdateConfig();
  await createChecker({
    ...createFakeUpdater(''),
    currentVersion: { version, compare: (other) => version.localeCompare(other) },
    configOnDisk: { value: Promise.resolve({ provider: 'github' }) },
    checkForUpdates() {
      const found = this.allowPrerelease ? '1.1.0-rc.1' : final;
      if (found instanceof Error) return Promise.reject(found);
      return Promise.resolve({ isUpdateAvailable: found > version, updateInfo: { version: found } });
    },
  })('manual');
  expect(dialog.prompts).toMatchObject([{ message }]);
});

test('a failed download is reported with a link to the download', async () => {
  writeUpdateConfig();
  await createChecker({ ...createFakeUpdater('9.0.0'), downloadUpdate: () => Promise.reject(new Error('disk full')) })(
    'automatic',
  );
  expect(dialog.prompts[1]).toMatchObject({ message: 'Cannot download the update', detail: `disk full\n\n${PAGE}` });
});

const linux = (executable: string, packageType: string | null, appImageMount: string | null): Installation => ({
  platform: 'linux',
  executable: `${executable}/zooscope-desktop`,
  packageType,
  appImageMount,
});
test.each<[string, Installation, boolean]>([
  ['a signed macOS app', { platform: 'darwin', hasCertificate: true, isInApplications: true }, true],
  ['an unsigned macOS app', { platform: 'darwin', hasCertificate: false, isInApplications: true }, false],
  ['a macOS app in its dmg', { platform: 'darwin', hasCertificate: true, isInApplications: false }, false],
  ['the installed Windows app', { platform: 'win32', hasUninstaller: true }, true],
  ['the Windows zip', { platform: 'win32', hasUninstaller: false }, false],
  ['a deb', linux('/opt/Zooscope', 'deb', null), true],
  ['an AppImage', linux('/tmp/.mount_Zoo', null, '/tmp/.mount_Zoo'), true],
  ['a tar.gz', linux('/home/ann/zooscope', null, null), false],
  ["a tar.gz with the deb's marker", linux('/home/ann/zooscope', 'deb', null), false],
  ['a tar.gz started from another AppImage', linux('/home/ann/zooscope', null, '/tmp/.mount_Editor'), false],
])('whether %s can install an update', (_name, installation, expected) => {
  expect(canInstallUpdates(installation)).toBe(expected);
});

test.each([
  [{ provider: 'github', owner: 'ann', repo: 'zooscope' }, 'https://github.com/ann/zooscope/releases'],
  [{ provider: 'generic', url: 'file:///srv/zooscope' }, null],
  [{ provider: 's3' }, null],
])('the download page of %j is %s', (source, page) => expect(getDownloadPage(source)).toBe(page));

test.each([
  [true, undefined, true],
  [true, 'yes', true],
  [true, 'no', false],
  [true, 'False ', false],
  [true, '0', false],
  [false, 'yes', false],
])('with the setting %s and the variable %j, the app checks at startup: %s', (setting, variable, expected) => {
  expect(isAutomaticCheckEnabled(setting, variable)).toBe(expected);
});

test('the automatic check is off while the settings cannot be read', async () => {
  const dispatcher = { call: async () => ({ ok: false }) } as unknown as RendererDispatcher;
  expect(await readSettings(dispatcher)).toMatchObject({ checkForUpdates: false });
});
