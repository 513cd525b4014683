/**
 * Finds open connections and open files by the id that the UI uses. Also handles all API calls that read znodes from a
 * connection or file.
 */

import { createReadAccount, type ReadAccount, type ReadWithheldError } from '#core/client/read-policy.ts';
import { estimateListBytes, LARGE_REPLY_BYTES, WIDE_PARENT_CHILDREN, type ReadPurpose } from '#core/model/read-cost.ts';
import type { CommandParams } from '../../shared/contract/contract.ts';
import type { ChildListResult } from '../../znodes/contract/nodes.ts';
import type { TransferSourceOrTarget, TransferJobSpec } from '../../jobs/contract/jobs.ts';
import type { SubscriptionParam } from '../../subscriptions/contract/subscriptions.ts';
import type { SessionIdentityLookupDeps } from '../../connections/service/identities.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { WindowConnections } from '../../connections/service/window-connections.ts';
import type { CommandHandlersFor, RendererCallContext, ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { listPathsOfSmallEnsemble, NO_PATH_LISTING } from './list-paths.ts';
import { readZnodeDataSummaries } from './value-summaries.ts';
import { createSubscribedSource } from './subscribed-source.ts';
import type { WatcherProvider } from '../../subscriptions/service/subscription-watches.ts';
import type { SubscriptionPolicy } from '../../subscriptions/service/tracked-read.ts';
import { countSubtreeNodes } from './count-nodes.ts';
import { createZnodeSourceForLiveEnsemble, getSourceClient, type LiveSourceOptions } from './live-source.ts';
import { OpenFileRegistry } from './opened-files.ts';
import type { ZnodeTreeSource } from '../../shared/service/znodes/node-source.ts';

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
  get(connectionId: string, options: LiveSourceOptions = { payer: 'interactive' }): ZnodeTreeSource {
    return (
      this.files.find(connectionId)?.source ??
      createZnodeSourceForLiveEnsemble(this.#deps, this.#deps.connections.get(connectionId), options)
    );
  }

  /**
   * Runs a call that reads from a source. With `subscription`, the caller is notified when anything that `read` has
   * read changes. A handler must call this before it awaits anything, or the end of the subscription could overtake it.
   *
   * @throws UsageError UnknownConnection, or the error of `read`.
   */
  readSubscribed<T>(
    { connectionId, subscription }: { readonly connectionId: string; readonly subscription?: SubscriptionParam },
    call: RendererCallContext,
    policy: SubscriptionPolicy,
    read: (source: ZnodeTreeSource) => Promise<T>,
  ): Promise<T> {
    const connection = this.#deps.connections.find(connectionId);
    const payer = policy.requestedPurpose ?? policy.purpose ?? (policy.isBulk === true ? 'job' : 'interactive');
    if (connection === undefined || subscription === undefined)
      return read(this.get(connectionId, { ...policy, payer }));
    const { subscriptions } = connection;
    return subscriptions.runCall(subscription, call, policy, (reads) => {
      const getWatcher: WatcherProvider = (path) =>
        subscriptions.watches.hasRoomFor(path) && reads.reserveWatch(path)
          ? subscriptions.watches.getWatcher(path)
          : undefined;
      const options = { ...policy, payer: subscription.isAutomatic === true ? reads.account : payer, getWatcher };
      const source = createZnodeSourceForLiveEnsemble(this.#deps, connection, options);
      const getClient = () => getSourceClient(connection, options);
      return read(createSubscribedSource({ source, reads, getWatcher, getClient }));
    });
  }

  /** Like `get`, but for reading many znodes. The requests wait for the connection's scheduler. */
  getBulk(connectionId: string, payer: ReadPurpose | ReadAccount = 'job'): ZnodeTreeSource {
    return this.get(connectionId, { payer, isBulk: true });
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
  | 'tree.listPaths'
  | 'node.summaries'
  | 'node.read'
  | 'node.stat'
  | 'acl.read'
  | 'subscriptions.readAhead'
  | 'subscriptions.end'
  | 'connections.list'
  | 'connections.close'
  | 'connections.openFile';

const OPEN_ZNODE: SubscriptionPolicy = { setsWatches: true, priority: 'openZnode' };
const CHILD_LIST: SubscriptionPolicy = { setsWatches: true, priority: 'background' };
/** Watches for rows would have to be set and removed with every scroll. */
const VISIBLE_ROWS: SubscriptionPolicy = { setsWatches: false, priority: 'visibleRow' };

function listChildrenForView(
  sources: NodeSourceRegistry,
  params: CommandParams<'tree.children'>,
  call: RendererCallContext,
): Promise<ChildListResult> {
  const { connectionId, path, optionalFor } = params;
  const policy: SubscriptionPolicy = optionalFor === 'view' ? { ...CHILD_LIST, purpose: 'reread' } : CHILD_LIST;
  return sources.readSubscribed(params, call, policy, async (source) => {
    const { readPolicy } = source;
    if (readPolicy === undefined || params.wideAbove === null) return source.children(path, params, call.signal);
    const wideAbove = Math.min(params.wideAbove, WIDE_PARENT_CHILDREN);
    const countsInstead = ({ rule, bytes }: ReadWithheldError): boolean =>
      optionalFor === 'completion' ||
      (optionalFor === 'view' && bytes >= LARGE_REPLY_BYTES) ||
      rule !== 'budget' ||
      readPolicy.getWaitMs(createReadAccount('reread'), bytes) === Infinity;
    if (optionalFor !== 'completion') return source.children(path, { wideAbove, countsInstead }, call.signal);
    // Typing a path is a request for a small list, but no consent to a large one.
    const small = await source.children(path, { wideAbove: LARGE_REPLY_BYTES / estimateListBytes(1) }, call.signal);
    if (small.kind === 'listed' || small.count > wideAbove) return small;
    const options = { wideAbove, countsInstead, stat: small.stat };
    return sources.getBulk(connectionId, 'readAhead').children(path, options, call.signal);
  });
}

export function createSourceHandlers(
  sources: NodeSourceRegistry,
  connections: ConnectionsService,
  windows: WindowConnections,
): CommandHandlersFor<SourceCommandName> {
  const { files } = sources;
  return {
    'tree.children': (params, call) => listChildrenForView(sources, params, call),
    'tree.stats': (params, call) =>
      sources.readSubscribed(params, call, VISIBLE_ROWS, (source) => source.readRowStats(params.paths, call.signal)),
    'tree.countNodes': async ({ connectionId, path }, { signal }) => ({
      nodes: await countSubtreeNodes(files, connections, connectionId, path, signal),
    }),
    'tree.listPaths': ({ connectionId }, { signal }) =>
      files.find(connectionId) === undefined
        ? listPathsOfSmallEnsemble(connections.get(connectionId).client, signal)
        : NO_PATH_LISTING,
    'node.summaries': (params, call) =>
      sources.readSubscribed(params, call, { ...VISIBLE_ROWS, isBulk: true, purpose: 'interactive' }, (source) =>
        readZnodeDataSummaries(source, params.paths, call.signal),
      ),
    'node.read': (params, call) =>
      sources.readSubscribed(params, call, OPEN_ZNODE, (source) =>
        source.read(params.path, call.signal, params.newest),
      ),
    'node.stat': ({ connectionId, path }, { signal }) => sources.get(connectionId).stat(path, signal),
    'acl.read': (params, call) =>
      sources.readSubscribed(params, call, OPEN_ZNODE, (source) => source.acl(params.path, call.signal)),
    'subscriptions.readAhead': async ({ connectionId, paths, isLikely }) => {
      await connections.find(connectionId)?.subscriptions.values.readAhead(paths, isLikely);
      return null;
    },
    'subscriptions.end': ({ connectionId, id }) => {
      connections.find(connectionId)?.subscriptions.end(id);
      return null;
    },
    'connections.list': () => [...connections.list(), ...files.list()],
    'connections.openFile': ({ file, edited = false }, { signal }) => files.open(file, edited, signal),
    'connections.close': async ({ connectionId }, { caller }) => {
      if (!files.close(connectionId)) await windows.close(caller, connectionId);
      return null;
    },
  };
}
