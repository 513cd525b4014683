/**
 * Newer versions of the installed desktop app. A package that was made with an address to look at has app-update.yml
 * beside its archive; without it nothing is loaded and nobody is asked, as in a checkout.
 * Must hold: nothing is fetched before a person has agreed, and nothing installed before the app ends.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { dialog, type BrowserWindow } from 'electron';
import type { Logger } from '../../core/base/logger.ts';
import { errorMessage } from '../../core/base/thrown.ts';
import type { Texts } from './texts.ts';

/** What is used of electron-updater, which only desktop packages bring: build/package.json. */
export interface Updater {
  autoDownload: boolean;
  allowPrerelease: boolean;
  logger: unknown;
  /** @returns null where this app cannot be updated */
  checkForUpdates(): Promise<{
    readonly isUpdateAvailable: boolean;
    readonly updateInfo: { readonly version: string };
  } | null>;
  /** It is installed when the app has ended. */
  downloadUpdate(): Promise<unknown>;
}

export interface UpdateOptions {
  readonly texts: () => Texts;
  readonly logger: Logger;
  /** Where a package has the files beside its archive; Electron's own when absent. */
  readonly resources?: string;
  readonly load?: () => Promise<Updater>;
}

/** Looks once, asks if there is a newer version, and fetches it. What fails is logged: the next start tries again. */
export async function offerUpdate(window: BrowserWindow, options: UpdateOptions): Promise<void> {
  const { texts, logger, resources = process.resourcesPath as string | undefined, load = loadUpdater } = options;
  if (resources === undefined || !existsSync(join(resources, 'app-update.yml'))) return;
  try {
    const updater = await load();
    updater.autoDownload = false;
    updater.allowPrerelease = false; // On GitHub a release candidate would be offered later candidates alone, never the release.
    updater.logger = null; // It would write to the console.
    const found = await updater.checkForUpdates();
    if (found?.isUpdateAvailable !== true || window.isDestroyed()) return;
    const { update, updateText, updateEndsServers, install, later } = texts();
    const { response } = await dialog.showMessageBox(window, {
      type: 'info',
      message: update(found.updateInfo.version),
      detail: process.platform === 'win32' ? `${updateText} ${updateEndsServers}` : updateText,
      buttons: [install, later],
      defaultId: 0,
      cancelId: 1,
    });
    if (response === 0) await updater.downloadUpdate();
  } catch (error) {
    logger.log('warn', `no update: ${errorMessage(error)}`);
  }
}

async function loadUpdater(): Promise<Updater> {
  const { default: all } = (await import('electron-updater')) as { default: { autoUpdater: Updater } };
  return all.autoUpdater;
}
