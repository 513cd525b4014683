/** The files of a server on an SSH host or in a pod, as a backup source. */

import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import { decodePropertiesFile } from '#core/values/text-file.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { UsageError } from '#core/model/errors.ts';
import { backupRunErrors } from '../../contract/run-errors.ts';
import { buildServerQueryCommand } from '../../core/remote-commands.ts';
import { formatBackupSource } from '../../core/source-address.ts';
import { resolveSourceFolders, type SourceFolders, type SourceLayoutPort } from '../../core/source-layout.ts';
import type { FileSource, SourceFile, SourceListing } from '../../core/source.ts';
import {
  createRemoteShell,
  describeRemoteHost,
  type RemoteFilesAddress,
  type RemoteShellSettings,
} from './open-remote-shell.ts';
import { RemoteFiles } from './remote-files.ts';

const MAX_TEXT_BYTES = 256 * 1024;

/**
 * Creates the source without connecting. Cancelling a call closes the source.
 *
 * @param logDir The server's dataLogDir, if it is separate and `address` is not a zoo.cfg.
 */
export function createRemoteFileSource(
  address: RemoteFilesAddress,
  logDir: string | null,
  settings: RemoteShellSettings,
): FileSource {
  const shell = createRemoteShell(address, settings);
  const files = new RemoteFiles(shell, describeRemoteHost(address));
  const layout: SourceLayoutPort = {
    getKind: (path) => files.getKind(path),
    readText: async (path) =>
      decodePropertiesFile((await files.read(path, 0, MAX_TEXT_BYTES)) ?? new Uint8Array(), path).text,
  };
  let knownFolders: SourceFolders | null = null;
  const findFolders = async (): Promise<SourceFolders> =>
    knownFolders ?? resolveSourceFolders(layout, address.path, logDir);
  const cancellable = <T>(signal: CancelSignal, work: () => Promise<T>): Promise<T> =>
    work().finally(onCancel(signal, () => shell.close()));

  async function listFolder(path: string): Promise<readonly SourceFile[]> {
    const found = await files.list(path);
    if (found === null) throw new UsageError('BadDataDirectory', backupRunErrors.noSourceFolder({ path }));
    return found;
  }

  async function list(): Promise<SourceListing> {
    const folders = await findFolders();
    knownFolders = null;
    const inLogDir = await listFolder(folders.logs);
    const inDataDir = folders.snapshots === folders.logs ? inLogDir : await listFolder(folders.snapshots);
    const found = [
      ...inDataDir.filter(({ name }) => name.startsWith('snapshot.')),
      ...inLogDir.filter(({ name }) => name.startsWith('log.')),
    ];
    const epochFile = await files.read(`${folders.snapshots}/acceptedEpoch`, 0, 32);
    const acceptedEpoch = epochFile && Number(/^\s*(\d{1,10})\s*$/.exec(decodeUtf8(epochFile))?.[1] ?? 0);
    // A server that has not started yet may still create version-2, so the folders are kept only if they hold logs.
    if (found.some(({ name }) => name.startsWith('log.'))) knownFolders = folders;
    return { files: found, acceptedEpoch, isStandalone: folders.isStandalone };
  }

  return {
    kind: address.kind,
    label: formatBackupSource(address),
    list: (signal) => cancellable(signal, list),
    read: (name, offset, into, signal) =>
      cancellable(signal, async () => {
        const { logs, snapshots } = await findFolders();
        const bytes = await files.read(`${name.startsWith('log.') ? logs : snapshots}/${name}`, offset, into.length);
        if (bytes !== null) into.set(bytes);
        return bytes?.length ?? null;
      }),
    queryServer: (signal) =>
      cancellable(signal, async () => {
        const server = await (await findFolders()).findClientAddress();
        if (server == null) return '';
        const { status, output } = await shell.run(buildServerQueryCommand(server), MAX_TEXT_BYTES);
        return status === 0 ? output.toString() : null;
      }),
    close: () => Promise.resolve(shell.close()),
  };
}
