/**
 * Supplies the UI's value cache, from polls and by reading ahead. Values and invalidations are all events, so they arrive
 * in the order of the server's replies.
 */

import type { Clock } from '#core/base/clock.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { readDataInBatch, type DataAndStat } from '#core/client/batch-read.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type { Stat } from '#core/model/stat.ts';
import { hasAspectChanged } from '#core/model/znode-aspect.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import type { ServiceEventEmitFn } from '../../shared/service/context.ts';
import { asArrayBufferBytesOrNull } from '../../shared/service/util/plain-bytes.ts';
import type { ObservedVersions } from './observed-versions.ts';
import { MAX_BATCH_PATH_LENGTH, MAX_BATCHED_DATA_BYTES } from './poll-requests.ts';
import type { TrackedZnode } from './tracked-read.ts';
import { ignoreZooError } from './znode-poller.ts';

/** The largest value that is read for a row that the user is about to open. */
const MAX_READ_AHEAD_BYTES = 64 * 1_024;

export interface ValueFeedDeps {
  readonly connectionId: string;
  readonly clock: Clock;
  readonly emit: ServiceEventEmitFn;
  readonly getClient: () => ZooKeeper;
  readonly observed: ObservedVersions;
  readonly znodes: ReadonlyMap<string, TrackedZnode>;
}

export class ValueFeed {
  readonly #deps: ValueFeedDeps;
  /** The stats of the values that the UI already has, so that a poll without changes causes no event. */
  readonly #emitted = new WeakMap<TrackedZnode, Stat>();

  constructor(deps: ValueFeedDeps) {
    this.#deps = deps;
  }

  /** Emits the changed values of visible rows. The znodes of a background scan would only displace useful ones. */
  onPolled(values: ReadonlyMap<string, DataAndStat>): void {
    const isNews = ([path, { stat }]: [string, DataAndStat]): boolean => {
      const znode = this.#deps.znodes.get(path);
      if (znode === undefined || ![...znode.reads].some(({ policy }) => policy.priority === 'visibleRow')) return false;
      const emitted = this.#emitted.get(znode);
      return emitted === undefined || hasAspectChanged('stat', emitted, stat);
    };
    this.#emit([...values].filter(isNews));
  }

  invalidate(root: string, isNewIdentity = false): void {
    const { connectionId, emit, znodes } = this.#deps;
    for (const znode of znodes.values()) if (isInSubtree(znode.path, root)) this.#emitted.delete(znode);
    emit('subscriptions.invalidated', { connectionId, root, ...(isNewIdentity && { isNewIdentity }) });
  }

  /** Reads the small values among the znodes, without watches. Failures are ignored, because nothing waits for them. */
  async readAhead(paths: readonly string[], isLikely: boolean): Promise<void> {
    const bulk = this.#deps.getClient().forPurpose('readAhead');
    const { state, capabilities } = bulk;
    if (state !== 'connected' && state !== 'connectedReadOnly') return;

    const getSize = (path: string): number | undefined => this.#deps.znodes.get(path)?.lastStat?.dataLength;
    const readOne = async (path: string): Promise<void> => {
      const size = getSize(path) ?? (isLikely ? (await bulk.exists(path)).stat?.dataLength : undefined);
      if (size === undefined || size > (isLikely ? MAX_READ_AHEAD_BYTES : MAX_BATCHED_DATA_BYTES)) return;
      this.#emit([[path, await bulk.getData(path, { replyBytes: size })]]);
    };

    const small = paths.filter((path) => (getSize(path) ?? Infinity) <= MAX_BATCHED_DATA_BYTES);
    const fitsBatch = small.length > 1 && small.join('').length <= MAX_BATCH_PATH_LENGTH;
    const batch = fitsBatch && capabilities.features.multiRead === 'yes' ? small : [];

    const reads = paths.filter((path) => !batch.includes(path)).map(readOne);
    const replyBytes = batch.reduce((sum, path) => sum + (getSize(path) ?? 0), 0);
    if (batch.length > 0)
      reads.push(readDataInBatch(bulk, batch, { replyBytes }).then((values) => this.#emit([...values])));
    await Promise.all(reads.map((read) => read.catch(ignoreZooError)));
  }

  #emit(found: readonly (readonly [string, DataAndStat])[]): void {
    const { connectionId, clock, emit, getClient, znodes } = this.#deps;
    const { server, lastZxid } = getClient();
    if (server === null) return;
    const read = { server: formatServer(server), zxid: lastZxid, atMs: clock.wallMs() };
    // A value may have grown since its size was read.
    const values = found
      .filter(([, { stat }]) => stat.dataLength <= MAX_READ_AHEAD_BYTES)
      .map(([path, { data, stat }]) => ({ path, data: asArrayBufferBytesOrNull(data), stat, read }));
    for (const { path, data, stat } of values) {
      this.#deps.observed.addState(path, 'window', { data, stat });
      const znode = znodes.get(path);
      if (znode !== undefined) this.#emitted.set(znode, stat);
    }
    if (values.length > 0) emit('subscriptions.values', { connectionId, values });
  }
}
