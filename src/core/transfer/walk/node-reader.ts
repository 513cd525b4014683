/**
 * Reads znodes in two steps. The first step reads the Stat and ACL, which gives the data length. The second step reads
 * the data. Small reads are batched in a multiRead.
 *
 * If the server returns an error for a znode, that error becomes the znode's result. All other errors of
 * `TransferEnsembleConnection.read` are thrown.
 */

import { getStatWithAclFallback, isNoAuthError } from '../../client/znode-existence.ts';
import type { CallOptions, MultiReadOp, MultiResult, Watcher } from '../../client/api.ts';
import { hasMaskedDigest, type Acl } from '../../model/acl.ts';
import { ErrorCode, getServerErrorText } from '../../model/error-code.ts';
import { CancelledError, KeeperError } from '../../model/errors.ts';
import { estimateListBytes, isWideParent } from '../../model/read-cost.ts';
import type { Stat } from '../../model/stat.ts';
import { OpCode } from '../../wire/op-code.ts';
import { isConnectionFailure, type TransferEnsembleConnection } from '../endpoint.ts';
import type { SkippedNodeMetadata } from '../source.ts';
import { RawChildNameList, sortChildNames, type SortedChildNames } from './name-list.ts';

/** What a walk needs of an endpoint. */
export type WalkSession = Pick<
  TransferEnsembleConnection,
  'client' | 'read' | 'scheduler' | 'control' | 'signal' | 'capabilities' | 'multiRead' | 'juteMaxBuffer'
>;

/**
 * Whether ACLs are read. With `ifPermitted`, a forbidden ACL does not hide the stat, which servers before 3.8.4 and 3.9.2
 * show to everyone.
 */
export type AclReadMode = boolean | 'ifPermitted';

/** Reads the large values of a walk. The data is null if the walk can do without it. */
export interface LargeValueReader {
  read(path: string, stat: Stat, options: CallOptions): Promise<ZnodeDataReadResult>;
}

/** A znode that was deleted or cannot be read. */
export interface UnavailableNode {
  readonly absent: 'vanished' | 'unreadable';
  readonly message: string | null;
}

export interface NodeMetadataResult {
  readonly absent: null;
  readonly stat: Stat;
  /** The znode's ACL, or null if the reader does not read ACLs. */
  readonly acl: readonly Acl[] | null;
  readonly masked: boolean;
}

export interface ZnodeDataReadResult {
  readonly absent: null;
  readonly data: Uint8Array | null;
  readonly stat: Stat;
}

export interface ChildNamesResult {
  readonly absent: null;
  readonly names: SortedChildNames;
}

/** Requests either the data or the child names of one znode from `readMany`. */
export interface NodeReadRequest {
  readonly path: string;
  readonly part: 'data' | 'names';
  readonly stat: Stat;
}

/**
 * The limits of one multiRead. The reply size is limited because the server and the client both hold the whole reply in
 * memory, and a click waits behind it on a narrow link.
 */
const MAX_BATCH_OPS = 64;
const MAX_BATCH_REPLY_BYTES = 64 * 1024;
/** The maximum size of one multiRead operation, excluding its path. */
const OP_OVERHEAD_BYTES = 24;
const MIN_READ_AHEAD_NODES = 1_024;
const MAX_READ_AHEAD_NODES = 8_192;
/** For each millisecond of latency. This is four round trips of a server that answers 15,000 requests per second. */
const READ_AHEAD_NODES_PER_MS = 60;
const GETDATA = 4;
const GETCHILDREN = 8;

/**
 * A znode needs up to three round trips, for its stat, its data and its parent's list, and each should fill the window.
 * Reading ahead is not rate-limited, so a job with a limit reads only one second's znodes ahead.
 */
export function getReadAheadNodes({ scheduler, control }: WalkSession): number {
  const wanted = Math.ceil(READ_AHEAD_NODES_PER_MS * (scheduler.latencyMs ?? 0));
  return Math.max(MIN_READ_AHEAD_NODES, Math.min(wanted, MAX_READ_AHEAD_NODES, control?.nodesPerSecondMax ?? Infinity));
}

