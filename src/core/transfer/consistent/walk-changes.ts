/**
 * Collects the evidence that a walk has read a state that never existed, from its entries and from the events of a
 * recursive watch. An event does not say whether its znode is ephemeral, so it counts only if the walk includes that
 * znode. All paths are relative to the walk's root.
 *
 * If no included znode has changed, the walk shows the subtree at any moment after its end at which each new znode is
 * ephemeral. A znode that was deleted before the walk reached it is absent from both.
 */

import { compareInTraversalOrder } from '../../model/relative-path.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { BusiestBranch } from './busiest-branch.ts';

export type ZnodeChange = 'created' | 'deleted' | 'changed';

/** The estimated memory of a remembered path. */
const PATH_BYTES = 200;

export class WalkChanges {
  /** The znodes that exist, but that the walk leaves out because they are ephemeral. */
  readonly #ephemerals = new Set<string>();
  /** The znodes that were created during the walk and still exist, and whose kind is unknown. */
  readonly #created = new Set<string>();
  /** The znodes that had an event before the walk reached them. The walk may have read them ahead. */
  readonly #ahead = new Set<string>();
  #position: string | null = null;
  /** The zxid before the first read, or null if it is unknown. */
  startZxid: bigint | null = null;
  /** The first included znode that is proved to have changed, or null. */
  changedPath: string | null = null;
  readonly busiestBranch = new BusiestBranch();
  /** Whether there was any other change than new values of that znode, apart from ephemeral znodes. */
  #hasOtherChange = false;
  /** Whether the walk has read a znode that was created or modified after its start. */
  #hasReadChange = false;
  /** Whether a znode of unknown kind was deleted before the walk reached it. */
  #hasUnseenDeletion = false;
  /** Whether an included znode was deleted after the first walk had read it. */
  #hasLateDeletion = false;
  #isRepeated = false;

  get estimatedBytes(): number {
    return (this.#ephemerals.size + this.#created.size + this.#ahead.size) * PATH_BYTES;
  }

  /** The new znodes that `classify` must resolve. */
  get unclassified(): string[] {
    return [...this.#created];
  }

  /** Whether the walk has read the subtree as it was at its start, provided that no event was missed. */
  get showsStart(): boolean {
    return !this.#hasReadChange && !this.#hasUnseenDeletion && !(this.#isRepeated && this.#hasLateDeletion);
  }

  /** Whether only the value of one znode has changed. The walk then shows the moment at which it read that value. */
  get hasOneChangedValue(): boolean {
    return this.changedPath !== null && !this.#hasOtherChange && !this.#hasUnseenDeletion;
  }

  /** Notes that a further walk adds to the result of the first. It would miss what was deleted in between. */
  beginAnotherWalk(): void {
    this.#isRepeated = true;
  }

  /** Call this for each entry, in traversal order. */
  observe(entry: ZnodeRecordOrSkippedEntry): void {
    const { path } = entry;
    if (!this.#hasPassed(path)) this.#position = path;
    const hadEvent = this.#ahead.delete(path);

    if (isSkippedEntry(entry)) {
      if (entry.left === 'ephemeral') this.classify(path, true);
      return;
    }

    const { stat } = entry;
    const { startZxid } = this;
    if (stat !== null && startZxid !== null && stat.mzxid > startZxid) {
      this.#hasReadChange = true;
      this.#markChanged(path, stat.czxid > startZxid ? 'created' : 'changed');
    } else if (hadEvent) this.#markChanged(path, 'changed');
  }

  recordEvent(path: string, change: ZnodeChange): void {
    if (change === 'created') return void this.#created.add(path);

    const isLeftOut = this.#created.has(path) || this.#ephemerals.has(path);
    if (change === 'deleted') for (const paths of [this.#created, this.#ephemerals]) paths.delete(path);
    if (isLeftOut) return;

    if (this.#hasPassed(path)) return this.#markChanged(path, change);
    this.#ahead.add(path);
    this.#hasUnseenDeletion ||= change === 'deleted';
  }

  /** Records whether an existing znode is one that the walk leaves out. */
  classify(path: string, isEphemeral: boolean): void {
    this.#created.delete(path);
    if (isEphemeral) this.#ephemerals.add(path);
    else this.#markChanged(path, 'created');
  }

  /** Frees the memory that only events need. */
  forgetPaths(): void {
    for (const paths of [this.#ephemerals, this.#created, this.#ahead]) paths.clear();
  }

  #hasPassed(path: string): boolean {
    return this.#position !== null && compareInTraversalOrder(path, this.#position) <= 0;
  }

  #markChanged(path: string, change: ZnodeChange): void {
    this.changedPath ??= path;
    this.busiestBranch.add(path);
    this.#hasLateDeletion ||= change === 'deleted';
    this.#hasOtherChange ||= change !== 'changed' || path !== this.changedPath;
  }
}
