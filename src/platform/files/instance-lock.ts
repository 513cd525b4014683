/**
 * One running app for each data directory: two would overwrite each other's documents, and start one local server
 * twice. The lock is a listening socket, so that it goes with the process, however that ends.
 */

import { createHash } from 'node:crypto';
import { realpathSync } from 'node:fs';
import { lstat, mkdir, mkdtemp, rm, symlink, unlink } from 'node:fs/promises';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve as resolvePath } from 'node:path';
import { UsageError } from '../../core/model/errors.ts';
import { makeDirectory } from './make-directory.ts';

export interface InstanceLock {
  release(): Promise<void>;
}

/** What another process may say to the holder: end what you do here. */
const STOP_WORD = 'stop\n';

const OWNER_ONLY_DIRECTORY = 0o700;
const OTHERS = 0o077;
/** Bytes of the longest path of a Unix socket that every system takes; of a longer one libuv uses the beginning. */
const SOCKET_PATH_BYTES_MAX = 100;
const TRIES = 3;

/**
 * Takes the lock of a directory, which is made if it is not there.
 *
 * @param onStop called when another process asks the holder to end; without it such a question is turned away
 * @returns null when another process holds it
 * @throws the system's error when the directory cannot be made or written
 */
export async function takeInstanceLock(directory: string, onStop?: () => void): Promise<InstanceLock | null> {
  await makeDirectory(directory, OWNER_ONLY_DIRECTORY);
  const [first, second] = lockPaths(directory);
  try {
    return await takeAt(first, onStop);
  } catch (error) {
    // Some file systems hold no sockets.
    if (second === undefined) throw error;
    await makeOwnDirectory(dirname(second));
    return takeAt(second, onStop);
  }
}

/** In a folder for everybody, another user may have taken the name. @throws UsageError BadDataDirectory when somebody has */
async function makeOwnDirectory(directory: string): Promise<void> {
  await mkdir(directory, { mode: OWNER_ONLY_DIRECTORY }).catch(() => undefined);
  const found = await lstat(directory);
  const isOwn = found.isDirectory() && found.uid === process.getuid?.() && (found.mode & OTHERS) === 0;
  if (!isOwn)
    throw new UsageError(
      'BadDataDirectory',
      `${directory} belongs to somebody else, or is open to others: remove it, or set TMPDIR`,
    );
}

/**
 * Asks whoever holds the lock of a directory to end, and waits until it has let go.
 *
 * @returns `free` when nobody holds it, `deaf` when the holder is none that ends on request
 */
export async function askHolderToStop(directory: string): Promise<'stopped' | 'free' | 'deaf'> {
  for (const path of lockPaths(directory)) {
    if (!(await isHeld(path))) continue;
    await tellStop(path);
    return (await isHeld(path)) ? 'deaf' : 'stopped';
  }
  return 'free';
}

/** Whether somebody holds the lock of a directory now. */
export async function isLocked(directory: string): Promise<boolean> {
  for (const path of lockPaths(directory)) if (await isHeld(path)) return true;
  return false;
}

/** Until the other side closes, which a holder that listens does as it lets go. */
function tellStop(path: string): Promise<void> {
  return throughShortPath(
    path,
    (short) =>
      new Promise((resolve) => {
        const socket = connect(short, () => socket.write(STOP_WORD));
        socket.on('error', () => undefined).once('close', () => resolve());
        socket.resume();
      }),
  );
}

async function takeAt(path: string, onStop?: () => void): Promise<InstanceLock | null> {
  for (let tries = 0; tries < TRIES; tries++) {
    const waiting = new Set<Socket>();
    const server = await throughShortPath(path, (short) => listen(short, (socket) => hear(socket, waiting, onStop)));
    if (server !== null) return { release: () => close(server, path, waiting) };
    if (await isHeld(path)) return null;
    // Left behind by a process that was killed.
    await unlink(path).catch(() => undefined);
  }
  return null;
}

/** Where the lock may be, the best place first: the same for every process that is given the same directory. */
function lockPaths(directory: string): readonly [string] | readonly [string, string] {
  const key = process.platform === 'win32' ? canonicalizeWindowsPath(directory) : directory;
  const name = `zooscope-${createHash('sha256').update(key).digest('hex').slice(0, 16)}`;
  if (process.platform === 'win32') return [`\\\\.\\pipe\\${name}`];
  return [
    join(directory, 'instance.sock'),
    join(tmpdir(), `zooscope-${process.getuid?.() ?? 'locks'}`, `${name}.sock`),
  ];
}

/** Case, slashes, short names and junctions give one directory many spellings, which must share one pipe. */
function canonicalizeWindowsPath(directory: string): string {
  try {
    return realpathSync.native(directory).toLowerCase();
  } catch {
    return resolvePath(directory).toLowerCase();
  }
}

const isShort = (path: string): boolean =>
  process.platform === 'win32' || new TextEncoder().encode(path).length <= SOCKET_PATH_BYTES_MAX;

/** A socket deep in the tree is reached by a link to its folder, which is there for the moment of asking alone. */
async function throughShortPath<T>(path: string, use: (path: string) => Promise<T>): Promise<T> {
  if (isShort(path)) return use(path);
  const folder = await mkdtemp(join(tmpdir(), 'zooscope-'));
  try {
    const link = join(folder, 'd');
    await symlink(dirname(path), link);
    return await use(join(link, basename(path)));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Those who only look whether somebody is there leave at once. @param waiting they are let go with the lock */
function hear(socket: Socket, waiting: Set<Socket>, onStop?: () => void): void {
  socket.on('error', () => undefined);
  if (onStop === undefined) return void socket.destroy();
  waiting.add(socket.unref());
  let said = '';
  socket
    .setEncoding('utf8')
    .on('data', (text: string) => {
      said += text;
      if (said === STOP_WORD) onStop();
      else if (!STOP_WORD.startsWith(said)) socket.destroy();
    })
    .once('close', () => waiting.delete(socket));
}

function listen(path: string, onSocket: (socket: Socket) => void): Promise<Server | null> {
  return new Promise((resolve, reject) => {
    const server = createServer(onSocket);
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE') resolve(null);
      else reject(error);
    });
    server.listen(path, () => {
      server.unref();
      resolve(server);
    });
  });
}

function isHeld(path: string): Promise<boolean> {
  return throughShortPath(
    path,
    (short) =>
      new Promise((resolve) => {
        const socket = connect(short);
        socket.once('connect', () => {
          socket.destroy();
          resolve(true);
        });
        socket.once('error', (error: NodeJS.ErrnoException) =>
          resolve(!['ECONNREFUSED', 'ENOENT'].includes(error.code ?? '')),
        );
      }),
  );
}

async function close(server: Server, path: string, waiting: ReadonlySet<Socket>): Promise<void> {
  // Node removes the name itself where it was not reached by a link; both before the lock is let go, for afterwards it may be the next one's.
  if (!isShort(path)) await unlink(path).catch(() => undefined);
  await new Promise<void>((resolve) => {
    server.close(() => resolve());
    for (const socket of waiting) socket.destroy();
  });
}
