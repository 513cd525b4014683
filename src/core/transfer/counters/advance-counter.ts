/**
 * Advances the sequence counter or the data version of one znode, in multis whose steps each expect the current value.
 * If that is not the expected one, the server rejects the whole multi. So a multi can neither leave a child behind nor
 * pass the wanted value, even if it is repeated after a lost reply or another client writes.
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
/** The size of one step in a request or a transaction, without its paths and data. */
export const STEP_OVERHEAD_BYTES = 100;
const MAX_MULTI_BYTES = 128 * 1024;
/** The number of consecutive multis that may fail because another client wrote first. */
const MAX_CONFLICTS = 200;
const MAX_TRANSIENT_FAILURES = 8;

export interface WantedCounter {
  readonly path: string;
  readonly wanted: number;
  /** Set to raise the data version instead of the sequence counter. */
  readonly isVersion?: true | undefined;
}

export interface CounterAdvanceResult {
  /** The counter afterwards, or null if the znode is missing or unreadable. */
  readonly counter: number | null;
  /** The number of steps that the server confirmed. */
  readonly steps: number;
  /** Why the counter is still too low, or null if nothing prevented the advance. */
  readonly refusal: string | null;
}

/** A counter as it was read, and the way to advance it from there. */
interface CounterState {
  readonly counter: number;
  readonly stepBytes: number;
  /** Returns the operations that advance the counter by one, if it has this value. */
  readonly buildStep: (counter: number) => MultiOp[];
}

/**
 * Raises a znode's counter to `wanted`. A counter that is already higher stays unchanged.
 *
 * @param onSteps Called after each multi with its number of steps.
 * @throws CancelledError, and the errors of `TransferEnsembleConnection.read` other than server errors.
 */
export async function advanceCounter(
  run: TransferJobRun,
  endpoint: TransferEnsembleConnection,
  { path, wanted, isVersion }: WantedCounter,
  onSteps: (steps: number) => void,
): Promise<CounterAdvanceResult> {
  const readState = isVersion ? readVersion : readSequenceCounter;
  let maxBytes = Math.min(MAX_MULTI_BYTES, endpoint.juteMaxBuffer / 2);
  let state: CounterState | null = null;
  let steps = 0;
  let conflicts = 0;
  let transientFailures = 0;
  try {
    state = await readState(endpoint, path);
    while (state !== null && state.counter < wanted && conflicts < MAX_CONFLICTS) {
      const { counter, stepBytes, buildStep }: CounterState = state;
      const fitting = Math.max(1, Math.floor(maxBytes / stepBytes));
      const count = await run.control.acquire(Math.min(MAX_STEPS_PER_MULTI, fitting, wanted - counter));
      const ops = Array.from({ length: count }, (_, step) => buildStep(counter + step)).flat();
      try {
        await endpoint.sendOnce((client) => client.multi(ops, { signal: endpoint.signal }));
        state = { ...state, counter: counter + count };
        steps += count;
        conflicts = transientFailures = 0;
        onSteps(count);
      } catch (error) {
        if (isKeeperError(error, 'NoNode', 'BadVersion')) conflicts++;
        else if (!isRetryableError(error) || ++transientFailures >= MAX_TRANSIENT_FAILURES) throw error;
        // A server closes the connection if its jute.maxbuffer is lower than the job assumes.
        else if (transientFailures > 1) maxBytes = (count * stepBytes) / 4;
        await endpoint.getSyncedZxid(path);
        state = await readState(endpoint, path);
      }
    }
  } catch (error) {
    if (!(error instanceof KeeperError) || isRetryableError(error)) throw error;
    return { counter: state?.counter ?? null, steps, refusal: `the server replied ${error.code}` };
  }

  const isBehind = state !== null && state.counter < wanted;
  return { counter: state?.counter ?? null, steps, refusal: isBehind ? 'other clients kept changing it' : null };
}

/** A step creates a sequential child, and deletes it under the name that it is expected to get. */
async function readSequenceCounter(endpoint: TransferEnsembleConnection, path: string): Promise<CounterState | null> {
  const { stat } = await endpoint.read((client) => getStatWithAclFallback(client, path));
  if (stat === null) return null;

  const prefix = joinPath(path, HELPER_PREFIX);
  const create = Op.create(prefix, null, { mode: CreateMode.PERSISTENT_SEQUENTIAL });
  return {
    counter: getSequenceCounter(stat),
    stepBytes: 2 * (await countPathBytes(endpoint, prefix)) + STEP_OVERHEAD_BYTES,
    buildStep: (counter) => [create, Op.delete(`${prefix}${formatSequenceSuffix(counter)}`, 0)],
  };
}

/** A step sets the data that the znode already has. */
async function readVersion(endpoint: TransferEnsembleConnection, path: string): Promise<CounterState> {
  const { data, stat } = await endpoint.read((client) => client.getData(path));
  return {
    counter: stat.version,
    stepBytes: (await countPathBytes(endpoint, path)) + stat.dataLength + STEP_OVERHEAD_BYTES,
    buildStep: (version) => [Op.setData(path, data, version)],
  };
}

const countPathBytes = async (endpoint: TransferEnsembleConnection, path: string): Promise<number> =>
  encodeUtf8((await endpoint.client()).chroot + path).length;
