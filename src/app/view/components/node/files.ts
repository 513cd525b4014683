/** Files of the person's own machine, through the browser: chosen to be read, and handed over to be kept. */

import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import { useToastsStore } from '../../stores/toasts.ts';

export interface ChosenFile {
  readonly name: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/** Asks for one file. @returns null when none was chosen */
export function pickFile(): Promise<File | null> {
  return new Promise((resolve) => {
    const input = document.createElement('input');
    input.type = 'file';
    input.addEventListener('cancel', () => resolve(null));
    input.addEventListener('change', () => resolve(input.files?.[0] ?? null));
    input.click();
  });
}

/** The same, read whole. @throws DOMException when it cannot be read */
export async function chooseFile(): Promise<ChosenFile | null> {
  const file = await pickFile();
  return file === null ? null : { name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) };
}

/**
 * Saves bytes through the system's dialog in the desktop app, and as a download in a browser. Electron's own download
 * dialog is not used, because on Linux it replaces a file without asking.
 *
 * @returns false if the user cancelled the dialog
 * @throws ApiError if the file cannot be written
 */
export async function saveBytes(name: string, bytes: Uint8Array<ArrayBuffer>): Promise<boolean> {
  // A znode's name may contain characters that a file name must not.
  const fileName = name.replace(/[\\/:*?"<>|\u0000-\u001f]/g, '_');
  const app = useAppStore();
  if (app.info?.host === 'electron') return app.saveFile(fileName, bytes);
  const url = URL.createObjectURL(new Blob([bytes], { type: 'application/octet-stream' }));
  const link = document.createElement('a');
  link.href = url;
  link.download = fileName;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
  return true;
}

/** Calls `saveBytes`, and reports a failure in a toast. */
export function saveAsFile(name: string, bytes: Uint8Array<ArrayBuffer>): void {
  saveBytes(name, bytes).catch((thrown: unknown) => useToastsStore().fail(useText().t('file.notSaved'), thrown));
}
