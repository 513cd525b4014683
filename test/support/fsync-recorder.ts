/** Records what each fsync has made durable in a real folder, so that a test can tell what a power failure keeps. */

import { fstatSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { open, type FileHandle } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { createTemporaryDirectory } from './process-guard.ts';

const inodeOf = (path: string): bigint | undefined => statSync(path, { bigint: true, throwIfNoEntry: false })?.ino;
const formatEntry = (path: string): string => `${inodeOf(path)} ${basename(path)}`;

/** Replaces fsync until the end of the test. Files must be below the returned `root`. */
export async function recordFsyncs() {
  const root = createTemporaryDirectory();
  const contents = new Map<bigint | undefined, Buffer>();
  const listings = new Map<bigint | undefined, string[]>();
  const handles = new Set<FileHandle>();
  const probe = await open(process.execPath);
  const prototype = Object.getPrototypeOf(probe) as FileHandle;
  await probe.close();

  // Windows has no fsync for directories.
  const isLinked = (path: string): boolean =>
    process.platform === 'win32' ||
    path === root ||
    (listings.get(inodeOf(dirname(path)))?.includes(formatEntry(path)) === true && isLinked(dirname(path)));
  const hasSyncedContent = (file: string): boolean => contents.get(inodeOf(file))?.equals(readFileSync(file)) === true;
  const recorder = {
    root,
    /** The prototype of all file handles. */
    prototype,
    hasSyncedContent,
    isDurable: (file: string): boolean => hasSyncedContent(file) && isLinked(file),
    /** Counts the files and folders that were synced and not closed. */
    countOpen: (): number => [...handles].filter(({ fd }) => fd !== -1).length,
    /** If this throws, the fsync fails. */
    beforeSync: vi.fn<(path: string) => void>(),
  };

  async function sync(this: FileHandle): Promise<void> {
    const stats = fstatSync(this.fd, { bigint: true });
    const paths = [root, ...readdirSync(root, { recursive: true, encoding: 'utf8' }).map((name) => join(root, name))];
    const path = paths.find((each) => inodeOf(each) === stats.ino);
    if (path === undefined) return;
    handles.add(this);
    recorder.beforeSync(path);
    if (stats.isFile()) contents.set(stats.ino, readFileSync(path));
    else listings.set(stats.ino, paths.filter((each) => dirname(each) === path).map(formatEntry));
  }
  vi.spyOn(prototype, 'sync').mockImplementation(sync);
  vi.spyOn(prototype, 'datasync').mockImplementation(sync);
  onTestFinished(() => void vi.restoreAllMocks());
  return recorder;
}

/** Returns a function that throws the file system's error with this code. */
export const createSystemFault = (code: string) => (): never => {
  throw Object.assign(new Error(code), { code });
};
