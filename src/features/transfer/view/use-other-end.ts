/** Where the other end of a copy, a move or a comparison is taken to be, and where something was last put. */

import { parentPath } from '../../../core/model/zpath.ts';
import { abilitiesOf, useConnectionsStore } from '../../../app/view/stores/connections.ts';
import type { TransferWork } from '../../../app/view/stores/jobs.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import { otherPath, type TransferKind } from './transfer-form.ts';

export interface OtherEndProposal {
  /** The connection; empty where there is none to be had. */
  readonly id: string;
  readonly pathAt: (connectionId: string) => string;
  /** Keeps for the next time where it went. */
  readonly remember: (work: TransferWork) => void;
}

/** @param many several nodes go below the path, and keep their names */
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
  /** What comes out of a file goes to an ensemble; a subtree is compared with the same one elsewhere. */
  const partner = isFile
    ? (connections.list.find((state) => !state.readOnly)?.connectionId ?? '')
    : kind === 'compare'
      ? others[0]?.connectionId
      : undefined;

  return {
    id: partner ?? connectionId,
    pathAt(id) {
      // Unless a person says otherwise, to where it was.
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
