/**
 * A lock that allows only one running app for each data directory. Two apps would overwrite each other's documents and
 * start the same local server twice. The lock is a listening socket, so it is released whenever the process exits, even
 * after a crash. Other processes of the same user can send requests to the holder through that socket.
 */

import { createHash } from 'node:crypto';
import { realpathSync, type Stats } from 'node:fs';
import { chmod, lstat, mkdir, mkdtemp, rm, symlink, unlink } from 'node:fs/promises';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve as resolvePath } from 'node:path';
import { UsageError } from '../../core/model/errors.ts';
import { makeDirectoryRecursive } from './make-directory.ts';

export interface InstanceLock {
  release(): Promise<void>;
}

/** Handles a request from another process. The request and the reply are one line each. */
export type LockRequestHandler = (request: string) => Promise<string>;

interface LockHandlers {
  readonly onStop: (() => void) | undefined;
  readonly onRequest: LockRequestHandler | undefined;
}

/** The message with which another process asks the lock holder to stop. */
const STOP_MESSAGE = 'stop';
const MAX_REQUEST_LENGTH = 256 * 1024;
const REPLY_TIMEOUT_MS = 30_000;

const OWNER_ONLY_SOCKET = 0o600;
const OWNER_ONLY_DIRECTORY = 0o700;
const GROUP_AND_OTHER_BITS = 0o077;
/** The longest Unix socket path that every operating system accepts. libuv silently truncates a longer path. */
const MAX_SOCKET_PATH_BYTES = 100;
const MAX_ATTEMPTS = 3;

/**
 * Acquires the lock of a directory, and creates the directory if it is missing.
 *
 * @param onStop Called when another process asks the holder to stop. Without it, such requests are rejected.
 * @param onRequest Handles `sendToLockHolder`. Without it, such requests are rejected.
 * @returns The lock, or null if another process holds it.
 * @throws The file system's error if the directory cannot be created or written.
 */
export async function acquireInstanceLock(
  directory: string,
  onStop?: () => void,
  onRequest?: LockRequestHandler,
): Promise<InstanceLock | null> {
  await makeDirectoryRecursive(directory, OWNER_ONLY_DIRECTORY);
  const [preferredPath, fallbackPath] = getLockPaths(directory);
  try {
    return await acquireAt(preferredPath, { onStop, onRequest });
  } catch (error) {
    // Some file systems do not support sockets, so fall back to the temporary directory.
    if (fallbackPath === undefined) throw error;
    await ensurePrivateDirectory(dirname(fallbackPath));
    return acquireAt(fallbackPath, { onStop, onRequest });
  }
}

const getPrivateTempDirectory = (): string => join(tmpdir(), `zooscope-${process.getuid?.() ?? 'locks'}`);

/** Returns this user's directory for locks and files outside a data directory, and creates it if it is missing. */
export async function openPrivateTempDirectory(): Promise<string> {
  const directory = getPrivateTempDirectory();
  // On Windows, the temporary directory is already private.
  if (process.platform !== 'win32') await ensurePrivateDirectory(directory);
  return directory;
}

/** Like `openPrivateTempDirectory`, but creates nothing. Returns null if the directory is missing or not private. */
export async function findPrivateTempDirectory(): Promise<string | null> {
  const directory = getPrivateTempDirectory();
  const stats = await lstat(directory).catch(() => null);
  return stats !== null && (process.platform === 'win32' || isPrivateDirectory(stats)) ? directory : null;
}

const isPrivateDirectory = (stats: Stats): boolean =>
  stats.isDirectory() && stats.uid === process.getuid?.() && (stats.mode & GROUP_AND_OTHER_BITS) === 0;

/**
 * Creates a private directory inside the shared temporary directory. Another user may already have created a directory
 * with this name, so the owner and the permissions are checked.
 *
 * @throws UsageError with code BadDataDirectory if the directory belongs to another user or is accessible to other
 *   users.
 */
async function ensurePrivateDirectory(directory: string): Promise<void> {
  await mkdir(directory, { mode: OWNER_ONLY_DIRECTORY }).catch(() => undefined);
  if (!isPrivateDirectory(await lstat(directory)))
    throw new UsageError(
      'BadDataDirectory',
      `the folder ${directory} is owned by another user or is accessible to other users. Remove the folder, or set TMPDIR to another location`,
    );
}

/**
 * Asks the process that holds a directory's lock to stop, and waits until the lock is released.
 *
 * @returns `stopped` on success, `free` if the lock was not held, or `deaf` if the holder does not accept stop
 *   requests.
 */
export async function askLockHolderToStop(directory: string): Promise<'stopped' | 'free' | 'deaf'> {
  for (const path of getLockPaths(directory)) {
    if (!(await isHeld(path))) continue;
    // A holder that accepts the request closes the connection when it releases the lock.
    await exchangeLine(path, STOP_MESSAGE, 0);
    return (await isHeld(path)) ? 'deaf' : 'stopped';
  }
  return 'free';
}

/** Returns whether any process currently holds the lock of a directory. */
export async function isInstanceLockHeld(directory: string): Promise<boolean> {
  for (const path of getLockPaths(directory)) if (await isHeld(path)) return true;
  return false;
}

/**
 * Sends a request to the process that holds a directory's lock.
 *
 * @returns The reply, an empty string if the holder did not reply, or null if the lock is not held.
 */
