/**
 * Finds open connections and open files by the id that the UI uses. Also handles all API calls that read znodes from a
 * connection or file.
 */

import type { TransferSourceOrTarget, TransferJobSpec } from '../../contract/jobs.ts';
import type { SessionIdentityLookupDeps } from '../acl/identities.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '../context.ts';
import type { PlatformAdapters } from '../ports.ts';
import { readZnodeDataSummaries } from '../nodes/value-summaries.ts';
import { countSubtreeNodes } from './count-nodes.ts';
import { createZnodeSourceForLiveEnsemble } from './live-source.ts';
import { OpenFileRegistry } from './opened-files.ts';
import type { ZnodeTreeSource } from './node-source.ts';

export interface NodeSourceRegistryDeps extends SessionIdentityLookupDeps {
  readonly ports: Pick<PlatformAdapters, 'transfer' | 'clock' | 'random'>;
  readonly connections: ConnectionsService;
  readonly emit: ServiceEventEmitFn;
}

export class NodeSourceRegistry {
  readonly #deps: NodeSourceRegistryDeps;
  readonly files: OpenFileRegistry;

  constructor(deps: NodeSourceRegistryDeps) {
    this.#deps = deps;
    this.files = new OpenFileRegistry(deps.ports, deps.emit);
  }

  /** @throws UsageError UnknownConnection if no connection or file with this id is open. */
  get(connectionId: string): ZnodeTreeSource {
    return (
      this.files.find(connectionId)?.source ??
      createZnodeSourceForLiveEnsemble(this.#deps, this.#deps.connections.get(connectionId))
    );
  }

  /** Returns whether a source is read-only, or null if no source with this id is open. */
  guard(connectionId: string): { readonly readOnly: boolean } | null {
    return this.files.find(connectionId)?.state ?? this.#deps.connections.find(connectionId) ?? null;
  }

  /**
   * Rewrites a job so that it refers to open files by their path instead of their connection ID. The job can then
   * continue after the user closes the file.
   *
   * @throws UsageError UnknownConnection if the job's source or target is not open.
   */
  resolveJobSides<W extends TransferJobSpec>(work: W): W {
    const side = (each: TransferSourceOrTarget): TransferSourceOrTarget =>
      each.kind === 'live' ? this.get(each.connectionId).toTransferSide(each.path) : each;
    if (work.kind === 'compare') return { ...work, a: side(work.a), b: side(work.b) };
    if (work.kind === 'export' && this.files.find(work.connectionId)?.pointInTime !== undefined)
      return { ...work, from: this.get(work.connectionId).toTransferSide(work.path) };
    return work.kind === 'write' ? { ...work, from: side(work.from) } : work;
  }
}

type SourceCommandName =
  | 'tree.children'
  | 'tree.stats'
  | 'tree.countNodes'
  | 'node.summaries'
  | 'node.read'
  | 'node.stat'
  | 'acl.read'
  | 'connections.list'
  | 'connections.close'
  | 'connections.openFile';

export function createSourceHandlers(
  sources: NodeSourceRegistry,
  connections: ConnectionsService,
): CommandHandlersFor<SourceCommandName> {
  const { files } = sources;
  return {
    'tree.children': ({ connectionId, path, wideAbove, watch }, { signal }) =>
      sources.get(connectionId).children(path, { wideAbove, watch }, signal),
    'tree.stats': ({ connectionId, paths }, { signal }) => sources.get(connectionId).readRowStats(paths, signal),
    'tree.countNodes': async ({ connectionId, path }, { signal }) => ({
      nodes: await countSubtreeNodes(files, connections, connectionId, path, signal),
    }),
    'node.summaries': ({ connectionId, paths }, { signal }) =>
      readZnodeDataSummaries(sources.get(connectionId), paths, signal),
    'node.read': ({ connectionId, path, watch, newest }, { signal }) =>
      sources.get(connectionId).read(path, watch, signal, newest),
    'node.stat': ({ connectionId, path }, { signal }) => sources.get(connectionId).stat(path, signal),
    'acl.read': ({ connectionId, path }, { signal }) => sources.get(connectionId).acl(path, signal),
    'connections.list': () => [...connections.list(), ...files.list()],
    'connections.openFile': ({ file, edited = false }, { signal }) => files.open(file, edited, signal),
    'connections.close': async ({ connectionId }) => {
      if (!files.close(connectionId)) await connections.close(connectionId);
      return null;
    },
  };
}
