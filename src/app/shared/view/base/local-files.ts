/** Opens and saves files on the user's own machine through the browser or the desktop app. */

import { useText } from '../i18n/use-text.ts';
import { useAppStore } from '../stores/app.ts';
import { useToastsStore } from '../stores/toasts.ts';

export interface LoadedLocalFile {
  readonly name: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/**
 * Opens the file picker for one file.
 *
 * @returns The file, or null if the user cancelled.
 */
export function pickLocalFile(): Promise<File | null> {
  return new Promise((resolve) => {
    const input = document.createElement('input');
    input.type = 'file';
    input.addEventListener('cancel', () => resolve(null));
    input.addEventListener('change', () => resolve(input.files?.[0] ?? null));
    input.click();
  });
}

/**
 * Opens the file picker and reads the whole selected file.
 *
 * @returns The file's name and bytes, or null if the user cancelled.
 * @throws DOMException if the file cannot be read.
 */
export async function pickAndReadLocalFile(): Promise<LoadedLocalFile | null> {
  const file = await pickLocalFile();
  return file === null ? null : { name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) };
}

/**
 * Saves bytes through the native dialog in the desktop app, and as a download in a browser. Electron's own download
 * dialog is not used, because on Linux it replaces a file without asking.
 *
 * @returns The file's name, or null if the user cancelled the dialog. A browser may rename the download.
 * @throws ApiError if the file cannot be written.
 */
export async function saveBytesToLocalFile(name: string, bytes: Uint8Array<ArrayBuffer>): Promise<string | null> {
  // A znode's name may contain characters that are not allowed in a file name.
  const fileName = name.replace(/[\\/:*?"<>|\u0000-\u001f]/g, '_');
  const app = useAppStore();
  if (app.info?.host === 'electron') return app.saveFile(fileName, bytes);
  const url = URL.createObjectURL(new Blob([bytes], { type: 'application/octet-stream' }));
  const link = document.createElement('a');
  link.href = url;
  link.download = fileName;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
  return fileName;
}

/** Calls `saveBytesToLocalFile`, and reports a failure in a toast. */
export function saveLocalFileOrShowError(name: string, bytes: Uint8Array<ArrayBuffer>): void {
  saveBytesToLocalFile(name, bytes).catch((thrown: unknown) =>
    useToastsStore().showError(useText().t('file.notSaved'), thrown),
  );
}
