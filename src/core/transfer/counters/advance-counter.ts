/**
 * Advances the sequence counter of one znode by creating and deleting sequential children.
 *
 * Each multi creates a child and then deletes it under the name that the job expects it to get. If the counter is not
 * the expected one, that name does not exist, and the server rejects the whole multi. So a multi can neither leave a
 * child behind nor pass the wanted value, even if it is repeated after a lost reply or another client creates children.
 */

import { encodeUtf8 } from '../../base/utf8.ts';
import type { MultiOp } from '../../client/api.ts';
import { Op } from '../../client/op.ts';
import { getStatWithAclFallback } from '../../client/znode-existence.ts';
import { CreateMode } from '../../model/create-mode.ts';
import { isKeeperError, KeeperError } from '../../model/errors.ts';
import { getSequenceCounter } from '../../model/sequence-counters.ts';
import { formatSequenceSuffix, joinPath } from '../../model/znode-path.ts';
import { isRetryableError, type TransferEnsembleConnection } from '../endpoint.ts';
import type { TransferJobRun } from '../run.ts';

export const HELPER_PREFIX = 'zooscope-counter-';
const MAX_STEPS_PER_MULTI = 500;
/** The size of one create and one delete in a request or a transaction, without their paths. */
export const STEP_OVERHEAD_BYTES = 100;
const MAX_MULTI_BYTES = 128 * 1024;
/** The number of consecutive multis that may fail because another client created a child first. */
const MAX_CONFLICTS = 200;
const MAX_TRANSIENT_FAILURES = 8;

export interface CounterAdvanceResult {
  /** The counter afterwards, or null if the znode is missing or unreadable. */
  readonly counter: number | null;
  /** The number of steps that the server confirmed. */
  readonly steps: number;
  /** Why the counter is still too low, or null if nothing prevented the advance. */
  readonly refusal: string | null;
}

/**
 * Raises a znode's counter to `wanted`. A counter that is already higher stays unchanged.
 *
 * @param onSteps Called after each multi with its number of steps.
 * @throws CancelledError, and the errors of `TransferEnsembleConnection.read` other than server errors.
 */
export async function advanceSequenceCounter(
  run: TransferJobRun,
  endpoint: TransferEnsembleConnection,
  { path, wanted }: { readonly path: string; readonly wanted: number },
  onSteps: (steps: number) => void,
): Promise<CounterAdvanceResult> {
  const prefix = joinPath(path, HELPER_PREFIX);
  const stepBytes = 2 * encodeUtf8(`${(await endpoint.client()).chroot}${prefix}`).length + STEP_OVERHEAD_BYTES;
  const fitting = Math.floor(Math.min(MAX_MULTI_BYTES, endpoint.juteMaxBuffer / 2) / stepBytes);
  let maxSteps = Math.max(1, Math.min(MAX_STEPS_PER_MULTI, fitting));
  let counter: number | null = null;
  let steps = 0;
  let conflicts = 0;
  let transientFailures = 0;
  try {
    counter = await readCounter(endpoint, path);
    while (counter !== null && counter < wanted && conflicts < MAX_CONFLICTS) {
      const count = await run.control.acquire(Math.min(maxSteps, wanted - counter));
      const ops = buildSteps(prefix, counter, count);
      try {
        await endpoint.sendOnce((client) => client.multi(ops, { signal: endpoint.signal }));
        counter += count;
        steps += count;
        conflicts = transientFailures = 0;
        onSteps(count);
      } catch (error) {
        if (isKeeperError(error, 'NoNode')) conflicts++;
        else if (!isRetryableError(error) || ++transientFailures >= MAX_TRANSIENT_FAILURES) throw error;
        // A server closes the connection if its jute.maxbuffer is lower than the job assumes.
        else if (transientFailures > 1) maxSteps = Math.ceil(maxSteps / 4);
        await endpoint.getSyncedZxid(path);
        counter = await readCounter(endpoint, path);
      }
    }
  } catch (error) {
    if (!(error instanceof KeeperError) || isRetryableError(error)) throw error;
    return { counter, steps, refusal: `the server replied ${error.code}` };
  }
  const isBehind = counter !== null && counter < wanted;
  return { counter, steps, refusal: isBehind ? 'other clients kept creating children' : null };
}

async function readCounter(endpoint: TransferEnsembleConnection, path: string): Promise<number | null> {
  const { stat } = await endpoint.read((client) => getStatWithAclFallback(client, path));
  return stat === null ? null : getSequenceCounter(stat);
}

function buildSteps(prefix: string, counter: number, count: number): MultiOp[] {
  const create = Op.create(prefix, null, { mode: CreateMode.PERSISTENT_SEQUENTIAL });
  return Array.from({ length: count }, (_, step) => [
    create,
    Op.delete(`${prefix}${formatSequenceSuffix(counter + step)}`, 0),
  ]).flat();
}
