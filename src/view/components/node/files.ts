/** Files of the person's own machine, through the browser: chosen to be read, and handed over to be kept. */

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

/** Hands bytes over as a download. */
export function saveAsFile(name: string, bytes: Uint8Array<ArrayBuffer>): void {
  const url = URL.createObjectURL(new Blob([bytes], { type: 'application/octet-stream' }));
  const link = document.createElement('a');
  link.href = url;
  // A node's name may hold what a file's name must not.
  link.download = name.replace(/[\\/:*?"<>|\u0000-\u001f]/g, '_');
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}
