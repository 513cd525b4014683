/** Provides the default target of a copy, a move or a comparison, and remembers the parent path that was used last. */

import { parentPath } from '../../../core/model/znode-path.ts';
import { getSourceCapabilities, useConnectionsStore } from '../../../app/view/stores/connections.ts';
import type { TransferJobSpec } from '../../../app/view/stores/jobs.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import { getDefaultTransferTargetPath, type TransferKind } from './transfer-form.ts';

export interface TransferTargetDefaults {
  /** The ID of the default target connection. It is empty if no suitable connection is open. */
  readonly id: string;
  readonly getDefaultPath: (connectionId: string) => string;
  /** Stores the job's target parent path as the default for the next transfer. */
  readonly remember: (spec: TransferJobSpec) => void;
}

/**
 * Provides the default target connection and path for the transfer dialog.
 *
 * @param many Whether several znodes go below the target path, each under its own name.
 */
export function useTransferTargetDefaults({
  kind,
  connectionId,
  path,
  many,
}: {
  kind: TransferKind;
  connectionId: string;
  path: string;
  many: boolean;
}): TransferTargetDefaults {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const sourceConnection = connections.byId.get(connectionId);
  const isFile = sourceConnection?.source !== undefined;
  const otherWritableConnections = connections.list.filter(
    (state) => state.connectionId !== connectionId && getSourceCapabilities(state).write,
  );
  /**
   * The default target connection, if it is not the source. For an opened file it is the first writable connection. For
   * a comparison it is another ensemble.
   */
  const preferredId = isFile
    ? (connections.list.find((state) => !state.readOnly)?.connectionId ?? '')
    : kind === 'compare'
      ? otherWritableConnections[0]?.connectionId
      : undefined;

  return {
    id: preferredId ?? connectionId,
    getDefaultPath(id) {
      // Data from a file defaults to its original path.
      if (isFile) return `${sourceConnection.chroot}${path === '/' ? '' : path}` || '/';
      return getDefaultTransferTargetPath(kind, path, {
        isSameEnsemble: id === connectionId,
        lastFolder: workbench.getWorkspace(id)?.lastFolder ?? null,
        many,
      });
    },
    remember(spec) {
      if (spec.kind !== 'write' && spec.kind !== 'move') return;
      const workspace = workbench.getWorkspace(spec.connectionId);
      const folder = many ? spec.path : parentPath(spec.path);
      const isSiblingOfSource = spec.connectionId === connectionId && folder !== null && folder === parentPath(path);
      if (workspace !== undefined && folder !== null && !isSiblingOfSource) workspace.lastFolder = folder;
    },
  };
}
