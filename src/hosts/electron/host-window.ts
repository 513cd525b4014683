/** Implements the native functions that the renderer can call: file dialogs, logs, updates and diagnostics. */

import { release } from 'node:os';
import type { BrowserWindow, Shell } from 'electron';
import type { WindowDisplayAction } from '../../app/shared/contract/window.ts';
import type { NativeWindowFunctions } from '../../app/shared/service/ports.ts';

export interface HostWindowOptions {
  readonly shell: Pick<Shell, 'showItemInFolder'>;
  readonly logFile: string;
  /** The version of Zooscope. */
  readonly version: string;
  readonly language: string;
  readonly dialogs: Pick<NativeWindowFunctions, 'choosePath' | 'saveFile'>;
  readonly checkForUpdates: () => void;
  readonly getWindow: () => BrowserWindow | undefined;
}

/** The step of Electron's own zoom items, which the native menu has. */
const ZOOM_LEVEL_STEP = 0.5;

function changeDisplay(window: BrowserWindow | undefined, action: WindowDisplayAction): void {
  if (window === undefined) return;
  if (action === 'toggleFullScreen') window.setFullScreen(!window.isFullScreen());
  else if (action === 'resetZoom') window.webContents.zoomLevel = 0;
  else window.webContents.zoomLevel += action === 'zoomIn' ? ZOOM_LEVEL_STEP : -ZOOM_LEVEL_STEP;
}

export function createHostWindow(options: HostWindowOptions): NativeWindowFunctions {
  const { shell, logFile, version, language, dialogs, checkForUpdates, getWindow } = options;
  return {
    choosePath: (request) => dialogs.choosePath(request),
    saveFile: (name, bytes) => dialogs.saveFile(name, bytes),
    checkForUpdates,
    changeDisplay: (action) => changeDisplay(getWindow(), action),
    showLogs: () => shell.showItemInFolder(logFile),
    details() {
      const { versions, platform, arch, env } = process;
      return [
        `Zooscope ${version}${(env['APPIMAGE'] ?? '') === '' ? '' : ' (AppImage)'}`,
        `Electron ${versions['electron'] ?? 'unknown'}, Chromium ${versions['chrome'] ?? 'unknown'}, Node ${versions.node}`,
        `${platform} ${release()}, ${arch}, ${language}`,
      ].join('\n');
    },
  };
}
