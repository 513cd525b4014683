/** Mirrors the backup tasks of the backend, and holds the calls of the Backups view. */

import { defineStore } from 'pinia';
import { reactive, shallowRef } from 'vue';
import type { CommandName, CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import { getBackend, onHostReconnect } from '#app/shared/view/stores/backend.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { backupOrigins, fileOpenedListeners } from '#app/sources/view/stores/source-events.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import type { BackupTask, RestorePreviewRequest } from '../contract.ts';

const call = <Name extends Extract<CommandName, `backup.${string}`>>(
  name: Name,
  params: CommandParams<Name>,
  signal?: AbortSignal,
): Promise<CommandResult<Name>> => getBackend().call(name, params, signal && { signal });

/** Calls `listener` with the progress of an archive's restore, until the returned function is called. */
const onRestoreProgress = (archive: string, listener: (progress: number) => void): (() => void) =>
  getBackend().on('backup.restoreProgress', (event) => event.archive === archive && listener(event.progress));

/** Returns null if the server cannot count them. */
const countZnodes = async (connectionId: string, path: string, signal: AbortSignal): Promise<number | null> =>
  (await getBackend().call('tree.countNodes', { connectionId, path }, { signal })).nodes;

export const useBackupStore = defineStore('backup', () => {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const tasks = shallowRef<readonly BackupTask[]>([]);
  /** Changes whenever a set-up may have changed. */
  const setupRevision = shallowRef(0);
  /** The private key files that the user has selected, by archive. They are not saved. */
  const identityFiles = reactive(new Map<string, string>());

  async function start(): Promise<void> {
    const reload = async (): Promise<void> => {
      tasks.value = await call('backup.tasks', {});
      setupRevision.value++;
    };
    getBackend().on('backup.tasksChanged', (current) => (tasks.value = current));
    getBackend().on('backup.setupChanged', () => setupRevision.value++);
    onHostReconnect(() => void reload().catch(() => undefined));
    await reload();
  }

  const withIdentity = (archive: string) => ({ archive, identityFile: identityFiles.get(archive)?.trim() ?? '' });

  /**
   * Opens an archive as a source, at its latest point, without showing it.
   *
   * @throws ApiError
   */
  async function open(archive: string, signal: AbortSignal) {
    const request = withIdentity(archive);
    await call('backup.unlock', request, signal);
    const opened = await connections.openFile(archive, false, () => undefined, signal);
    identityFiles.set(opened.source?.file ?? archive, request.identityFile);
    return opened;
  }

  /**
   * Shows an archive's tree at a point in time. If the user comes from a live connection, the tree opens beside it, and
   * that connection becomes the target for restoring znodes.
   *
   * @throws ApiError
   */
  async function browse(fromId: string, archive: string, at: RestorePreviewRequest['at'], signal: AbortSignal) {
    const opened = await open(archive, signal);
    const { connectionId } = opened;
    const target = 'zxid' in at ? { to: 'zxid' as const, ...at } : { to: 'time' as const, ...at };
    await getBackend().call('dataDir.move', { connectionId, target }, { signal });
    const from = connections.byId.get(fromId);
    if (from === undefined || from.source !== undefined) return workbench.openNode(connectionId, '/');
    backupOrigins.set(connectionId, from.profileId);
    for (const listener of fileOpenedListeners.items) listener(opened, from);
    workbench.showOnRight(connectionId);
  }

  return {
    tasks,
    setupRevision,
    identityFiles,
    start,
    call,
    countZnodes,
    onRestoreProgress,
    withIdentity,
    open,
    browse,
  };
});
