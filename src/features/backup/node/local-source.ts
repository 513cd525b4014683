/** Reads the files of a server on this machine. */

import { open, readdir, readFile, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { getSystemErrorCode } from '#core/base/error-info.ts';
import { sendFourLetterCommand } from '#core/client/four-letter.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { readPropertiesFile } from '#platform/files/text-files.ts';
import { createNodeTcpTransport } from '#platform/network/node-transport.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { resolveSourceFolders, type SourceFolders, type SourceLayoutPort } from '../core/source-layout.ts';
import { SERVER_QUERY_TIMEOUT_MS, type FileSource, type SourceFile } from '../core/source.ts';

/** A server without autopurge has thousands of old files, which would otherwise be examined every second. */
const FINISHED_AFTER_MS = 3_600_000;
const FULL_LISTING_INTERVAL = 60;

/** Returns null if the file does not exist, as after autopurge. */
const unlessMissing = <T>(path: string, work: Promise<T>): Promise<T | null> =>
  work.catch((error: unknown) => {
    if (['ENOENT', 'ENOTDIR'].includes(getSystemErrorCode(error))) return null;
    throw toFileError(path, error);
  });

const localLayout: SourceLayoutPort = {
  async getKind(path) {
    const stats = await unlessMissing(path, stat(path));
    return stats && (stats.isDirectory() ? 'folder' : 'file');
  },
  readText: async (path) => (await unlessMissing(path, readPropertiesFile(path))) ?? '',
};

/** @param known The files of the previous listing. Those that a server has finished are not examined again. */
async function listFolder(
  folder: string,
  prefix: string,
  known: ReadonlyMap<string, SourceFile>,
): Promise<SourceFile[]> {
  const names = ((await unlessMissing(folder, readdir(folder))) ?? []).filter((name) => name.startsWith(prefix));
  const files = await Promise.all(
    names.map(async (name) => {
      const file = known.get(name);
      if (file !== undefined && Date.now() - file.modifiedMs > FINISHED_AFTER_MS) return [file];
      const stats = await unlessMissing(join(folder, name), stat(join(folder, name)));
      return stats?.isFile() === true ? [{ name, bytes: stats.size, modifiedMs: Math.ceil(stats.mtimeMs) }] : [];
    }),
  );
  return files.flat();
}

async function readInto(path: string, offset: number, into: Uint8Array): Promise<number> {
  const handle = await open(path);
  try {
    let length = 0;
    while (length < into.length) {
      const { bytesRead } = await handle.read(into, length, into.length - length, offset + length);
      if (bytesRead === 0) break;
      length += bytesRead;
    }
    return length;
  } finally {
    await handle.close();
  }
}

/**
 * @param path A data directory, its version-2 folder, or a zoo.cfg.
 * @param logDir The server's dataLogDir, if it has one and `path` is not a zoo.cfg.
 */
export function createLocalSource(path: string, logDir: string | null): FileSource {
  const label = resolve(path);
  let folders: Omit<SourceFolders, 'findClientAddress'> = { snapshots: label, logs: label };
  let known = new Map<string, SourceFile>();
  let listings = 0;
  const findFolders = () => resolveSourceFolders(localLayout, label, logDir === null ? null : resolve(logDir));
  return {
    kind: 'local',
    label,
    async list() {
      folders = await findFolders();
      const files = [
        ...(await listFolder(folders.logs, 'log.', known)),
        ...(await listFolder(folders.snapshots, 'snapshot.', known)),
      ];
      known = new Map(++listings % FULL_LISTING_INTERVAL === 0 ? [] : files.map((file) => [file.name, file]));
      const epochFile = join(folders.snapshots, 'acceptedEpoch');
      const epoch = await unlessMissing(epochFile, readFile(epochFile, 'utf8'));
      const acceptedEpoch = epoch === null ? null : Number(/^\s*(\d{1,10})\s*$/.exec(epoch)?.[1] ?? 0);
      return { files, acceptedEpoch, isStandalone: folders.isStandalone };
    },
    read(name, offset, into) {
      const file = join(name.startsWith('log.') ? folders.logs : folders.snapshots, name);
      return unlessMissing(file, readInto(file, offset, into));
    },
    async queryServer(signal) {
      const address = await (await findFolders()).findClientAddress();
      if (address == null) return '';
      const transport = createNodeTcpTransport({ random: cryptoRandomGenerator });
      const options = { signal, timeoutMs: SERVER_QUERY_TIMEOUT_MS };
      return sendFourLetterCommand(transport, nodeJsClock, address, 'srvr', options).catch(() => null);
    },
    close: () => Promise.resolve(),
  };
}
