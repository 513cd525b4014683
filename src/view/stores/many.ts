/** The nodes of one change to many, for as long as its preview is open. Must hold: a write carries the version that is shown. */

import { onScopeDispose, shallowReactive } from 'vue';
import { MANY_NODES_MAX, type OneOfMany } from '../../contract/many.ts';
import type { Failure } from '../../contract/shapes.ts';
import type { Acl } from '../../model/acl.ts';
import type { Stat } from '../../model/stat.ts';
import { backend, failureOf, isCancelled } from './backend.ts';

export { MANY_NODES_MAX };

export interface ManyState {
  /** Those that are not written yet. */
  nodes: readonly OneOfMany[];
  identities: readonly string[] | null;
  /** Changed by somebody else since they were first shown, and read again. */
  late: readonly string[];
  refused: readonly Failure[];
  failure: Failure | null;
  busy: 'reading' | 'writing' | null;
}

/** `path`: where History has it; `whole`: nothing is left to do. */
export interface ManyWritten { readonly written: number; readonly path: string; readonly whole: boolean }
interface Shown { readonly path: string; readonly stat: Stat }

export function useMany(connectionId: string, paths: readonly string[], part: 'value' | 'acl') {
  const state = shallowReactive<ManyState>({ nodes: [], identities: null, late: [], refused: [], failure: null, busy: null });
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
  const read = async (some: readonly string[]): Promise<void> => void Object.assign(state, await backend().call('many.read', { connectionId, paths: [...some], part }, options));
  if (paths.length <= MANY_NODES_MAX) void trying('reading', () => read(paths));

  return {
    state,
    writeValues: (nodes: readonly (Shown & { readonly data: Uint8Array<ArrayBuffer> })[]) => trying('writing', async (): Promise<ManyWritten> => {
      const changes = nodes.map(({ path, data, stat: { version, czxid, ctime } }) => ({ path, data, version, shown: { czxid, ctime } }));
      const { written, path, changed, refused } = await backend().call('many.writeValues', { connectionId, changes }, options);
      // They are written in their order; a replacement must not be made twice.
      const done = new Set(nodes.slice(0, written).map((node) => node.path));
      Object.assign(state, { late: changed.map((node) => node.path), refused: refused === undefined ? [] : [refused] });
      if (written < nodes.length) await read(state.nodes.map((node) => node.path).filter((each) => !done.has(each)));
      return { written, path, whole: written === nodes.length };
    }),
    writeAcl: (nodes: readonly Shown[], acl: readonly Acl[]) => trying('writing', async (): Promise<ManyWritten> => {
      const { written, path, changed, refused } = await backend().call('many.writeAcl', {
        connectionId, acl: acl.map(({ perms, id }) => ({ perms, id: { ...id } })), nodes: nodes.map(({ path: at, stat: { aversion, czxid } }) => ({ path: at, aversion, czxid })),
      }, options);
      Object.assign(state, { late: changed, refused });
      if (written < nodes.length) await read(paths);
      return { written, path, whole: written === nodes.length };
    }),
  };
}
