/**
 * Shows the system's file dialogs. They are modal to the window, and the user is asked exactly once before a file is
 * replaced.
 */

import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { basename, dirname, extname, isAbsolute, join } from 'node:path';
import { app, BrowserWindow, dialog, type FileFilter, type OpenDialogOptions } from 'electron';
import { toFileError } from '../../platform/files/file-error.ts';
import type { ExportFileSystem, NativeWindowFunctions } from '../../app/shared/service/ports.ts';
import { readXdgPortalVersion, doesSaveDialogConfirmReplace, usesGtk4 } from './replace-prompt.ts';
import type { MainProcessTexts } from './texts.ts';

const EXPORT_EXTENSIONS = ['gz', 'jsonl', 'json', 'txt', 'zst', 'yml', 'yaml', 'properties'];

export interface FileDialogs extends Pick<NativeWindowFunctions, 'choosePath' | 'saveFile'> {
  readonly chooseExportFile: ExportFileSystem['choose'];
}

interface SaveTarget {
  readonly file: string;
  /** Whether the file exists and the user agreed to replace it. */
  readonly replace: boolean;
}

/**
 * Each dialog gets a folder to start in. Without one, Electron 43 and later open Downloads instead of the folder that
 * was used last.
 */
export function createFileDialogs(texts: () => MainProcessTexts): FileDialogs {
  // Settings have their own folder, so that an export is not offered the folder of a private key.
  const lastFolders: { files?: string; settings?: string } = {};
  const getFilesFolder = (): string => lastFolders.files ?? app.getPath('downloads');
  const remember = (kind: keyof typeof lastFolders, path: string | null): string | null => {
    if (path !== null) lastFolders[kind] = dirname(path);
    return path;
  };
  const createFilters = (name: string, extensions: string[]): FileFilter[] => [
    { name, extensions },
    { name: texts().allFiles, extensions: ['*'] },
  ];
  return {
    async chooseExportFile(mode, suggested) {
      const defaultPath = toAbsolutePath(suggested ?? '') ?? getFilesFolder();
      // A save dialog appends the extension of its filter to a name that has another one.
      const isZip = extname(suggested ?? '') === '.zip';
      if (mode === 'save') {
        const filters = isZip ? createFilters('ZIP', ['zip']) : createFilters(texts().exportFiles, EXPORT_EXTENSIONS);
        const target = await chooseSaveTarget(defaultPath, filters, texts());
        return { supported: true, ...target, file: remember('files', target?.file ?? null) };
      }
      // There is no filter, because formats are detected from the content, and a snapshot has no fixed extension.
      const options: OpenDialogOptions =
        mode === 'folder'
          ? { title: texts().openFolder, properties: ['openDirectory'] }
          : { title: texts().openFile, properties: ['openFile'] };
      return { supported: true, file: remember('files', await showOpenDialog({ ...options, defaultPath })) };
    },
    // Keys and kubeconfig files have no fixed extension, and are often in hidden directories. On Linux, Electron 43
    // and later ignore `showHiddenFiles`, so the dialog has to start inside such a directory.
    async choosePath({ kind, title, current, usualFolder = '' }) {
      const path = await showOpenDialog({
        title,
        defaultPath: toAbsolutePath(current) ?? findExistingPath(usualFolder) ?? lastFolders.settings ?? homedir(),
        properties: kind === 'folder' ? ['openDirectory', 'createDirectory'] : ['openFile', 'showHiddenFiles'],
      });
      return remember('settings', path);
    },
    async saveFile(name, bytes) {
      const extension = extname(name).slice(1);
      const filters = /^[a-z]\w*$/i.test(extension) ? createFilters(extension.toUpperCase(), [extension]) : [];
      const target = await chooseSaveTarget(join(getFilesFolder(), basename(name)), filters, texts());
      if (target === null) return null;
      remember('files', target.file);
      await writeFile(target.file, bytes, { flag: target.replace ? 'w' : 'wx' }).catch((error: unknown) => {
        throw toFileError(target.file, error);
      });
      return basename(target.file);
    },
  };
}

/** Expands `~`. Returns null for a relative path, which dialogs do not accept. */
function toAbsolutePath(input: string): string | null {
  const trimmed = input.trim();
  const path = /^~[\\/]/.test(trimmed) ? join(homedir(), trimmed.slice(2)) : trimmed;
  return isAbsolute(path) ? path : null;
}

function findExistingPath(input: string): string | null {
  const path = toAbsolutePath(input);
  return path !== null && existsSync(path) ? path : null;
}

async function showOpenDialog(options: OpenDialogOptions): Promise<string | null> {
  const [window] = BrowserWindow.getAllWindows();
  if (window === undefined) return null;
  const { canceled, filePaths } = await dialog.showOpenDialog(window, options);
  return canceled ? null : (filePaths[0] ?? null);
}

/** Shows the save dialog, and shows it again if the user declines to replace the selected file. */
async function chooseSaveTarget(
  defaultPath: string,
  filters: FileFilter[],
  texts: MainProcessTexts,
): Promise<SaveTarget | null> {
  const [window] = BrowserWindow.getAllWindows();
  if (window === undefined) return null;
  const { canceled, filePath: file } = await dialog.showSaveDialog(window, {
    defaultPath,
    title: texts.saveFile,
    filters,
    properties: ['createDirectory'],
  });
  if (canceled || file === '') return null;
  if (!existsSync(file)) return { file, replace: false };
  if (await confirmReplace(window, file, texts)) return { file, replace: true };
  return chooseSaveTarget(file, filters, texts);
}

async function confirmReplace(window: BrowserWindow, file: string, texts: MainProcessTexts): Promise<boolean> {
  const requiredPortalVersion = app.commandLine.getSwitchValue('xdg-portal-required-version');
  if (
    await doesSaveDialogConfirmReplace({
      platform: process.platform,
      requiredPortalVersion,
      readPortalVersion: readXdgPortalVersion,
      usesGtk4,
    })
  )
    return true;
  const { response } = await dialog.showMessageBox(window, {
    type: 'warning',
    title: texts.replaceTitle,
    message: texts.replaceQuestion(basename(file)),
    detail: texts.replaceDetail(dirname(file)),
    buttons: [texts.cancel, texts.replace],
    defaultId: 0,
    cancelId: 0,
  });
  return response === 1;
}
