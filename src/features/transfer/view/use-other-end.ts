/** Provides the default target of a copy, a move or a comparison, and remembers the parent path that was used last. */

import { parentPath } from '../../../core/model/zpath.ts';
import { abilitiesOf, useConnectionsStore } from '../../../app/view/stores/connections.ts';
import type { TransferWork } from '../../../app/view/stores/jobs.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import { otherPath, type TransferKind } from './transfer-form.ts';

export interface OtherEndProposal {
  /** The ID of the default target connection. It is empty if no suitable connection is open. */
  readonly id: string;
  readonly pathAt: (connectionId: string) => string;
  /** Stores the job's target parent path as the default for the next transfer. */
  readonly remember: (work: TransferWork) => void;
}

/** @param many Whether several znodes go below the target path, each under its own name. */
export function useOtherEnd({
  kind,
  connectionId,
  path,
  many,
}: {
  kind: TransferKind;
  connectionId: string;
  path: string;
  many: boolean;
}): OtherEndProposal {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const here = connections.byId.get(connectionId);
  const isFile = here?.source !== undefined;
  const others = connections.list.filter((state) => state.connectionId !== connectionId && abilitiesOf(state).write);
  /** Data from a file defaults to the first writable connection. A comparison defaults to another ensemble. */
  const partner = isFile
    ? (connections.list.find((state) => !state.readOnly)?.connectionId ?? '')
    : kind === 'compare'
      ? others[0]?.connectionId
      : undefined;

  return {
    id: partner ?? connectionId,
    pathAt(id) {
      // Data from a file defaults to its original path.
      if (isFile) return `${here.chroot}${path === '/' ? '' : path}` || '/';
      return otherPath(kind, path, {
        isSameEnsemble: id === connectionId,
        lastFolder: workbench.desk(id)?.lastFolder ?? null,
        many,
      });
    },
    remember(work) {
      if (work.kind !== 'write' && work.kind !== 'move') return;
      const desk = workbench.desk(work.connectionId);
      const folder = many ? work.path : parentPath(work.path);
      const isBeside = work.connectionId === connectionId && folder !== null && folder === parentPath(path);
      if (desk !== undefined && folder !== null && !isBeside) desk.lastFolder = folder;
    },
  };
}
