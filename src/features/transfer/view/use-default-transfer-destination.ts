/** Provides the default target of a copy, a move or a comparison, and remembers the parent path that was used last. */

import { getParentPath } from '#core/model/znode-path.ts';
import { getSourceCapabilities, useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { TransferJobSpec } from '#app/jobs/view/stores/jobs.ts';
import { backupOrigins } from '#app/sources/view/stores/source-events.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { getDefaultTransferTargetPath, type TransferFormKind } from './transfer-form.ts';

export interface DefaultTransferDestination {
  /** The ID of the default target connection. It is empty if no suitable connection is open. */
  readonly id: string;
  readonly getDefaultPath: (connectionId: string) => string;
  /** Stores the job's target parent path as the default for the next transfer. */
  readonly remember: (spec: TransferJobSpec) => void;
}

/**
 * Provides the default destination (connection and path) for the transfer dialog.
 *
 * @param many Whether several znodes are transferred. The destination path is then their common parent, and each znode
 *   keeps its name.
 */
export function useDefaultTransferDestination({
  kind,
  connectionId,
  path,
  many,
}: {
  kind: TransferFormKind;
  connectionId: string;
  path: string;
  many: boolean;
}): DefaultTransferDestination {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const sourceConnection = connections.byId.get(connectionId);
  const isFile = sourceConnection?.source !== undefined;
  const others = connections.list.filter(
    (state) => state.connectionId !== connectionId && getSourceCapabilities(state).write,
  );
  const connected = others.filter((state) => connections.liveSessions.has(state.connectionId));

  /** Returns the connection to suggest, or undefined for the source's own. */
  function suggestConnection(): string | undefined {
    if (isFile) {
      const own = others.find(({ profileId }) => profileId === backupOrigins.get(connectionId));
      return (own ?? connected.find(({ readOnly }) => !readOnly) ?? connected[0] ?? others[0])?.connectionId ?? '';
    }
    if (kind !== 'compare') return undefined;

    const beside = connected.find((state) => workbench.visibleIds.includes(state.connectionId));
    return (beside ?? connected[0])?.connectionId;
  }

  return {
    id: suggestConnection() ?? connectionId,
    getDefaultPath(id) {
      // If the source is a file, the default destination is the path from which the data was exported.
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
      const folder = many ? spec.path : getParentPath(spec.path);
      const isSiblingOfSource = spec.connectionId === connectionId && folder !== null && folder === getParentPath(path);
      if (workspace !== undefined && folder !== null && !isSiblingOfSource) workspace.lastFolder = folder;
    },
  };
}
