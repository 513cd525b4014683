/**
 * Holds the state of one bulk edit while its preview is open. Every write is conditional on the znode version that the
 * preview shows.
 */

import { onScopeDispose, shallowReactive } from 'vue';
import { MANY_NODES_MAX, type OneOfMany, type ValueChange, type ValuesOutcome } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import type { Acl } from '../../../core/model/acl.ts';
import type { Stat } from '../../../core/model/stat.ts';
import { topOf } from '../../../core/model/zpath.ts';
import { backend, failureOf, isCancelled } from '../../../app/view/stores/backend.ts';
import { UnconfirmedWrites, type ResolvedWrites } from './unconfirmed-writes.ts';

export { MANY_NODES_MAX };

export interface ManyState {
  /** The znodes that have not been written yet. */
  nodes: readonly OneOfMany[];
  identities: readonly string[] | null;
  /** The paths of the znodes that another client modified after the preview was shown. They have been read again. */
  late: readonly string[];
  refused: readonly Failure[];
  /** The number of znodes for which the result of the last write is unknown. */
  unconfirmed: number;
  /** Znodes that were overwritten after a lost reply, and may already contain the change. */
  uncertain: readonly string[];
  failure: Failure | null;
  busy: 'reading' | 'writing' | null;
}

/**
 * The result of a bulk write. `path` is the path under which History lists the operation. `whole` is true if every
 * change was written.
 */
export interface ManyWritten {
  readonly written: number;
  readonly path: string;
  readonly whole: boolean;
}
interface Shown {
  readonly path: string;
  readonly stat: Stat;
}

interface NewValue extends Shown {
  readonly data: Uint8Array<ArrayBuffer>;
}

interface WriteContext {
  readonly connectionId: string;
  readonly state: ManyState;
  readonly unconfirmed: UnconfirmedWrites;
  readonly signal: AbortSignal;
}

/**
 * Writes the values, and removes each written znode from the preview so that the edit cannot be applied to it twice.
 */
async function writeValues(context: WriteContext, nodes: readonly NewValue[]): Promise<ManyWritten> {
  const { state, unconfirmed } = context;
  const changes = nodes.map(({ path, data, stat: { version, czxid, ctime } }) => ({
    path,
    data,
    version,
    shown: { czxid, ctime },
  }));
  const outcome = await sendValues(context, changes);
  const done = new Set(changes.slice(0, outcome.written).map(({ path }) => path));
  if (done.size === changes.length) return { written: done.size, path: outcome.path, whole: true };

  const lost = new Set(outcome.unconfirmed);
  for (const { path, data, version, shown } of changes) {
    if (lost.has(path)) unconfirmed.add(path, { czxid: shown.czxid, version, data });
  }
  state.nodes = state.nodes.filter(({ path }) => !done.has(path));
  state.refused = outcome.refused === undefined ? [] : [outcome.refused];
  state.failure = outcome.stopped ?? null;
  state.unconfirmed = lost.size > 0 ? lost.size : state.unconfirmed;
  // After a failure the old versions stay in the preview. A retry with them cannot be applied a second time.
  if (state.failure !== null) return { written: done.size, path: outcome.path, whole: false };

  try {
    const { applied, uncertain } = await readAgain(context);
    for (const path of applied) done.add(path);
    state.late = outcome.changed.map(({ path }) => path).filter((path) => !applied.has(path) && !uncertain.has(path));
  } catch (thrown) {
    if (!isCancelled(thrown)) state.failure = failureOf(thrown);
  }
  return { written: done.size, path: outcome.path, whole: changes.every(({ path }) => done.has(path)) };
}

/** If the call fails, for example because the link to the backend broke, any of the changes may have been written. */
async function sendValues({ connectionId, signal }: WriteContext, changes: ValueChange[]): Promise<ValuesOutcome> {
  try {
    return await backend().call('bulkEdit.writeValues', { connectionId, changes }, { signal });
  } catch (thrown) {
    const stopped = failureOf(thrown);
    if (stopped.retrySafe) throw thrown;
    const paths = changes.map(({ path }) => path);
    return { written: 0, path: topOf(paths), changed: [], stopped, unconfirmed: paths };
  }
}

async function readAgain({ connectionId, state, unconfirmed, signal }: WriteContext): Promise<ResolvedWrites> {
  const paths = state.nodes.map(({ path }) => path);
  const { nodes } = await backend().call('bulkEdit.read', { connectionId, paths, part: 'value' }, { signal });
  const resolved = unconfirmed.resolve(nodes);
  state.nodes = nodes.filter(({ path }) => !resolved.applied.has(path));
  state.uncertain = [...resolved.uncertain];
  state.unconfirmed = 0;
  return resolved;
}

export function useMany(connectionId: string, paths: readonly string[], part: 'value' | 'acl') {
  const state = shallowReactive<ManyState>({
    nodes: [],
    identities: null,
    late: [],
    refused: [],
    unconfirmed: 0,
    uncertain: [],
    failure: null,
    busy: null,
  });
  const unconfirmed = new UnconfirmedWrites();
  const abort = new AbortController();
  const options = { signal: abort.signal };
  onScopeDispose(() => abort.abort());

  async function trying<T>(busy: ManyState['busy'], work: () => Promise<T>): Promise<T | null> {
    Object.assign(state, { busy, failure: null, late: [], refused: [] });
    try {
      return await work();
    } catch (thrown) {
      if (!isCancelled(thrown)) state.failure = failureOf(thrown);
      return null;
    } finally {
      state.busy = null;
    }
  }
  const read = async (some: readonly string[]): Promise<void> =>
    void Object.assign(state, await backend().call('bulkEdit.read', { connectionId, paths: [...some], part }, options));
  if (paths.length <= MANY_NODES_MAX) void trying('reading', () => read(paths));

  return {
    state,
    writeValues: (nodes: readonly NewValue[]) =>
      trying('writing', () => writeValues({ connectionId, state, unconfirmed, signal: abort.signal }, nodes)),
    writeAcl: (nodes: readonly Shown[], acl: readonly Acl[]) =>
      trying('writing', async (): Promise<ManyWritten> => {
        const { written, path, changed, refused } = await backend()
          .call(
            'bulkEdit.writeAcl',
            {
              connectionId,
              acl: acl.map(({ perms, id }) => ({ perms, id: { ...id } })),
              nodes: nodes.map(({ path: at, stat: { aversion, czxid } }) => ({ path: at, aversion, czxid })),
            },
            options,
          )
          .catch((thrown: unknown) => {
            // Some ACLs may already be written. Read them again, or a retry would report them as changed by another
            // client.
            void read(paths).catch(() => undefined);
            throw thrown;
          });
        Object.assign(state, { late: changed, refused });
        if (written < nodes.length) await read(paths);
        return { written, path, whole: written === nodes.length };
      }),
  };
}
