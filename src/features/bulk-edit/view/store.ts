/**
 * Holds the state of one bulk edit while its preview is open. Every write is conditional on the znode version that the
 * preview shows.
 */

import { onScopeDispose, shallowReactive } from 'vue';
import { MAX_BULK_EDIT_NODES, type BulkValueChange, type BulkWriteOutcome } from '#app/znodes/contract/value-writes.ts';
import type { BulkEditNode } from '../contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import type { Acl } from '#core/model/acl.ts';
import type { Stat } from '#core/model/stat.ts';
import { findCommonAncestor } from '#core/model/znode-path.ts';
import { getBackend, toUiFailure, isCallCancelledError } from '#app/shared/view/stores/backend.ts';
import { callWrite } from '#app/shared/view/stores/write-guards.ts';
import { UnconfirmedWriteTracker, type UnconfirmedWriteOutcomes } from './unconfirmed-writes.ts';

export { MAX_BULK_EDIT_NODES };

export interface BulkEditState {
  /** The znodes that have not been written yet. */
  nodes: readonly BulkEditNode[];
  identities: readonly string[] | null;
  /** The paths of the znodes that another client modified after the preview was shown. They have been read again. */
  late: readonly string[];
  refused: readonly Failure[];
  /** The number of znodes for which the result of the last write is unknown. */
  unconfirmed: number;
  /**
   * The paths of the znodes for which it is unknown whether our write was applied. The reply to our write was lost, and
   * another client wrote the znode afterwards.
   */
  uncertain: readonly string[];
  failure: Failure | null;
  busy: 'reading' | 'writing' | null;
}

/**
 * The result of a bulk write. `path` is the znode path that the History view shows for this operation. `whole` is true
 * if every change was written.
 */
export interface BulkWriteResult {
  readonly written: number;
  readonly path: string;
  readonly whole: boolean;
}
interface PreviewedNode {
  readonly path: string;
  readonly stat: Stat;
}

interface NewValue extends PreviewedNode {
  readonly data: Uint8Array<ArrayBuffer>;
}

interface WriteContext {
  readonly connectionId: string;
  readonly state: BulkEditState;
  readonly unconfirmed: UnconfirmedWriteTracker;
  readonly signal: AbortSignal;
}

/**
 * Writes the values, and removes each written znode from the preview so that the edit cannot be applied to it twice.
 */
async function writeValues(context: WriteContext, nodes: readonly NewValue[]): Promise<BulkWriteResult> {
  const { state, unconfirmed } = context;
  const changes = nodes.map(({ path, data, stat: { version, czxid, ctime } }) => ({
    path,
    data,
    version,
    shown: { czxid, ctime },
  }));
  const outcome = await sendValues(context, changes);
  const writtenPaths = new Set(changes.slice(0, outcome.written).map(({ path }) => path));
  if (writtenPaths.size === changes.length) return { written: writtenPaths.size, path: outcome.path, whole: true };

  const unconfirmedPaths = new Set(outcome.unconfirmed);
  for (const { path, data, version, shown } of changes) {
    if (unconfirmedPaths.has(path)) unconfirmed.add(path, { czxid: shown.czxid, version, data });
  }
  state.nodes = state.nodes.filter(({ path }) => !writtenPaths.has(path));
  state.refused = outcome.refused === undefined ? [] : [outcome.refused];
  state.failure = outcome.stopped ?? null;
  state.unconfirmed = unconfirmedPaths.size > 0 ? unconfirmedPaths.size : state.unconfirmed;
  // After a failure, do not read the znodes again. A retry then sends the same expected versions as before, so the
  // server rejects any change that it has already applied.
  if (state.failure !== null) return { written: writtenPaths.size, path: outcome.path, whole: false };

  try {
    const { applied, uncertain } = await reloadValues(context);
    for (const path of applied) writtenPaths.add(path);
    state.late = outcome.changed.map(({ path }) => path).filter((path) => !applied.has(path) && !uncertain.has(path));
  } catch (thrown) {
    showFailure(state, thrown);
  }
  return { written: writtenPaths.size, path: outcome.path, whole: changes.every(({ path }) => writtenPaths.has(path)) };
}

/**
 * Sends the new values to the backend. If the call fails with an unknown result, all changes are reported as
 * unconfirmed.
 */
