/** One write of one node, with the node in the journal before it. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { Acl } from '../../../core/model/acl.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { KeeperError, UsageError, ZooError } from '../../../core/model/errors.ts';
import type { Stat } from '../../../core/model/stat.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import type { TransferTools } from '../../../core/transfer/ports.ts';
import { aclPrint, dataPrint } from '../../../core/transfer/prints.ts';
import { imageOrPlaceholder, isPlaceholder } from './image-of.ts';
import type { Journal, OpenOperation } from './journal.ts';

/** What is about to be written, and over which version of which node. */
export type Change = { readonly shown?: Pick<Stat, 'czxid' | 'ctime'> | undefined } & (
  | { readonly action: 'setData'; readonly version: number; readonly data: Uint8Array | null }
  | { readonly action: 'setAcl'; readonly aversion: number; readonly acl: readonly Acl[] }
);

/** The znode was changed or replaced since it was shown. Nothing was written. */
export class OtherNode extends Error {}

export interface Kept {
  readonly tools: TransferTools;
  /**
   * Records the znode in the journal, and then runs the write. A write that could not be undone is refused.
   *
   * @throws OtherNode; KeeperError NoNode, NoAuth; UsageError NotUndoable, FileFailed: in these cases nothing was
   *   sent; what the write throws
   */
  whileKept<T>(
    connection: OpenConnection,
    path: string,
    change: Change,
    signal: CancelSignal,
    write: () => Promise<T>,
  ): Promise<T>;
}

/** Whether a write that failed may have taken effect: a refusal changed nothing; what was lost on the way may have. */
export const mayHaveWritten = (error: unknown): boolean =>
  !(error instanceof KeeperError || (error instanceof ZooError && error.retrySafe));

/** Runs a write once what it changes is in the journal, which forgets it again when certainly nothing was written. */
export async function whileRecorded<T>(
  journal: Journal,
  about: Parameters<Journal['begin']>[0],
  keep: (operation: OpenOperation) => Promise<unknown>,
  write: () => Promise<T>,
): Promise<T> {
  const operation = await journal.begin(about);
  let undoable = false;
  try {
    await keep(operation);
    undoable = true;
    return await write();
  } catch (error) {
    undoable &&= mayHaveWritten(error);
    throw error;
  } finally {
    await operation.end();
    if (!undoable) await journal.forget([operation.operationId]);
  }
}

export function createKept(journal: Journal, tools: TransferTools): Kept {
  return {
    tools,
    async whileKept(connection, path, change, signal, write) {
      const { profile, client } = connection;
      const image = await imageOrPlaceholder(client, path, change.action, signal);
      if (image === null) throw new KeeperError(ErrorCode.NoNode, path);
      if (isPlaceholder(image)) {
        // ADMIN is enough to read an ACL, so the server would refuse to set this one.
        if (change.action === 'setAcl') throw new KeeperError(ErrorCode.NoAuth, path);
        throw new UsageError('NotUndoable', `${path} cannot be read, so History cannot record its value`);
      }
      if (!isAsShown(change, image.stat)) throw new OtherNode(path);
      const after = change.action === 'setData' ? dataPrint(tools, change.data) : aclPrint(tools, change.acl);
      const about = { ensemble: profile.name, profileId: profile.id, kind: change.action, path };
      return whileRecorded(journal, about, (operation) => operation.keep([image], after), write);
    },
  };
}

function isAsShown(change: Change, stat: Stat): boolean {
  const { shown } = change;
  if (shown !== undefined && (stat.czxid !== shown.czxid || stat.ctime !== shown.ctime)) return false;
  return change.action === 'setData' ? stat.version === change.version : stat.aversion === change.aversion;
}
