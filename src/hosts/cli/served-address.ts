/** Where the app is served from a data directory, for those who find it taken. No secret: a browser that is there already gets in. */

import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

const fileIn = (dataDirectory: string): string => join(dataDirectory, 'address');

/** @param url its token is left out @returns takes it back */
export async function tellAddress(dataDirectory: string, url: string): Promise<() => Promise<void>> {
  const file = fileIn(dataDirectory);
  await writeFile(file, `${process.pid} ${new URL(url).origin}\n`, { mode: 0o600 }).catch(() => undefined);
  return () => rm(file, { force: true }).catch(() => undefined);
}

/** The address where it is served now; null where nobody has said one, or who did is gone. */
export async function toldAddress(dataDirectory: string): Promise<string | null> {
  const text = await readFile(fileIn(dataDirectory), 'utf8').catch(() => '');
  const [, pid = '', origin = ''] = /^(\d+) (http\S+)\n$/.exec(text) ?? [];
  if (pid === '') return null;
  try {
    process.kill(Number(pid), 0);
    return origin;
  } catch {
    return null;
  }
}
