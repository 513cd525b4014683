/**
 * A folder that only this user can open, for the sockets of a tunnel, and a small process beside it that outlives this
 * one. Must hold: however this process ends, the tunnel's ssh is ended and the folder is gone a moment later.
 */

import { spawn, type ChildProcess } from 'node:child_process';
import { accessSync, constants, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeUtf8 } from '../../../core/base/text.ts';
import { errorMessage } from '../../../core/base/thrown.ts';
import { UsageError } from '../../../core/model/errors.ts';

/** A socket's path has room for 103 bytes on macOS; ssh adds 17 to its own while it makes it. */
const PATH_BYTES_MAX = 80;
const OWNER_EXECUTES = 0o700;

/** Reads the number of the process to end, anew for each login; an empty line: there is none. */
const WATCH = 'pid=; while read -r line; do pid=$line; done; [ -z "$pid" ] || kill "$pid" 2>/dev/null; rm -rf "$1"';

export interface PrivateFolder {
  readonly path: string;
  /** The process that ends with this one; null: none runs. */
  guard(pid: number | null): void;
  /** Ends that process, removes the folder. Safe to call twice. */
  close(): void;
}

export interface ScriptFile {
  readonly name: string;
  readonly text: string;
}

/**
 * Makes the folder, with files in it that can be run: where a system lets nothing run from its temporary folder,
 * another place is taken.
 *
 * @param others tried after the system's temporary folder
 * @throws UsageError NoPrivateFolder when there is no such place
 */
export function openPrivateFolder(files: readonly ScriptFile[], others: readonly string[]): PrivateFolder {
  const windows = process.platform === 'win32';
  let failure = 'the paths are too long for a socket';
  for (const parent of [tmpdir(), ...(windows ? [] : ['/tmp']), ...others]) {
    if (!windows && encodeUtf8(parent).length > PATH_BYTES_MAX - 'zooscope-123456/a12345678'.length) continue;
    try {
      const path = mkdtempSync(join(parent, 'zooscope-'));
      try {
        for (const { name, text } of files) {
          writeFileSync(join(path, name), text, { mode: OWNER_EXECUTES });
          accessSync(join(path, name), constants.X_OK);
        }
        return windows ? unwatched(path) : watched(path);
      } catch (error) {
        rmSync(path, { recursive: true, force: true });
        throw error;
      }
    } catch (error) {
      failure = errorMessage(error);
    }
  }
  throw new UsageError(
    'NoPrivateFolder',
    `no folder could be made in which the sockets and the questions of ssh are safe: ${failure}`,
  );
}

function watched(path: string): PrivateFolder {
  // A group of its own: what a terminal sends to everything in it must not end this before its work.
  const child: ChildProcess = spawn('/bin/sh', ['-c', WATCH, 'zooscope-tunnel', path], {
    cwd: '/',
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  child.on('error', () => rmSync(path, { recursive: true, force: true }));
  child.stdin?.on('error', () => undefined);
  child.unref();
  return {
    path,
    guard: (pid) => void child.stdin?.write(`${pid ?? ''}\n`),
    close: () => void child.stdin?.end(),
  };
}

/** On Windows nothing has to be ended: each ssh there reads the end of its input. */
function unwatched(path: string): PrivateFolder {
  return { path, guard: () => undefined, close: () => rmSync(path, { recursive: true, force: true }) };
}
