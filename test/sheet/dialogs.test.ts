/** Adds the screens of dialog-screens.ts to the sheet. Each group has its own app and servers, so it can run alone. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFailed, test, vi } from 'vitest';
import { startWebApp, type WebAppProcess } from '../e2e/support/app.ts';
import { closeAppPages } from '../e2e/support/browser.ts';
import { startBastion } from '../support/bastion.ts';
import { startEmbeddedEnsemble, startEmbeddedStandalone, type ServerGroupHandle } from '../support/embedded.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { captureScreen, openSheetWindow, writeIndexPage, type SheetWindow } from './capture.ts';
import {
  APP_SCREENS,
  CUSTOM_FORMATS,
  FORMAT_SCREENS,
  HISTORY_SCREENS,
  listWriteScreens,
  LOCAL_ENSEMBLE_SCREENS,
  MEMBER_SCREENS,
  SSH_SCREENS,
  TREE,
  ZNODE_SCREENS,
  type Screens,
} from './dialog-screens.ts';

type Profile = NonNullable<Parameters<typeof startWebApp>[1]>;

interface ScreenGroup {
  readonly screens: Screens;
  readonly startApp: (connectString: string) => Promise<WebAppProcess>;
  readonly startServers?: () => Promise<ServerGroupHandle>;
}

const PRODUCTION = { environment: 'production', colour: 'red' } as const;
const cleanups: (() => Promise<unknown>)[] = [];

/** Saves a profile in one app, and returns a second app that opens it at startup. */
async function startWithProfile(connectString: string, profile: Profile = {}): Promise<WebAppProcess> {
  if (profile.auth) vi.stubEnv('ZOOSCOPE_PASSPHRASE', 'opens all');
  const first = await startWebApp(connectString, { name: 'orders', ...profile });
  cleanups.push(first.stop);
  await first.end();
  // Without the passphrase, the saved passwords are locked.
  vi.stubEnv('ZOOSCOPE_PASSPHRASE', undefined);
  return startWebApp({ savedName: 'orders' }, {}, first.home);
}

async function startBehindBastion(connectString: string): Promise<WebAppProcess> {
  const bastion = await startBastion();
  cleanups.push(() => bastion.stop());
  vi.stubEnv('ZOOSCOPE_SSH_CONFIG', bastion.configFile);
  const ssh = { destination: bastion.addHost('bastion', { key: 'locked', known: 'nothing' }), port: null };
  return startWithProfile(connectString, { ...PRODUCTION, access: { tls: null, sasl: null, addresses: [], ssh } });
}

function startWithCustomFormats(connectString: string): Promise<WebAppProcess> {
  const home = createTemporaryDirectory();
  cleanups.push(async () => removeTemporaryDirectory(home));
  writeFileSync(join(home, 'custom-formats.json'), JSON.stringify({ schema: 1, formats: CUSTOM_FORMATS }));
  return startWebApp(connectString, { name: 'orders' }, home);
}

const auth = [{ id: null, scheme: 'digest', user: 'ann', secret: 'secret' }];
const GROUPS: Readonly<Record<string, ScreenGroup>> = {
  development: { screens: listWriteScreens(false), startApp: startWithProfile },
  production: { screens: listWriteScreens(true), startApp: (address) => startWithProfile(address, PRODUCTION) },
  editing: { screens: ZNODE_SCREENS, startApp: startWithProfile },
  formats: { screens: FORMAT_SCREENS, startApp: startWithCustomFormats },
  history: { screens: HISTORY_SCREENS, startApp: startWithProfile },
  app: {
    screens: APP_SCREENS,
    startApp: (address) => startWithProfile(address, { ...PRODUCTION, readOnly: true, auth }),
  },
  ssh: { screens: SSH_SCREENS, startApp: startBehindBastion },
  members: {
    screens: MEMBER_SCREENS,
    startApp: (address) => startWithProfile(address, PRODUCTION),
    startServers: () =>
      startEmbeddedEnsemble({
        servers: 3,
        config: { reconfigEnabled: 'true', skipACL: 'yes', '4lw.commands.whitelist': '*' },
      }),
  },
  local: { screens: LOCAL_ENSEMBLE_SCREENS, startApp: () => startWebApp(null) },
};

describe.each(Object.entries(GROUPS))('%s', (group, { screens, startApp, startServers = startEmbeddedStandalone }) => {
  let open: SheetWindow;
  let kazoo: KazooClient;

  beforeAll(async () => {
    const servers = await startServers();
    cleanups.push(() => servers.stopAll());
    kazoo = await startKazoo(servers.connectString);
    cleanups.push(() => kazoo.close());
    for (const path of TREE) await kazoo.create(path, 'one');
    const app = await startApp(servers.connectString);
    cleanups.push(app.stop, closeAppPages);
    open = await openSheetWindow(app);
    await open.page.reload();
    await open.page.getByRole('treeitem').or(open.page.getByRole('dialog')).first().waitFor({ timeout: 90_000 });
  });

  afterAll(async () => {
    writeIndexPage();
    for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
    vi.unstubAllEnvs();
  });

  test.each(Object.entries(screens))('%s', async (screen, steps) => {
    const { page } = open;
    // A dialog that stays open would make the next screens fail too.
    onTestFailed(async () => {
      if (await page.locator('.scrim').count()) await page.reload();
    });
    try {
      for (const step of steps) await step({ page, kazoo });
      const overflowing = page
        .getByRole('dialog')
        .evaluateAll((all) => all.some((one) => one.scrollWidth > one.clientWidth));
      expect(await overflowing, 'content wider than its dialog').toBe(false);
    } finally {
      await captureScreen(open, `${group}-${screen}`);
    }
  });
});
