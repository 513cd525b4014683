/**
 * A session as bulk and automatic work sees it. Each read has a size before it is sent, from the caller or from a stat.
 *
 * Apache's server keeps its last 400 replies to getData and to getChildren2, whatever their size (ResponseCache), so
 * reading large znodes once doubles their memory. It keeps none for multiRead and getChildren, which are sent instead.
 */

import { ErrorCode } from '../model/error-code.ts';
import { KeeperError } from '../model/errors.ts';
import { HUGE_LIST_CHILDREN } from '../model/read-cost.ts';
import type { Stat } from '../model/stat.ts';
import { DEFAULT_JUTE_MAX_BUFFER } from '../wire/framing.ts';
import type { PathWatchRequest } from '../wire/operations/exists.ts';
import type { CallOptions, MultiReadOp, ReadOptions, ZooKeeper } from './api.ts';
import type { RequestDefinition } from './call.ts';
import * as kinds from './call-kinds.ts';
import { ZooKeeperClient } from './zookeeper-client.ts';

export class PolicyClient extends ZooKeeperClient {
  override getData(path: string, options: ReadOptions = {}): ReturnType<ZooKeeper['getData']> {
    const { watch, ...unwatched } = options;
    const replyBytes = options.stat?.dataLength ?? options.replyBytes;
    const read = (bytes: number) =>
      this.callWithWatch(kinds.UNCACHED_DATA_REQUEST_DEFINITION, path, { ...unwatched, replyBytes: bytes }, 'data');
    if (!this.#mayCache && replyBytes !== undefined) return super.getData(path, { ...options, replyBytes });
    if (!this.#mayCache)
      return this.#readStat(path, unwatched).then((stat) => this.getData(path, { ...options, stat }));
    // A multiRead cannot set a watch. That of the earlier `exists` misses no change, but stays on a missing znode.
    if (replyBytes === undefined) return this.#readStat(path, options).then(({ dataLength }) => read(dataLength));
    if (watch === undefined) return read(replyBytes);
    return Promise.all([this.#readStat(path, options), read(replyBytes)]).then(([, result]) => result);
  }

  override getChildren(path: string, options: ReadOptions = {}): ReturnType<ZooKeeper['getChildren']> {
    return this.#list(path, options, kinds.UNCACHED_CHILDREN_REQUEST_DEFINITION, kinds.GET_CHILDREN_REQUEST_DEFINITION);
  }

  override getChildrenRaw(path: string, options: ReadOptions = {}): ReturnType<ZooKeeper['getChildrenRaw']> {
    const uncached = kinds.UNCACHED_CHILDREN_RAW_REQUEST_DEFINITION;
    return this.#list(path, options, uncached, kinds.GET_CHILDREN_RAW_REQUEST_DEFINITION);
  }

  override multiRead(ops: readonly MultiReadOp[], options: CallOptions = {}): ReturnType<ZooKeeper['multiRead']> {
    const isSized = options.replyBytes !== undefined || options.childCount !== undefined;
    return super.multiRead(ops, isSized ? options : { ...options, replyBytes: ops.length * DEFAULT_JUTE_MAX_BUFFER });
  }

  /** Keeper has no response cache, and Apache added it in the same release as multiRead. */
  get #mayCache(): boolean {
    const { product, features } = this.capabilities;
    return product === 'zookeeper' && features.multiRead !== 'no';
  }

  /**
   * The result of the uncached request has the earlier stat, so a change in between is noticed and never missed. A
   * caller that passes the stat gets the call's own promise, and so resumes before the events that follow the reply.
   */
  #list<Names extends object>(
    path: string,
    options: ReadOptions,
    uncached: Omit<RequestDefinition<Names, PathWatchRequest>, 'recover'>,
    withStat: Omit<RequestDefinition<Names, PathWatchRequest>, 'recover'>,
  ): Promise<Names & { readonly stat: Stat }> {
    const { stat } = options;
    if (stat === undefined)
      return this.#readStat(path, { ...options, watch: undefined }).then((read) =>
        this.#list(path, { ...options, stat: read }, uncached, withStat),
      );
    const send = () => {
      const kind = this.#mayCache ? uncached : withStat;
      const finish = (...reply: Parameters<typeof kind.finish>) => ({ stat, ...kind.finish(...reply) });
      return this.callWithWatch({ ...kind, finish }, path, { ...options, childCount: stat.numChildren }, 'child');
    };
    return stat.numChildren > HUGE_LIST_CHILDREN && this.purpose === 'job'
      ? this.readPolicy.sendHugeList(path, stat.numChildren, send, options.signal)
      : send();
  }

  async #readStat(path: string, { signal, isWithdrawn, watch, ignoresChroot }: ReadOptions): Promise<Stat> {
    const { stat } = await this.exists(path, { signal, isWithdrawn, watch, ignoresChroot });
    if (stat === null) throw new KeeperError(ErrorCode.NoNode, path);
    return stat;
  }
}
