/** One write of one node, with the node in the journal before it. */

import type { CancelSignal } from '../../base/signal.ts';
import { KeeperError, ZooError } from '../../model/errors.ts';
import type { Stat } from '../../model/stat.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import type { TransferTools } from '../../transfer/ports.ts';
import { dataPrint } from '../../transfer/prints.ts';
import { imageOf } from './image-of.ts';
import type { Journal, OpenOperation } from './journal.ts';

/** What is about to be written, and over which version of which node. */
export type Change = { readonly shown?: Pick<Stat, 'czxid' | 'ctime'> | undefined } & (
  | { readonly action: 'setData'; readonly version: number; readonly data: Uint8Array | null }
  | { readonly action: 'setAcl'; readonly aversion: number }
);

/** Another node has the path by now: nothing was written. */
export class OtherNode extends Error {}

export interface Kept {
  /**
   * Runs a write with the node as it is in the journal. A node that may not be read is written without: it is said in
   * the feed. One that has changed since is not kept, for the write will be refused.
   *
   * @throws OtherNode; UsageError FileFailed when the journal cannot be written: then nothing was sent; what the write throws
   */
  whileKept<T>(connection: OpenConnection, path: string, change: Change, signal: CancelSignal, write: () => Promise<T>): Promise<T>;
}

/** Whether a write that failed may have taken effect: a refusal changed nothing; what was lost on the way may have. */
export const mayHaveWritten = (error: unknown): boolean => !(error instanceof KeeperError || (error instanceof ZooError && error.retrySafe));

/** Runs a write once what it changes is in the journal, which forgets it again when certainly nothing was written. */
export async function whileRecorded<T>(
  journal: Journal, about: Parameters<Journal['begin']>[0], keep: (operation: OpenOperation) => Promise<unknown>, write: () => Promise<T>,
): Promise<T> {
  const operation = await journal.begin(about);
  await keep(operation);
  let undoable = true;
  try {
    return await write();
  } catch (error) {
    undoable = mayHaveWritten(error);
    throw error;
  } finally {
    await operation.end();
    if (!undoable) await journal.forget([operation.operationId]);
  }
}

export function createKept(journal: Journal, tools: TransferTools): Kept {
  return {
    async whileKept(connection, path, change, signal, write) {
      const { profile, client, feed } = connection;
      const image = await imageOf(client, path, change.action, signal);
      const { shown } = change;
      if (image !== null && shown !== undefined && (image.stat.czxid !== shown.czxid || image.stat.ctime !== shown.ctime)) throw new OtherNode(path);
      if (image === null) feed.add({ kind: 'session', type: 'notKept', path, detail: 'it cannot be read, so History does not have it' });
      const fits = change.action === 'setData' ? image?.stat.version === change.version : image?.stat.aversion === change.aversion;
      if (image === null || !fits) return write();
      return whileRecorded(
        journal, { ensemble: profile.name, profileId: profile.id, kind: change.action, path },
        (operation) => operation.keep([image], change.action === 'setData' ? dataPrint(tools, change.data) : null), write,
      );
    },
  };
}
