/**
 * Finds the state of a subtree at one zxid, with only client access. A recursive watch reports the znodes that change
 * during a walk, and they are read again in rounds.
 *
 * The reply to a multiRead fixes the zxid of a round. A session receives the event of each earlier transaction before
 * that reply, and of each later one after it (CommitProcessor never runs a read during a write). The round succeeds if
 * it reads every outdated znode before that znode's next event. A znode that changes too often for this is read by the
 * next multiRead itself. Writes to other znodes do not disturb a round, so the subtree never has to be idle.
 *
 * To keep that order, callbacks are attached directly to the client's promises, which the client must not wrap.
 */

import type { MultiReadOp, MultiResult, WatchedEvent, ZooKeeper } from '../../client/api.ts';
import { ErrorCode } from '../../model/error-code.ts';
import { KeeperError } from '../../model/errors.ts';
import type { InconsistencyReason } from '../../model/export-consistency.ts';
import { isEphemeralStat, type Stat } from '../../model/stat.ts';
import { AddWatchMode, EventType, WatcherType } from '../../model/watch.ts';
import { getZnodeName } from '../../model/znode-path.ts';
import { parseRecipeNodeName } from '../../recipes/recipe-node-names.ts';
import type { LiveSubtreeRef } from '../api.ts';
import { isRetryableError, type TransferEnsembleConnection } from '../endpoint.ts';
import { isSystemPath } from '../path-guards.ts';
import { toAbsolutePath, toRelativePath } from '../../model/relative-path.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import {
  NodeReader,
  type AclReadMode,
  type NodeMetadataResult,
  type ZnodeDataReadResult,
} from '../walk/node-reader.ts';
import { resolveNodeKind } from '../walk/slot-record.ts';
import { ChangeTracker, type ZnodePatch } from './change-tracker.ts';
import { WalkChanges } from './walk-changes.ts';

/** The rounds may take as long as the walk did, and at least this long. */
export const MIN_SETTLE_MS = 10_000;
const MAX_ROUNDS = 1_000;
/** The number of attempts to find every new znode still there, so that its kind can be read. */
const MAX_CLASSIFY_ROUNDS = 20;
const MAX_TRACKED_BYTES = 96 * 1024 * 1024;
const GETDATA = 4;

export interface SettledSubtree {
  readonly zxid: bigint;
  readonly atMs: number;
  /** Applied to the result of the walk, these give the subtree at `zxid`. */
  readonly patches: ReadonlyMap<string, ZnodePatch>;
}

export class SubtreeWatch {
  readonly #run: TransferJobRun;
  readonly #from: LiveSubtreeRef;
  readonly #endpoint: TransferEnsembleConnection;
  readonly #client: ZooKeeper;
  readonly #reader: NodeReader;
  readonly #readsAcls: boolean;
  readonly #tracker: ChangeTracker;
  readonly #startMs: number;
  #deadlineMs = 0;
  #rootBytes: number | undefined;
  #stopWatching: (() => void) | null = null;
  /** The number of descendants that the events imply. */
  #descendants = 0;
  /** The zxid of the sync that followed the watch, or null if the watch could not be set. */
  syncedZxid: bigint | null = null;
  /** Why consistency can no longer be proved, or null while it still can. */
  problem: InconsistencyReason | null = null;
  changes = new WalkChanges();

