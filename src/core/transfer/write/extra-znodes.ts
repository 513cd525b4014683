/**
 * Holds back the deletion of extra znodes until all other writes have succeeded. A renamed znode is one create and one
 * deletion, so its value would otherwise be lost if the create fails.
 */

import type { SessionIdentities } from '../../model/acl-rights.ts';
import type { Acl } from '../../model/acl.ts';
import { isInRelativeSubtree, splitRelativePath } from '../../model/relative-path.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { isEphemeralKind } from '../record.ts';
import { asNodeRecord, isSkippedEntry } from '../source.ts';
import { getZnodeEntryDataSize, type ZnodeEntryPair, type ZnodePairStream } from '../walk/pairs.ts';
import { getSessionPermissions, getStatedAcl } from './acl-rules.ts';
import { skipZnode, type WriteRule } from './step.ts';

/** Beyond this size, the job reads both sides again instead of keeping the extra znodes in memory. */
export const MAX_HELD_BYTES = 32 * 1024 * 1024;
const PAIR_OVERHEAD_BYTES = 1024;

export class ExtraZnodeQueue {
  readonly #session: SessionIdentities;
  readonly #copiesAcls: boolean;
  /** Null if it would be incomplete. */
  #held: ZnodeEntryPair[][] | null;
  #bytes = 0;

  constructor(session: SessionIdentities, copiesAcls: boolean, isResumed: boolean) {
    this.#session = session;
    this.#copiesAcls = copiesAcls;
    this.#held = isResumed ? null : [];
  }

  get isEmpty(): boolean {
    return this.#held?.length === 0;
  }

  /** Yields the pairs that need not wait. */
  async *holdBack(pairs: ZnodePairStream): ZnodePairStream {
    const mustWait = this.#createMatcher(null);
    for await (const batch of pairs) {
      const held: ZnodeEntryPair[] = [];
      const rest = batch.flatMap((pair): ZnodeEntryPair[] => {
        if (!mustWait(pair)) return [pair];
        held.push(pair);
        this.#bytes += PAIR_OVERHEAD_BYTES + getZnodeEntryDataSize(pair.a) + getZnodeEntryDataSize(pair.b);
        const plannedAcl = getStatedAcl(pair.a);
        return plannedAcl === null ? [] : [{ path: pair.path, a: null, b: null, plannedAcl }];
      });
      if (this.#bytes > MAX_HELD_BYTES) this.#held = null;
      if (held.length > 0) this.#held?.push(held);
      yield rest;
    }
  }

  /** Yields the pairs that have waited. `readAgain` must start after the checkpoint. */
  async *release(readAgain: () => ZnodePairStream, from: JobCheckpoint | null): ZnodePairStream {
    if (this.#held !== null) return yield* this.#held;
    const depth = from?.postponed.find(({ act }) => act === 'remove')?.depth;
    const names = splitRelativePath(from?.at ?? '');
    const mustWait = this.#createMatcher(depth === undefined ? null : names.slice(0, depth).join('/'));
    for await (const batch of readAgain()) yield batch.filter(mustWait);
  }

  /** @param extraRoot The extra subtree in which the stream starts. */
  #createMatcher(extraRoot: string | null): (pair: ZnodeEntryPair) => boolean {
    let subtree = extraRoot === null ? null : { root: extraRoot, waits: true };
    return ({ path, a, b }) => {
      if (subtree !== null && isInRelativeSubtree(path, subtree.root)) return subtree.waits;
      const current = asNodeRecord(b);
      // The source says nothing about the descendants of a skipped znode, so they are not extra.
      if (a !== null && (isSkippedEntry(a) || isEphemeralKind(a))) subtree = { root: path, waits: false };
      else if (a === null || a.write?.action === 'create') subtree = { root: path, waits: current !== null };
      else return (current?.stat?.numChildren ?? 0) > 0 && this.#blocksDeletions(current?.acl ?? null, getStatedAcl(a));
      return subtree.waits;
    };
  }

  /** An ACL that would stop the session from finding or deleting extra children has to wait too. */
  #blocksDeletions(current: readonly Acl[] | null, wanted: readonly Acl[] | null): boolean {
    if (!this.#copiesAcls || current === null || wanted === null) return false;
    const before = getSessionPermissions(current, this.#session);
    if (before.admin !== true || before.delete !== true) return false;
    const after = getSessionPermissions(wanted, this.#session);
    return (after.delete !== true || after.read !== true) && (before.create === true || after.create !== true);
  }
}

export const KEPT_EXTRA_ZNODE = {
  reason: 'writesFailed',
  message: 'extra znodes are deleted only after all other writes have succeeded',
} as const;

/** Reports the extra znodes instead of deleting them. */
export const keepExtraZnodes: WriteRule = (step) =>
  step.action === 'remove' ? skipZnode(step, KEPT_EXTRA_ZNODE.reason, KEPT_EXTRA_ZNODE.message, true) : step;