async function sendValues(
  { connectionId, signal }: WriteContext,
  changes: BulkValueChange[],
): Promise<BulkWriteOutcome> {
  try {
    return await callWrite(
      'node.writeValues',
      { connectionId, changes },
      { znodes: changes.map(({ path }) => path) },
      { signal },
    );
  } catch (thrown) {
    const stopped = toUiFailure(thrown);
    if (stopped.retrySafe) throw thrown;
    const paths = changes.map(({ path }) => path);
    return { written: 0, path: findCommonAncestor(paths), changed: [], stopped, unconfirmed: paths };
  }
}

async function reloadValues({
  connectionId,
  state,
  unconfirmed,
  signal,
}: WriteContext): Promise<UnconfirmedWriteOutcomes> {
  const paths = state.nodes.map(({ path }) => path);
  const { nodes } = await getBackend().call('bulkEdit.read', { connectionId, paths, part: 'value' }, { signal });
  const resolved = unconfirmed.resolve(nodes);
  state.nodes = nodes.filter(({ path }) => !resolved.applied.has(path));
  state.uncertain = [...resolved.uncertain];
  state.unconfirmed = 0;
  return resolved;
}

type ReadContext = Omit<WriteContext, 'unconfirmed'> & {
  readonly paths: readonly string[];
  readonly part: 'value' | 'acl';
};

async function readPreview({ connectionId, state, signal, paths, part }: ReadContext): Promise<void> {
  Object.assign(state, await getBackend().call('bulkEdit.read', { connectionId, paths: [...paths], part }, { signal }));
}

function showFailure(state: BulkEditState, thrown: unknown): void {
  if (!isCallCancelledError(thrown)) state.failure = toUiFailure(thrown);
}

/**
 * Some ACLs may have been written before a failure. Unless they are read again, a retry mistakes those writes for
 * changes by another client. The read can wait for a connection, so nothing waits for it.
 */
const reloadAcls = (context: ReadContext): void => void readPreview(context).catch(() => undefined);

async function writeAcl(
  context: ReadContext,
  nodes: readonly PreviewedNode[],
  acl: readonly Acl[],
): Promise<BulkWriteResult> {
  const { connectionId, state, signal } = context;
  const params = {
    connectionId,
    acl: acl.map(({ perms, id }) => ({ perms, id: { ...id } })),
    nodes: nodes.map(({ path, stat: { aversion, czxid } }) => ({ path, aversion, czxid })),
  };
  state.unconfirmed = 0;
  const { written, path, changed, refused, unconfirmed, stopped } = await callWrite(
    'bulkEdit.writeAcl',
    params,
    { znodes: params.nodes.map(({ path }) => path) },
    { signal },
  ).catch((thrown: unknown) => {
    reloadAcls(context);
    throw thrown;
  });
  Object.assign(state, { late: changed, refused, unconfirmed, failure: stopped ?? null });
  if (stopped) reloadAcls(context);
  else if (written < nodes.length) await readPreview(context).catch((thrown: unknown) => showFailure(state, thrown));
  return { written, path, whole: written === nodes.length };
}

export function useBulkEdit(connectionId: string, paths: readonly string[], part: 'value' | 'acl') {
  const state = shallowReactive<BulkEditState>({
    nodes: [],
    identities: null,
    late: [],
    refused: [],
    unconfirmed: 0,
    uncertain: [],
    failure: null,
    busy: null,
  });
  const abort = new AbortController();
  const context = {
    connectionId,
    state,
    paths,
    part,
    unconfirmed: new UnconfirmedWriteTracker(),
    signal: abort.signal,
  };
  onScopeDispose(() => abort.abort());

  async function runWhileBusy<T>(busy: BulkEditState['busy'], work: () => Promise<T>): Promise<T | null> {
    Object.assign(state, { busy, failure: null, late: [], refused: [] });
    try {
      return await work();
    } catch (thrown) {
      showFailure(state, thrown);
      return null;
    } finally {
      state.busy = null;
    }
  }
  if (paths.length <= MAX_BULK_EDIT_NODES) void runWhileBusy('reading', () => readPreview(context));

  return {
    state,
    reloadAcls: () => reloadAcls(context),
    writeValues: (nodes: readonly NewValue[]) => runWhileBusy('writing', () => writeValues(context, nodes)),
    writeAcl: (nodes: readonly PreviewedNode[], acl: readonly Acl[]) =>
      runWhileBusy('writing', () => writeAcl(context, nodes, acl)),
  };
}
