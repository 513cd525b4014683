/**
 * Streams a live subtree in traversal order, with bounded read-ahead. Memory use is limited to the read-ahead window,
 * plus the raw child list of each znode that is being traversed.
 */

import { HEAVY_LIST_CHILDREN, isWideParent } from '../../model/read-cost.ts';
import { isEphemeralStat, type Stat } from '../../model/stat.ts';
import { joinPath } from '../../model/znode-path.ts';
import { compareInTraversalOrder, isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import { throwIfCancelled } from '../../tasks/cancel.ts';
import { isSystemPath } from '../path-guards.ts';
import type { NodeSkipReason, NodeRecordSource } from '../source.ts';
import type { KnownMetadata } from './known-znodes.ts';
import type { LiveWalkOptions } from './live-walk-options.ts';
import { sortChildNames, type SortedChildNames } from './name-list.ts';
import {
  getReadAheadNodes,
  isPlanDue,
  toSkippedNodeMetadata,
  NodeReader,
  NodeReadBatcher,
  type UnavailableNode,
  type ZnodeDataReadResult,
  type NodeMetadataResult,
  type ChildNamesResult,
  type NodeReadRequest,
  type WalkSession,
} from './node-reader.ts';
import { resolveNodeKind, toNodeRecord, type LiveWalkEntry } from './slot-record.ts';
import { findResumeChildIndex, ChildListCursor, PrefetchedZnode, PrefetchList } from './slots.ts';
import { createUnsizedLister, type UnsizedLister } from './unsized-lister.ts';

export type { LiveWalkOptions };

/** The limit for reading data ahead. The next znode in order is read even if it exceeds it. */
const READ_AHEAD_DATA_BYTES = 8 * 1024 * 1024;
/** If the read-ahead exceeds a limit by this factor, the znodes needed last are dropped and read again later. */
const EVICTION_FACTOR = 2;
const BATCH_NODES = 256;
const BATCH_BYTES = 1024 * 1024;
const MAX_RETRIES = 2;
const FLUSH_BELOW_IN_FLIGHT = 16;

interface PendingRead extends NodeReadRequest {
  readonly slot: PrefetchedZnode;
  /** Set if the read of the data replaces that of the stat and the ACL. */
  readonly known?: KnownMetadata;
}

/** What one pass over the queued znodes has covered so far. */
interface ReadAhead {
  readonly maxNodes: number;
  nodes: number;
  dataBytes: number;
  /** The children of the znodes that are listed, or will be. */
  names: number;
}

export class LiveSubtreeWalker implements NodeRecordSource {
  readonly kinds: boolean;
  readonly acls: boolean;
  readonly #endpoint: WalkSession;
  readonly #root: string;
  readonly #options: LiveWalkOptions;
  readonly #reader: NodeReader;
  readonly #list = new PrefetchList();
  readonly #batch: NodeReadBatcher<PendingRead>;
  /** Set if the walk needs few stats, and the server lets it avoid the others. */
  #lister: UnsizedLister | null = null;
  /** The last znode whose list has held up the results. */
  #awaited: PrefetchedZnode | null = null;
  #chroot = '';
  #after: string | null = null;
  #dataBytes = 0;
  /** The number of requests in flight. */
  #inFlight = 0;
  #newReplies = 0;
  #failure: { readonly error: unknown } | null = null;
  #planScheduled = false;
  #finished = false;
  #isConsumerBusy = false;
  #wake: (() => void) | null = null;

  /**
   * Call `endpoint.prepare()` first.
   *
   * @param root The absolute path, without the chroot.
   */
  constructor(endpoint: WalkSession, root: string, options: LiveWalkOptions) {
    this.#endpoint = endpoint;
    this.#root = root;
    this.#options = options;
    this.kinds = options.kinds !== null;
    this.acls = options.acl !== false;
    const callOptions = { signal: options.signal, isWithdrawn: () => this.#finished };
    this.#reader = new NodeReader(endpoint, options.acl, callOptions, options.largeValues);
    this.#batch = new NodeReadBatcher(endpoint, (pending) => this.#sendBatch(pending));
  }

  async *read(after: string | null): AsyncGenerator<readonly LiveWalkEntry[]> {
    this.#after = after;
    const client = await this.#endpoint.client();
    this.#chroot = client.chroot;
    this.#lister = createUnsizedLister(this.#endpoint, client, after, {
      root: this.#root,
      options: this.#options,
      reader: this.#reader,
      isIncluded: (relative) => this.#options.within?.(relative) !== false && this.#findSkipReason(relative) === null,
      track: (pending, onReply) => this.#track(pending, onReply),
      onListed: (slot, names) => this.#onListedWithoutStat(slot, names),
    });

    const root = this.#createSlot('', this.#root, null, 0);
    const { subtrees } = this.#options;
    this.#list.insertAfter(subtrees ? new ChildListCursor(root, sortChildNames(subtrees), 0) : root, null);

    try {
      for (;;) {
        this.#plan();
        const plannedFirst = this.#list.first;
        const batch = this.#takeCompleted();
        this.#isConsumerBusy = true;
        if (batch.length > 0) yield batch;
        this.#isConsumerBusy = false;

        if (this.#list.first === null) return;
        if (this.#failure !== null) throw this.#failure.error;
        if (this.#options.mayStopEarly === true) throwIfCancelled(this.#endpoint.signal);

        // A resumed walk passes znodes without yielding them, and some reads start only when their znode is next.
        const hasAdvanced = this.#list.first !== plannedFirst;
        if (!hasAdvanced) await new Promise<void>((resolve) => (this.#wake = resolve));
      }
    } finally {
      this.#finished = true;
      this.#lister?.stop();
    }
  }

  /** Removes and returns the completely read znodes at the front of the list. */
  #takeCompleted(): LiveWalkEntry[] {
    const out: LiveWalkEntry[] = [];
    let bytes = 0;
    for (
      let entry = this.#list.first;
      entry !== null && out.length < BATCH_NODES && bytes < BATCH_BYTES;
      entry = this.#list.first
    ) {
      if (!entry.isSlot) {
        if (entry.nextIndex < entry.names.count) break;
        this.#list.remove(entry);
        continue;
      }

      if (!entry.isComplete) break;
      this.#dataBytes -= entry.dataBytes;
      this.#list.remove(entry);
      this.#lister?.survey.finish(entry.relative);

      if (entry.silent) continue;
      if (entry.left !== null) {
        out.push(entry.left);
        continue;
      }
      const record = toNodeRecord(entry, this.#options, this.#chroot);
      out.push(this.#options.names && entry.cursor ? { ...record, children: entry.cursor.names } : record);
      bytes += entry.data?.length ?? 0;
    }
    return out;
  }

  #planSoon(): void {
    if (this.#planScheduled || (this.#failure === null && !isPlanDue(this.#newReplies, this.#inFlight))) return;
    this.#planScheduled = true;
    // Replies arrive in bursts, so one microtask handles them all together.
    void Promise.resolve().then(() => {
      this.#planScheduled = false;
      this.#newReplies = 0;
      this.#plan();
      const { first } = this.#list;
      // Wake the consumer only if it can make progress, because each wake-up scans the whole list again.
      if (this.#failure === null && first?.isSlot === true && !first.isComplete) return;
      this.#wake?.();
      this.#wake = null;
    });
  }

  /** Requests the unread parts of the queued znodes in order, within the read-ahead limits. */
  #plan(): void {
    if (this.#finished || this.#failure !== null) return;

    const maxNodes = this.#lister?.beginPlan() ?? getReadAheadNodes(this.#endpoint);
    this.#requestAhead(maxNodes);
    this.#flushBatches();

    this.#evict(this.#lister?.survey.maxReadAheadNodes ?? maxNodes);
    this.#resumeWhenRoomIsFree();
  }

  #requestAhead(maxNodes: number): void {
    const ahead: ReadAhead = { maxNodes, nodes: 0, dataBytes: 0, names: 0 };
    for (let entry = this.#list.first; entry !== null && ahead.nodes < maxNodes; entry = entry.next) {
      if (entry.isSlot) this.#requestMissingParts(entry, ahead);
      else ahead.nodes += this.#expandChildren(entry, maxNodes - ahead.nodes);
    }
  }

  /** Requests those parts of a znode that fit into the read-ahead, and adds the znode to `ahead`. */
  #requestMissingParts(slot: PrefetchedZnode, ahead: ReadAhead): void {
    const isNext = ahead.nodes === 0;
    ahead.nodes++;
    if (slot.left !== null) return;

    if (slot.headPart === 'none' && this.#endpoint.scheduler.hasRoom) this.#requestMetadata(slot);
    if (slot.head === null) return;
    const { stat } = slot.head;

    ahead.dataBytes += stat.dataLength;
    const mayReadData = isNext || ahead.dataBytes <= READ_AHEAD_DATA_BYTES;
    if (slot.dataPart === 'none' && mayReadData) this.#queueDataRead(slot, stat);

    if (slot.namesPart === 'none' && this.#mayList(stat.numChildren, isNext, ahead)) this.#requestChildren(slot, stat);
    if (slot.namesPart !== 'have' || slot.cursor !== null) ahead.names += stat.numChildren;
  }

  #mayList(childCount: number, isNext: boolean, ahead: ReadAhead): boolean {
    // The consumer may still find its last hit among the results that it has just received.
    const mayBeNeedless = this.#options.mayStopEarly === true && childCount >= HEAVY_LIST_CHILDREN;
    if (mayBeNeedless) return isNext && !this.#isConsumerBusy;

    // A list that is read too far ahead would be dropped and read again. A wide parent waits until it is next.
    return isNext || (ahead.names < ahead.maxNodes && !isWideParent(childCount));
  }

  #flushBatches(): void {
    // While many requests are in flight, wait for the batch to fill up instead of sending it.
    if (this.#beginsToAwaitList() || this.#inFlight < FLUSH_BELOW_IN_FLIGHT) this.#batch.flush();
    this.#lister?.endPlan();
  }

  /** Other readers on this session may use up the limit of in-flight requests. No reply would then resume this walk. */
  #resumeWhenRoomIsFree(): void {
    const { scheduler } = this.#endpoint;
    if (this.#inFlight === 0 && !scheduler.hasRoom) void scheduler.waitForRoom().then(() => this.#planSoon());
  }

  /** A survey keeps many stats in flight but adds no lists to the batch, so the next result must not wait for either. */
  #beginsToAwaitList(): boolean {
    const { first } = this.#list;
    if (this.#lister === null || first?.isSlot !== true || first.namesPart !== 'requested') return false;
    const isNew = first !== this.#awaited;
    this.#awaited = first;
    return isNew;
  }

  /**
   * Adds the next children of a listed znode to the walk's list.
   *
   * @returns The number of children added.
   */
  #expandChildren(cursor: ChildListCursor, maxCount: number): number {
    let created = 0;
    const { names, slot } = cursor;
    while (created < maxCount && cursor.nextIndex < names.count && this.#endpoint.scheduler.hasRoom) {
      const index = cursor.nextIndex++;
      const name = names.at(index);
      const relative = slot.relative === '' ? name : `${slot.relative}/${name}`;
      if (this.#options.within?.(relative) === false) continue;
      const child = this.#createSlot(relative, joinPath(slot.path, name), cursor, index);
      this.#list.insertAfter(child, cursor.prev);
      if (child.left === null) this.#requestMetadata(child);
      created++;
    }
    return created;
  }

  #findSkipReason(relative: string, path = toAbsolutePath(this.#root, relative)): NodeSkipReason | null {
    const client = { chroot: this.#chroot, capabilities: this.#endpoint.capabilities };
    if (this.#options.system !== true && isSystemPath(client, path) && !isSystemPath(client, this.#root))
      return 'system';
    return this.#options.isExcluded?.(relative) === true ? 'excluded' : null;
  }

  #createSlot(relative: string, path: string, from: ChildListCursor | null, index: number): PrefetchedZnode {
    const after = this.#after;
    const silent = after !== null && compareInTraversalOrder(relative, after) <= 0;
    const slot = new PrefetchedZnode(relative, path, from, index, silent);
    const reason = this.#findSkipReason(relative, path);
    if (reason !== null) this.#skip(slot, reason, null);
    return slot;
  }

  #skip(slot: PrefetchedZnode, left: NodeSkipReason, message: string | null): void {
    this.#dataBytes -= slot.dataBytes;
    slot.dataPart = 'none';
    slot.wantsData = false;
    slot.data = null;
    this.#list.removeDescendants(slot, ({ dataBytes }) => (this.#dataBytes -= dataBytes));
    const kind =
      slot.head === null ? 'persistent' : resolveNodeKind(this.#options, this.#chroot, slot.path, slot.head.stat).kind;
    slot.left = { path: slot.relative, left, kind, message, ...toSkippedNodeMetadata(slot.head) };
    this.#planSoon();
  }

  #track<T>(pending: Promise<T>, onReply: (reply: T) => void): void {
    this.#inFlight++;
    pending
      .then((reply) => {
        this.#inFlight--;
        this.#newReplies++;
        onReply(reply);
        this.#planSoon();
      })
      .catch((error: unknown) => {
        this.#failure ??= { error };
        this.#planSoon();
      });
  }

  #requestMetadata(slot: PrefetchedZnode): void {
    const lister = slot.retries === 0 ? this.#lister : null;
    slot.headPart = 'requested';
    if (lister?.add(slot) === true || this.#tryReadKnown(slot)) return;
    const reply = lister?.survey.readMetadata(slot.relative) ?? this.#reader.readMetadata(slot.path);
    this.#track(reply, (head) => this.#onMetadata(slot, head));
  }

  #tryReadKnown(slot: PrefetchedZnode): boolean {
    const parent = slot.from?.slot.head;
    if (parent == null || slot.needsStat || slot.retries > 0) return false;
    const known = this.#options.knownZnodes?.find(slot.relative, parent.stat);
    if (known == null) return false;

    this.#batch.add({ slot, path: slot.path, part: 'data', stat: known.largest, known });
    return true;
  }

  #onKnownData(slot: PrefetchedZnode, known: KnownMetadata, result: ZnodeDataReadResult | UnavailableNode): void {
    if (result.absent === 'vanished') return this.#onMetadata(slot, result);
    const head = result.absent === null ? this.#options.knownZnodes?.confirm(known, result.stat) : null;
    if (head == null) {
      slot.needsStat = true;
      slot.headPart = 'none';
      return;
    }

    this.#onMetadata(slot, head);
    if (slot.dropped || slot.left !== null || slot.dataPart === 'have') return;
    this.#reserveData(slot, head.stat);
    this.#onData(slot, result);
  }

  /** @param names Null if the list failed. Only a read of the stat then gives the same outcome as in any other walk. */
  #onListedWithoutStat(slot: PrefetchedZnode, names: SortedChildNames | null): void {
    slot.needsStat = names === null;
    slot.headPart = names === null ? 'none' : 'have';
    if (names === null) return;
    slot.dataPart = slot.namesPart = 'have';
    if (names.count === 0 || this.#options.descends?.(slot.relative, { numChildren: names.count }) !== false)
      this.#onChildren(slot, { absent: null, names });
  }

  #onMetadata(slot: PrefetchedZnode, head: NodeMetadataResult | UnavailableNode): void {
    if (slot.dropped) return;
    if (head.absent !== null) return this.#skip(slot, head.absent, head.message);
    slot.head = head;
    slot.headPart = 'have';
    if (isEphemeralStat(head.stat) && !this.#options.ephemerals) {
      this.#skip(slot, 'ephemeral', null);
      return;
    }

    const { data, watch, descends } = this.#options;
    if (slot.silent || !(typeof data === 'boolean' ? data : data(slot.path, head))) slot.dataPart = 'have';

    const isOnResumePath = this.#after !== null && isInRelativeSubtree(this.#after, slot.relative);
    const hasWantedChildren = head.stat.numChildren > 0 && descends?.(slot.relative, head.stat) !== false;
    const needsNames = (hasWantedChildren || watch !== undefined) && (!slot.silent || isOnResumePath);
    if (needsNames || slot.namesPart !== 'none') return;
    slot.namesPart = 'have';
    slot.listed = head.stat.numChildren;
  }

  #reserveData(slot: PrefetchedZnode, stat: Stat): void {
    slot.dataPart = 'requested';
    slot.wantsData = true;
    this.#dataBytes += stat.dataLength;
  }

  #queueDataRead(slot: PrefetchedZnode, stat: Stat): void {
    this.#reserveData(slot, stat);
    this.#batch.add({ slot, path: slot.path, part: 'data', stat });
  }

  #sendBatch(pending: readonly PendingRead[]): void {
    this.#track(this.#reader.readMany(pending), (results) => {
      pending.forEach(({ slot, part, known }, i) => {
        if (known !== undefined) this.#onKnownData(slot, known, results[i] as ZnodeDataReadResult | UnavailableNode);
        else if (part === 'data') this.#onData(slot, results[i] as ZnodeDataReadResult | UnavailableNode);
        else this.#onChildren(slot, results[i] as ChildNamesResult | UnavailableNode);
      });
    });
  }

  #onData(slot: PrefetchedZnode, result: ZnodeDataReadResult | UnavailableNode): void {
    if (slot.dropped || slot.left !== null) return;
    if (result.absent !== null) return this.#skip(slot, result.absent, result.message);

    const head = slot.head as NodeMetadataResult;
    const { czxid, mzxid, aversion } = head.stat;
    const same = result.stat.czxid === czxid && result.stat.aversion === aversion;
    if (!same || result.stat.mzxid !== mzxid) slot.changed = true;

    this.#dataBytes += result.stat.dataLength - head.stat.dataLength;
    slot.head = { ...head, stat: result.stat };
    slot.data = result.data;
    slot.dataPart = 'have';

    // The znode was recreated or its ACL changed between the two replies. Read it again, so that data and ACL are
    // consistent.
    if (!same && slot.retries < MAX_RETRIES) this.#reread(slot);
  }

  #reread(slot: PrefetchedZnode): void {
    slot.retries++;
    this.#dataBytes -= slot.dataBytes;
    slot.dataPart = 'none';
    slot.wantsData = false;
    slot.data = null;
    slot.head = null;
    this.#requestMetadata(slot);
  }

  #requestChildren(slot: PrefetchedZnode, stat: Stat): void {
    slot.namesPart = 'requested';
    const { watch, candidates } = this.#options;
    const surveyed = this.#lister?.survey.claimList(slot.relative);
    if (surveyed !== undefined) this.#track(surveyed, (names) => this.#onChildren(slot, names));
    else if (candidates !== undefined && isWideParent(stat.numChildren))
      this.#onChildren(slot, { absent: null, names: sortChildNames(candidates(slot.relative)) });
    else if (watch === undefined) this.#batch.add({ slot, path: slot.path, part: 'names', stat });
    else this.#track(this.#reader.readChildren(slot.path, stat, watch), (names) => this.#onChildren(slot, names));
  }

  #onChildren(slot: PrefetchedZnode, result: ChildNamesResult | UnavailableNode): void {
    this.#lister?.survey.recordNames(slot.relative, result);
    if (slot.dropped || slot.left !== null) return;
    if (result.absent !== null) return this.#skip(slot, result.absent, result.message);
    slot.namesPart = 'have';
    const { names } = result;
    slot.listed = names.count;
    if (names.count === 0) return;
    slot.cursor = new ChildListCursor(slot, names, findResumeChildIndex(this.#after, slot, names));
    this.#list.insertAfter(slot.cursor, slot);
  }

  /**
   * If too much was read ahead, as after entering a subtree, drops the znodes needed last. They are read again later.
   */
  #evict(maxNodes: number): void {
    const list = this.#list;
    while (
      list.count > maxNodes * EVICTION_FACTOR ||
      (this.#dataBytes > READ_AHEAD_DATA_BYTES * EVICTION_FACTOR && list.count > 1)
    ) {
      const last = list.evictLast();
      if (last === null) return;
      if (last.isSlot) this.#dataBytes -= last.dataBytes;
    }
  }
}
