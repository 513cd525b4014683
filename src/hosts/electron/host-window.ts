/** Implements the native functions that the renderer can call: file dialogs, logs, updates and diagnostics. */

import { release } from 'node:os';
import type { Shell } from 'electron';
import type { NativeWindowFunctions } from '../../app/shared/service/ports.ts';

export interface HostWindowOptions {
  readonly shell: Pick<Shell, 'showItemInFolder'>;
  readonly logFile: string;
  /** The version of Zooscope. */
  readonly version: string;
  readonly language: string;
  readonly dialogs: Pick<NativeWindowFunctions, 'choosePath' | 'saveFile'>;
  readonly checkForUpdates: () => void;
}

export function createHostWindow(options: HostWindowOptions): NativeWindowFunctions {
  const { shell, logFile, version, language, dialogs, checkForUpdates } = options;
  return {
    choosePath: (request) => dialogs.choosePath(request),
    saveFile: (name, bytes) => dialogs.saveFile(name, bytes),
    checkForUpdates,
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