export async function sendToLockHolder(
  directory: string,
  request: string,
  timeoutMs = REPLY_TIMEOUT_MS,
): Promise<string | null> {
  for (const path of getLockPaths(directory)) {
    if (!(await isHeld(path))) continue;
    // Another user may have created the fallback directory.
    if (dirname(path) === getPrivateTempDirectory()) await ensurePrivateDirectory(dirname(path));
    return exchangeLine(path, request, timeoutMs);
  }
  return null;
}

/**
 * Sends a line to the lock's socket, and returns what was received until the connection closed.
 *
 * @param timeoutMs How long to wait, or 0 for no limit.
 */
function exchangeLine(path: string, line: string, timeoutMs: number): Promise<string> {
  return withShortPath(
    path,
    (shortPath) =>
      new Promise((resolve) => {
        let reply = '';
        const socket = connect(shortPath, () => socket.write(`${line}\n`)).setEncoding('utf8');
        socket.setTimeout(timeoutMs, () => socket.destroy()).on('data', (text: string) => (reply += text));
        socket.on('error', () => undefined).once('close', () => resolve(reply));
      }),
  );
}

async function acquireAt(path: string, handlers: LockHandlers): Promise<InstanceLock | null> {
  for (let attempts = 0; attempts < MAX_ATTEMPTS; attempts++) {
    const connections = new Set<Socket>();
    const server = await withShortPath(path, (shortPath) =>
      listen(shortPath, (socket) => handleConnection(socket, connections, handlers)),
    );
    if (server !== null) {
      // The data directory may be shared with a group. On Windows, only the owner can write to a named pipe.
      if (process.platform !== 'win32') await chmod(path, OWNER_ONLY_SOCKET).catch(() => undefined);
      return { release: () => close(server, path, connections) };
    }
    if (await isHeld(path)) return null;
    // No process listens on the socket, so a killed process must have left the socket file behind. Delete it and try
    // again.
    await unlink(path).catch(() => undefined);
  }
  return null;
}

/**
 * Returns the possible socket paths of a directory's lock, in order of preference. Every process computes the same
 * paths for the same directory.
 */
function getLockPaths(directory: string): readonly [string] | readonly [string, string] {
  const key = process.platform === 'win32' ? canonicalizeWindowsPath(directory) : directory;
  const name = `zooscope-${createHash('sha256').update(key).digest('hex').slice(0, 16)}`;
  if (process.platform === 'win32') return [`\\\\.\\pipe\\${name}`];
  return [join(directory, 'instance.sock'), join(getPrivateTempDirectory(), `${name}.sock`)];
}

/**
 * Returns the canonical form of a Windows path. One directory can have many paths, which differ in letter case,
 * slashes, 8.3 short names or junctions. All of them must lead to the same named pipe for the lock.
 */
function canonicalizeWindowsPath(directory: string): string {
  try {
    return realpathSync.native(directory).toLowerCase();
  } catch {
    return resolvePath(directory).toLowerCase();
  }
}

const fitsSocketPathLimit = (path: string): boolean =>
  process.platform === 'win32' || new TextEncoder().encode(path).length <= MAX_SOCKET_PATH_BYTES;

/**
 * Calls `use` with a path that fits the length limit for sockets. A longer path is reached through a temporary symbolic
 * link to its directory.
 */
async function withShortPath<T>(path: string, use: (path: string) => Promise<T>): Promise<T> {
  if (fitsSocketPathLimit(path)) return use(path);
  const folder = await mkdtemp(join(tmpdir(), 'zooscope-'));
  try {
    const link = join(folder, 'd');
    await symlink(dirname(path), link);
    return await use(join(link, basename(path)));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * Handles a connection to the lock's socket. The other process either sends a request, or only checks whether the
 * lock is held and disconnects immediately.
 *
 * @param connections The open connections, which are closed when the lock is released.
 */
function handleConnection(socket: Socket, connections: Set<Socket>, { onStop, onRequest }: LockHandlers): void {
  socket.on('error', () => undefined);
  if (onStop === undefined && onRequest === undefined) return void socket.destroy();
  connections.add(socket.unref());
  let received = '';
  socket
    .setEncoding('utf8')
    .on('data', (text: string) => {
      received += text;
      if (received.length > MAX_REQUEST_LENGTH) return void socket.destroy();
      if (!received.endsWith('\n')) return;
      const line = received.slice(0, -1);
      if (line === STOP_MESSAGE && onStop !== undefined) return onStop();
      if (line === STOP_MESSAGE || onRequest === undefined) return void socket.destroy();
      onRequest(line).then(
        (reply) => socket.end(reply),
        () => socket.destroy(),
      );
    })
    .once('close', () => connections.delete(socket));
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
  return withShortPath(
    path,
    (shortPath) =>
      new Promise((resolve) => {
        const socket = connect(shortPath);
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

async function close(server: Server, path: string, connections: ReadonlySet<Socket>): Promise<void> {
  // Node does not remove a socket file that was bound through a symbolic link, so remove it here. Do this before
  // releasing the lock, because afterwards the file may belong to the next holder.
  if (!fitsSocketPathLimit(path)) await unlink(path).catch(() => undefined);
  await new Promise<void>((resolve) => {
    server.close(() => resolve());
    for (const socket of connections) socket.destroy();
  });
}