  private constructor(
    run: TransferJobRun,
    from: LiveSubtreeRef,
    client: ZooKeeper,
    within: (path: string) => boolean,
    acl: AclReadMode,
  ) {
    this.#run = run;
    this.#from = from;
    this.#endpoint = run.endpoint(from);
    this.#client = client;
    this.#reader = new NodeReader(this.#endpoint, acl);
    this.#readsAcls = acl !== false;
    this.#tracker = new ChangeTracker(
      (path) =>
        path === '' || (within(path) && !run.exclusions.has(path) && !isSystemPath(client, this.#toAbsolute(path))),
    );
    this.#startMs = run.deps.clock.monotonicMs();
  }

  /**
   * Starts watching. Call this before the walk, and then check `problem`.
   *
   * @param within Selects the exported znodes. Null selects all.
   * @param acl How the walk reads ACLs.
   */
  static async start(
    run: TransferJobRun,
    from: LiveSubtreeRef,
    within: ((path: string) => boolean) | null,
    acl: AclReadMode = run.options.acl,
  ): Promise<SubtreeWatch> {
    const client = await run.prepare(from, 'persistentWatches');
    const watch = new SubtreeWatch(run, from, client, within ?? (() => true), acl);
    await watch
      .#register()
      .catch((error: unknown) => watch.#giveUpAfter(error, isRetryableError(error) ? 'disconnected' : 'unsupported'));
    return watch;
  }

  /** The number of znodes in the subtree, or null if it is unknown. */
  get nodesTotal(): number | null {
    return this.problem === null ? this.#descendants + 1 : null;
  }

  /** Call this for each entry of the walk. */
  observe(entry: ZnodeRecordOrSkippedEntry): void {
    if (this.problem === null || !isSkippedEntry(entry)) this.changes.observe(entry);
    if (this.problem !== null) return;
    if (entry.path === '' && !isSkippedEntry(entry)) this.#rootBytes = entry.stat?.dataLength;
    if (isSkippedEntry(entry) && entry.left === 'unreadable') this.#giveUp('unreadable');
    // Not every such znode has an event: its ACL may have changed.
    else if (isSkippedEntry(entry) ? entry.left === 'vanished' : entry.changed) this.#markChanged(entry.path);
  }

  /**
   * Reads the outdated znodes after the walk. Returns null if that fails, and `problem` then has the reason.
   *
   * @throws KeeperError NoNode if the root was deleted.
   * @throws CancelledError if the job is cancelled.
   */
  async settle(): Promise<SettledSubtree | null> {
    const nowMs = this.#run.deps.clock.monotonicMs();
    this.#deadlineMs = nowMs + Math.max(MIN_SETTLE_MS, nowMs - this.#startMs);
    const settled = await this.#runRounds().catch((error: unknown) => this.#giveUpAfter(error, 'busy'));
    if (this.problem !== null || settled === undefined) return null;
    this.stop();
    if (settled.patches.get('') === null) throw new KeeperError(ErrorCode.NoNode, this.#from.path);
    return settled;
  }

  /**
   * Tells whether the walk, without any patch, shows a state that existed. Ephemeral znodes that it leaves out do not
   * matter. The watch continues.
   */
  async judgeWalk(): Promise<'unchanged' | 'changed' | 'unknown'> {
    if (this.problem === null && this.changes.showsStart) return 'unchanged';

    const isProved = await this.#classifyNewZnodes().catch((error: unknown) => this.#giveUpAfter(error, 'busy'));
    if (this.changes.changedPath !== null) return 'changed';
    return isProved === true && this.problem === null ? 'unchanged' : 'unknown';
  }

  /** Lets `judgeWalk` ignore the earlier walks and events. Returns the zxid at which the next walk starts. */
  async restartWalk(): Promise<bigint> {
    const changes = (this.changes = new WalkChanges());
    changes.startZxid = await this.#endpoint.getSyncedZxid(this.#from.path);
    return changes.startZxid;
  }

  stop(): void {
    this.#stopWatching?.();
    this.#stopWatching = null;
  }

  async #register(): Promise<void> {
    const client = this.#client;
    const { path, source } = this.#from;
    const { features, recursiveEventsHaveExactPath } = this.#endpoint.capabilities;
    const hasWatches = features.persistentWatches === 'yes' && recursiveEventsHaveExactPath && this.#endpoint.multiRead;
    // The server updates the quota statistics in its own subtree without a transaction.
    if (
      !hasWatches ||
      client.state === 'connectedReadOnly' ||
      source.asOfMs !== undefined ||
      isSystemPath(client, path)
    )
      return this.#giveUp('unsupported');
    const watcher = (event: WatchedEvent): void => this.#onEvent(event);
    // A server does not send the events that a persistent watch missed while the session was disconnected.
    const stopListening = client.stateChanges.on(({ state }) => state !== 'connected' && this.#giveUp('disconnected'));
    this.#stopWatching = () => {
      stopListening();
      client.removeWatches(path, watcher, WatcherType.Any).catch(() => undefined);
    };
    const [, synced] = await Promise.all([
      this.#send(() => client.addWatch(path, AddWatchMode.PERSISTENT_RECURSIVE, watcher)),
      // A follower that is behind may not have the root yet. It handles the count after the sync.
      this.#send(() => client.sync(path)),
      this.#send(() => client.getAllChildrenNumber(path).then((count) => (this.#descendants = count))),
    ]);
    this.syncedZxid = this.changes.startZxid = synced.zxid;
  }

  #onEvent({ type, path }: WatchedEvent): void {
    if (this.#stopWatching === null || path === null) return;
    const relative = toRelativePath(this.#from.path, path);
    const change = type === EventType.NodeCreated ? 'created' : type === EventType.NodeDeleted ? 'deleted' : 'changed';
    if (relative !== '' && change !== 'changed') this.#descendants += change === 'created' ? 1 : -1;
    this.#tracker.recordChange(relative, change);
    if (this.#tracker.isOutdated(relative) && !this.#isSkippedContender(relative))
      this.changes.recordEvent(relative, change);
    this.#checkMemory();
  }

  /** Returns whether there was a moment at which each new znode was of a known kind. */
  async #classifyNewZnodes(): Promise<boolean> {
    const { changes } = this;
    const classify = async (path: string): Promise<boolean> => {
      const head = await this.#reader.readMetadata(this.#toAbsolute(path));
      if (head.absent === null) changes.classify(path, this.#isSkipped(head.stat));
      return head.absent === null;
    };

    for (let round = 0; round < MAX_CLASSIFY_ROUNDS && this.problem === null; round++) {
      if (changes.changedPath !== null) return false;
      const found = await this.#endpoint.scheduler.map(changes.unclassified, this.#run.control.signal, classify);
      if (!found.includes(false)) return true;
    }
    return false;
  }

  async #runRounds(): Promise<SettledSubtree | undefined> {
    for (let round = 0; round < MAX_ROUNDS && this.problem === null; round++) {
      await this.#step();
      const fixed = this.#fixZxid();
      // The first round usually succeeds, so its count is sent right behind it if there has been any transaction.
      const count = round === 0 && this.#client.lastZxid !== this.#run.zxidBefore ? this.#isCountExpected() : null;
      count?.catch(() => undefined);
      const { zxid, atMs, outdated } = await fixed;
      if (!(await this.#readAll(outdated))) continue;
      const { patches } = this.#tracker;
      const needsCount = zxid !== this.#run.zxidBefore && patches.get('') !== null;
      if (needsCount && !(await (count ?? this.#isCountExpected()))) this.#giveUp('unreadable');
      return { zxid, atMs, patches };
    }
    this.#giveUp('busy');
    return undefined;
  }

  /** Reads the contended znodes atomically. Returns the zxid of that read, and the other znodes outdated at it. */
  async #fixZxid(): Promise<{ readonly zxid: bigint; readonly atMs: number; readonly outdated: Set<string> }> {
    const contended = this.#tracker.listContended(
      this.#endpoint.juteMaxBuffer / 2,
      (path) => this.#client.chroot.length + this.#toAbsolute(path).length,
    );
    const paths = contended.length === 0 ? [''] : contended;
    const replyBytes = contended.length === 0 ? this.#rootBytes : this.#tracker.contendedBytes;
    const ops = paths.map((path): MultiReadOp => ({
      type: GETDATA,
      request: { path: this.#toAbsolute(path), watch: false },
    }));
    // The callback must be attached to the client's own promise. Only then does it run before the next event.
    const { results, reply, outdated } = await this.#send(() =>
      this.#client
        .multiRead(ops, { replyBytes })
        .then((result) => ({ ...result, outdated: this.#tracker.takeOutdated() })),
    );
    paths.forEach((path, index) => {
      if (outdated.has(path) && this.#applyAtomicRead(path, results[index])) outdated.delete(path);
    });
    return { zxid: reply.zxid, atMs: reply.atMs, outdated };
  }

  /** Returns false if the znode still needs a read, because a multiRead cannot return its ACL. */
  #applyAtomicRead(path: string, result: MultiResult | undefined): boolean {
    if (result?.type !== GETDATA) return false;
    const known = this.#tracker.patches.get(path);
    const needsAcl = this.#readsAcls && !this.#isSkipped(result.stat);
    if (needsAcl && !(known?.stat && haveSameAcl(known.stat, result.stat))) return false;
    this.#setPatch(path, result, { acl: known?.acl ?? null, masked: known?.aclMasked ?? false });
    this.#tracker.markContended(path, result.stat.dataLength);
    return true;
  }

  /** Returns whether each znode was read before it changed again. */
  async #readAll(paths: ReadonlySet<string>): Promise<boolean> {
    const queue = paths.values();
    let isCurrent = true;
    const readQueued = async (): Promise<void> => {
      for (const path of queue) {
        await this.#step();
        await this.#endpoint.scheduler.waitForRoom();
        if (this.problem !== null) return;
        if (!(await this.#read(path))) isCurrent = false;
      }
    };
    await Promise.all(Array.from({ length: Math.min(paths.size, this.#endpoint.scheduler.window) }, readQueued));
    return isCurrent && this.problem === null;
  }

  async #read(path: string): Promise<boolean> {
    const absolute = this.#toAbsolute(path);
    const head = await this.#reader.readMetadata(absolute);
    const body = head.absent === null ? await this.#reader.readData(absolute, head.stat.dataLength) : head;
    if (body.absent === 'unreadable') this.#giveUp('unreadable');
    if (this.problem !== null) return false;

    // A contender of a busy lock is often gone before it can be read, which would fail every round.
    if (this.#isSkippedContender(path) && (body.absent !== null || isEphemeralStat(body.stat))) {
      this.#tracker.setPatch(path, null);
      return true;
    }

    const hasChanged = this.#tracker.isOutdated(path);
    if (body.absent !== null) this.#tracker.setPatch(path, null);
    else if (head.absent === null && (head.acl === null || haveSameAcl(head.stat, body.stat)))
      this.#setPatch(path, body, head);
    else if (!hasChanged) this.#markChanged(path);
    if (hasChanged && body.absent === null) this.#tracker.markContended(path, body.stat.dataLength);
    return !hasChanged && !this.#tracker.isOutdated(path);
  }

  #setPatch(
    path: string,
    { data, stat }: Pick<ZnodeDataReadResult, 'data' | 'stat'>,
    { acl, masked }: Pick<NodeMetadataResult, 'acl' | 'masked'>,
  ): void {
    if (this.#isSkipped(stat) && path !== '') return this.#tracker.setPatch(path, null);
    const options = { kinds: this.#from.kinds ?? null, since: null };
    const { kind, ttlMs } = resolveNodeKind(options, this.#client.chroot, this.#toAbsolute(path), stat);
    // The data is a view of a whole network buffer, which must not stay in memory.
    const copy = data === null ? null : new Uint8Array(data);
    this.#tracker.setPatch(path, { path, kind, ttlMs, data: copy, acl, aclMasked: masked, stat, changed: false });
    this.#checkMemory();
  }

  /**
   * Newer servers send no event for a znode that the session may not read (CVE-2024-23944). If such a znode was
   * created, the server counts more znodes than the events imply.
   */
  #isCountExpected(): Promise<boolean> {
    return this.#send(() =>
      this.#client.getAllChildrenNumber(this.#from.path).then((count) => count === this.#descendants),
    );
  }

  /** Waits while the job is paused or rate-limited. A pause does not count against the deadline. */
  async #step(): Promise<void> {
    const { clock } = this.#run.deps;
    const remainingMs = this.#run.control.paused ? this.#deadlineMs - clock.monotonicMs() : null;
    await this.#run.step();
    if (remainingMs !== null) this.#deadlineMs = Math.max(this.#deadlineMs, clock.monotonicMs() + remainingMs);
    if (clock.monotonicMs() > this.#deadlineMs) this.#giveUp('busy');
  }

  #send<T>(request: () => Promise<T>): Promise<T> {
    return this.#endpoint.sendImmediately(request);
  }

  #markChanged(path: string): void {
    this.#tracker.recordChange(path, 'changed');
  }

  #checkMemory(): void {
    if (this.#tracker.estimatedBytes + this.changes.estimatedBytes > MAX_TRACKED_BYTES) this.#giveUp('busy');
  }

  /** @param otherwise The reason if the server refused a request with another error than NoAuth. */
  #giveUpAfter(error: unknown, otherwise: InconsistencyReason): undefined {
    if (error instanceof KeeperError && error.number === ErrorCode.NoNode) throw error;
    if (error instanceof KeeperError) this.#giveUp(error.number === ErrorCode.NoAuth ? 'unreadable' : otherwise);
    else if (isRetryableError(error)) this.#giveUp('disconnected');
    else throw error;
    return undefined;
  }

  #giveUp(reason: InconsistencyReason): void {
    this.problem ??= reason;
    this.#tracker.clear();
    this.changes.forgetPaths();
    this.stop();
  }

  #isSkipped(stat: Stat): boolean {
    return isEphemeralStat(stat) && !this.#run.options.ephemerals;
  }

  /** Whether the name is that of an ephemeral znode of a lock or an election, which the export leaves out. */
  #isSkippedContender(path: string): boolean {
    if (path === '' || this.#run.options.ephemerals) return false;
    const rule = parseRecipeNodeName(getZnodeName(this.#toAbsolute(path)))?.row;
    return rule != null && rule.ephemeral && rule.sequential;
  }

  #toAbsolute(path: string): string {
    return toAbsolutePath(this.#from.path, path);
  }
}

const haveSameAcl = (a: Stat, b: Stat): boolean => a.czxid === b.czxid && a.aversion === b.aversion;
