/** The system's dialogs for files. They belong to the window: it waits for them, and they do not get lost behind it. */

import { BrowserWindow, dialog, type OpenDialogOptions, type SaveDialogOptions } from 'electron';
import type { ExportFiles } from '../../services/ports.ts';

const FILTERS = [
  { name: 'Zooscope', extensions: ['gz', 'jsonl', 'json', 'txt', 'zst'] },
  { name: '*', extensions: ['*'] },
];

/** Asks for a file to be read, or to be written; one that is there already is only taken when the person agrees. */
export const chooseFile: ExportFiles['choose'] = async (mode, suggested) => {
  const [window] = BrowserWindow.getAllWindows();
  const common = { filters: FILTERS, ...(suggested === null ? {} : { defaultPath: suggested }) };
  if (mode === 'save') {
    const options: SaveDialogOptions = { ...common, properties: ['showOverwriteConfirmation', 'createDirectory'] };
    const { canceled, filePath } = await (window === undefined
      ? dialog.showSaveDialog(options)
      : dialog.showSaveDialog(window, options));
    return { supported: true, file: canceled || filePath === '' ? null : filePath };
  }
  const options: OpenDialogOptions = { ...common, properties: [mode === 'folder' ? 'openDirectory' : 'openFile'] };
  const { canceled, filePaths } = await (window === undefined
    ? dialog.showOpenDialog(options)
    : dialog.showOpenDialog(window, options));
  return { supported: true, file: canceled ? null : (filePaths[0] ?? null) };
};