/** Planning scans everything that was read ahead, so it waits for a share of the outstanding replies. */
export const isPlanDue = (newReplies: number, inFlight: number): boolean => newReplies >= Math.floor(inFlight / 16);

export class NodeReader {
  readonly #endpoint: WalkSession;
  readonly #acls: AclReadMode;
  readonly #options: CallOptions;
  readonly #largeValues: LargeValueReader | undefined;
  #multiReadFailed = false;

  constructor(endpoint: WalkSession, acls: AclReadMode, options: CallOptions = {}, largeValues?: LargeValueReader) {
    this.#largeValues = largeValues;
    this.#options = options;
    this.#endpoint = endpoint;
    this.#acls = acls;
  }

  /** Reads a znode's Stat and, if enabled, its ACL. */
  async readMetadata(path: string): Promise<NodeMetadataResult | UnavailableNode> {
    try {
      if (this.#acls !== false) {
        try {
          const { stat, acl } = await this.#endpoint.read((client) => client.getACL(path, this.#options));
          return { absent: null, stat, acl, masked: hasMaskedDigest(acl) };
        } catch (error) {
          if (this.#acls === true || !isNoAuthError(error)) throw error;
        }
      }
      const { stat } = await this.#endpoint.read((client) => getStatWithAclFallback(client, path, this.#options));
      return stat === null ? VANISHED : { absent: null, stat, acl: null, masked: false };
    } catch (error) {
      return toUnavailableNode(error);
    }
  }

  /** Reads the names of a znode's children. */
  async readChildren(path: string, stat?: Stat, watch?: Watcher): Promise<ChildNamesResult | UnavailableNode> {
    // The user can cancel or pause the job after seeing the size of a huge list.
    const isWide = isWideParent(stat?.numChildren ?? Infinity);
    const { signal } = isWide ? this.#endpoint : this.#options;
    const control = isWide ? this.#endpoint.control : null;
    let wasPaused = false;
    const isWithdrawn = (): boolean => this.#options.isWithdrawn?.() === true || (wasPaused = control?.paused === true);
    try {
      const { names, count } = await this.#endpoint.read((client) =>
        client.getChildrenRaw(path, { ...this.#options, signal, isWithdrawn, stat, watch }),
      );
      return { absent: null, names: new RawChildNameList(names, count) };
    } catch (error) {
      if (!(error instanceof CancelledError && wasPaused)) return toUnavailableNode(error);
      await control?.waitWhilePaused();
      if (signal?.aborted === true) throw error;
      return this.readChildren(path, stat, watch);
    }
  }

  /** Reads a znode's data together with the matching Stat. */
  async readData(path: string, replyBytes?: number): Promise<ZnodeDataReadResult | UnavailableNode> {
    try {
      const { data, stat } = await this.#endpoint.read((client) =>
        client.getData(path, { ...this.#options, replyBytes }),
      );
      return { absent: null, data, stat };
    } catch (error) {
      return toUnavailableNode(error);
    }
  }

  /** Like `readData`, but leaves a large value to the `LargeValueReader`, if there is one. */
  readValue(path: string, stat: Stat): Promise<ZnodeDataReadResult | UnavailableNode> {
    if (this.#largeValues === undefined || stat.dataLength <= MAX_BATCH_REPLY_BYTES)
      return this.readData(path, stat.dataLength);
    return this.#largeValues.read(path, stat, this.#options).catch(toUnavailableNode);
  }

  /** Reads the data or child names of several znodes. The results are in request order. */
  async readMany(
    requests: readonly NodeReadRequest[],
  ): Promise<readonly (ZnodeDataReadResult | ChildNamesResult | UnavailableNode)[]> {
    if (!this.#endpoint.multiRead || this.#multiReadFailed || requests.length === 1) return this.#readEach(requests);
    const ops = requests.map(({ path, part }): MultiReadOp => ({
      type: part === 'data' ? GETDATA : GETCHILDREN,
      request: { path, watch: false },
    }));
    const options = { ...this.#options, replyBytes: 0, childCount: 0 };
    for (const { part, stat } of requests)
      if (part === 'data') options.replyBytes += stat.dataLength;
      else options.childCount += stat.numChildren;
    try {
      const { results } = await this.#endpoint.read((client) => client.multiRead(ops, options));
      return requests.map(({ path }, i) => toReadResult(results[i], path));
    } catch (error) {
      // Fall back to one request per znode. Either the server does not support multiRead, or something in the network
      // rejects replies of this size.
      if (!isConnectionFailure(error) && !(error instanceof KeeperError)) throw error;
      this.#multiReadFailed = true;
      return this.#readEach(requests);
    }
  }

  #readEach(
    requests: readonly NodeReadRequest[],
  ): Promise<(ZnodeDataReadResult | ChildNamesResult | UnavailableNode)[]> {
    return Promise.all(
      requests.map(({ path, part, stat }) =>
        part === 'data' ? this.readValue(path, stat) : this.readChildren(path, stat),
      ),
    );
  }
}

function toReadResult(
  result: MultiResult | undefined,
  path: string,
): ZnodeDataReadResult | ChildNamesResult | UnavailableNode {
  if (result?.type === GETDATA) return { absent: null, data: result.data, stat: result.stat };
  if (result?.type === GETCHILDREN) return { absent: null, names: sortChildNames(result.children) };
  const err = result?.type === OpCode.error ? result.err : ErrorCode.MarshallingError;
  return err === ErrorCode.NoNode
    ? VANISHED
    : { absent: 'unreadable', message: `${getServerErrorText(err).text}: ${path}` };
}

/**
 * Returns an object whose `head` field holds the Stat and ACL of a skipped znode. The object is empty if those were not
 * read.
 */
export function toSkippedNodeMetadata(head: NodeMetadataResult | null): { readonly head?: SkippedNodeMetadata } {
  return head === null ? {} : { head: { stat: head.stat, acl: head.acl, aclMasked: head.masked } };
}

/** Groups reads for `readMany` into batches that fit in one request. */
export class NodeReadBatcher<T extends NodeReadRequest> {
  readonly #maxRequestBytes: number;
  readonly #send: (items: readonly T[]) => void;
  readonly #maxOps: number;
  #items: T[] = [];
  #replyBytes = 0;
  #requestBytes = 0;

  /** @param endpoint Determines the size limits of a batch. */
  constructor(endpoint: WalkSession, send: (items: readonly T[]) => void) {
    this.#maxRequestBytes = endpoint.juteMaxBuffer / 2;
    this.#maxOps = endpoint.multiRead ? MAX_BATCH_OPS : 1;
    this.#send = send;
  }

  add(item: T): void {
    const { path, part, stat } = item;
    const replyBytes = part === 'data' ? stat.dataLength : estimateListBytes(stat.numChildren);
    if (replyBytes > MAX_BATCH_REPLY_BYTES) return this.#send([item]);
    const requestBytes = path.length * 3 + OP_OVERHEAD_BYTES;
    const full =
      this.#replyBytes + replyBytes > MAX_BATCH_REPLY_BYTES ||
      this.#requestBytes + requestBytes > this.#maxRequestBytes;
    if (full) this.flush();
    this.#items.push(item);
    this.#replyBytes += replyBytes;
    this.#requestBytes += requestBytes;
    if (this.#items.length >= this.#maxOps) this.flush();
  }

  /** Sends the current batch, if it is not empty. */
  flush(): void {
    if (this.#items.length === 0) return;
    const items = this.#items;
    this.#items = [];
    this.#replyBytes = 0;
    this.#requestBytes = 0;
    this.#send(items);
  }
}

const VANISHED: UnavailableNode = { absent: 'vanished', message: null };

/** Converts a server error to a result. Any other error is rethrown. */
function toUnavailableNode(error: unknown): UnavailableNode {
  if (!(error instanceof KeeperError)) throw error;
  return error.number === ErrorCode.NoNode ? VANISHED : { absent: 'unreadable', message: error.message };
}
