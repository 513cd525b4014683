/** Handles the calls behind "Changes since". Features provide the logs, the snapshots and the backups. */

import { MS_PER_HOUR } from '#core/base/units.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError, UsageError } from '#core/model/errors.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { isOtherTarget } from '../../connections/contract/target.ts';
import type { CommandHandlersFor } from '../../shared/service/context.ts';
import { MAX_LISTED_AUTHORS, type evidenceCommands, type OwnWrite } from '../contract/evidence.ts';
import { operationAffectsPath } from '../contract/history.ts';
import { isOnConnection } from '../core/changes.ts';
import { chooseEvidence, type EvidenceSource } from './evidence-source.ts';
import { isWrite, toOwnWrite } from './journal-records.ts';
import type { UndoJournal } from './journal.ts';
import type { TimelineDeps } from './timeline-handlers.ts';
import type { TimelineQuery } from './timeline-source.ts';

/** An operation has the time at which it began, so a job may have written after it. */
const OPERATION_SLACK_MS = MS_PER_HOUR;

export interface EvidenceDeps extends Pick<TimelineDeps, 'connections' | 'journal' | 'tasks'> {
  /** The extension point at which features add their sources. */
  readonly evidenceSources: EvidenceSource[];
}

async function listOwnWrites(journal: UndoJournal, { connection, path, signal }: TimelineQuery, sinceMs: number) {
  const { profile, target } = connection;
  const writes: OwnWrite[] = [];
  for (const operation of await journal.listAll()) {
    const { operationId, atMs } = operation;
    if (atMs < sinceMs - OPERATION_SLACK_MS || !operationAffectsPath(operation, path, true)) continue;
    if (!isOnConnection(operation, { profileId: profile.id, target }) || isOtherTarget(operation.target, target))
      continue;

    try {
      for await (const entry of journal.entries(operationId)) {
        throwIfCancelled(signal);
        if (writes.length === MAX_LISTED_AUTHORS) return writes;
        if (isInSubtree(entry.path, path) && isWrite(entry)) writes.push(toOwnWrite(operation, entry, path));
      }
    } catch (error) {
      // The changes of a damaged record only lack their label.
      if (!(error instanceof UsageError)) throw error;
    }
  }
  return writes;
}

/** @param keepTree Prepares for the many reads of the chosen state. */
export function createEvidenceHandlers(
  { connections, journal, tasks, evidenceSources }: EvidenceDeps,
  keepTree: (file: string, zxid: bigint) => void,
): CommandHandlersFor<keyof typeof evidenceCommands> {
  function run<T>(
    connectionId: string,
    path: string,
    signal: CancelSignal,
    work: (query: TimelineQuery) => Promise<T>,
  ) {
    const connection = connections.get(connectionId);
    return tasks.run({ title: null, connectionId, signal }, (task) =>
      work({ connection, path, before: undefined, signal: task.signal, onProgress: task.setProgress }),
    );
  }

  return {
    'history.findEvidence': ({ connectionId, path, sinceMs }, call) =>
      run(connectionId, path, call.signal, async (query) => {
        const { connection, signal } = query;
        const { stat: root } = await connection.client.exists(path, { signal });
        if (root === null) throw new KeeperError(ErrorCode.NoNode, path);
        await connection.binding.waitForCheck(signal);

        const choice = chooseEvidence(
          await Promise.all(evidenceSources.map((source) => source.find({ ...query, sinceMs, root }))),
        );
        if (choice.evidence?.zxid !== undefined) keepTree(choice.evidence.file, choice.evidence.zxid);
        return choice;
      }),
    'history.listAuthors': ({ connectionId, path, sinceMs, logs }, call) =>
      run(connectionId, path, call.signal, async (query) => {
        const source = evidenceSources.find((each) => each.listLoggedZnodes !== undefined);
        const logged = logs && (await source?.listLoggedZnodes?.(query, logs.file, logs.afterZxid));
        return { own: await listOwnWrites(journal, query, sinceMs), logged: logged ?? [] };
      }),
  };
}
