/**
 * Lets an undo recreate the children of a znode whose ACL forbids that. As in an import, the znode gets a temporary
 * entry for the session, and its own ACL last. A killed undo leaves such entries, which any later one removes.
 */

import type { SessionIdentities } from '#core/model/acl-rights.ts';
import type { Acl } from '#core/model/acl.ts';
import { maskDigestHashes } from '#core/model/acl-comparison.ts';
import { KeeperError, ZooError } from '#core/model/errors.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { isRetryableError, type TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import {
  chooseInitialAcl,
  getSessionPermissions,
  listTemporaryEntries,
  matchesWrittenAcl,
} from '#core/transfer/write/acl-rules.ts';
import { replaceTemporaryAcl } from '#core/transfer/write/temporary-acls.ts';
import type { JournalEntry } from './journal-entry.ts';
import { findUndoObstacle } from './read-before-image.ts';
import type { UndoPlan } from './undo-plan.ts';
import type { UndoOutcome } from './undo-rules.ts';

const MAX_ATTEMPTS = 8;

interface TemporaryAcl {
  readonly written: readonly Acl[];
  readonly final: readonly Acl[];
  readonly aversion: number;
  /** Set if another session has written it, so that this one may lack the permission to replace it. */
  readonly isForeign?: true;
}

/** They are called only if the plan has a parent that may need a temporary entry. */
interface TemporaryAclDeps {
  readIdentities(): Promise<SessionIdentities>;
  hasEarlierUndo(): Promise<boolean>;
}

export class TemporaryUndoAcls {
  readonly #parents: UndoPlan['restrictedParents'];
  readonly #session: SessionIdentities;
  readonly #hasEarlierUndo: boolean;
  readonly #pending = new Map<string, TemporaryAcl>();
  /** The znodes that already had a temporary ACL when they were read. */
  readonly #leftovers = new Set<string>();

  private constructor(parents: UndoPlan['restrictedParents'], session: SessionIdentities, hasEarlierUndo: boolean) {
    this.#hasEarlierUndo = hasEarlierUndo;
    this.#parents = parents;
    this.#session = session;
  }

  static async prepare({ restrictedParents }: UndoPlan, deps: TemporaryAclDeps): Promise<TemporaryUndoAcls> {
    if (restrictedParents.size === 0)
      return new TemporaryUndoAcls(restrictedParents, { own: [], reported: null }, false);
    return new TemporaryUndoAcls(restrictedParents, await deps.readIdentities(), await deps.hasEarlierUndo());
  }

  /**
   * Returns the temporary ACL with which the entry's znode is recreated, or null if it gets its own. A session that
   * may not read the znode lacks the login that has deleted it, and gets no access to its private value.
   */
  find(entry: JournalEntry): readonly Acl[] | null {
    if (entry.action !== 'delete' || !this.#parents.has(entry.path) || findUndoObstacle(entry) !== null) return null;

    const permissions = getSessionPermissions(entry.acl ?? [], this.#session);
    if (permissions.create !== false || permissions.read === false) return null;

    const initial = chooseInitialAcl(entry, true, this.#session, permissions.delete !== true);
    return 'reason' in initial || initial.final === null ? null : initial.acl;
  }

  /** Returns the ACL for the create request. `finish` also repairs the znode if an earlier run has created it. */
  begin(entry: JournalEntry): readonly Acl[] {
    const final = entry.acl ?? [];
    const written = this.find(entry);
    if (written !== null) this.#pending.set(entry.path, { written, final, aversion: 0 });
    return written ?? final;
  }

  /** Returns a current znode as it will be after `finish`, which also removes what an earlier undo has left. */
  predictFinal(entry: JournalEntry, current: ZnodeBeforeImage): ZnodeBeforeImage {
    const { path, acl: final } = entry;
    if (current.acl === null || final === null || entry.action !== 'delete' || !this.#parents.has(path)) return current;

    const own = this.find(entry);
    const isOwn = own !== null && matchesWrittenAcl(current, own);
    if (!isOwn && !this.#hasForeignEntry(entry, current)) return current;

    const { aversion } = current.stat;
    if (aversion === 0) {
      this.#leftovers.add(path);
      this.#pending.set(path, { written: current.acl, final, aversion, ...(!isOwn && { isForeign: true }) });
    }
    return { ...current, acl: final };
  }

  #hasForeignEntry(entry: JournalEntry, current: ZnodeBeforeImage): boolean {
    if (!this.#hasEarlierUndo || entry.acl === null || current.stat.czxid === entry.stat.czxid) return false;
    return listTemporaryEntries(current, current.aclMasked ? maskDigestHashes(entry.acl) : entry.acl).length > 0;
  }

  /** A znode that is back already still changes if it has a temporary ACL. */
  noteRepair({ path }: JournalEntry, outcome: UndoOutcome): UndoOutcome {
    if (outcome.action !== 'same' || !this.#leftovers.has(path)) return outcome;
    return { ...outcome, action: 'change', differences: ['acl'] };
  }

  /** Exchanges another session's temporary entry for this one's, if the remaining children need that. */
  async takeOver(endpoint: TransferEnsembleConnection, entry: JournalEntry): Promise<void> {
    const left = this.#pending.get(entry.path);
    const own = left?.isForeign === true ? this.find(entry) : null;
    if (left === undefined || own === null || getSessionPermissions(left.written, this.#session).create !== false)
      return;

    try {
      await endpoint.sendOnce((client) => client.setACL(entry.path, own, left.aversion));
      this.#pending.set(entry.path, { written: own, final: left.final, aversion: left.aversion + 1 });
    } catch (error) {
      // The children then fail, and `finish` reports this znode.
      if (!(error instanceof KeeperError) || isRetryableError(error)) throw error;
    }
  }

  /** Sets the final ACLs, also after a cancellation. Returns the paths that may still have their temporary entry. */
  async finish(endpoint: TransferEnsembleConnection): Promise<string[]> {
    const denied: string[] = [];
    for (let attempt = 1; this.#pending.size > 0; attempt++) {
      await endpoint.scheduler.map([...this.#pending], undefined, async ([path, acl]) => {
        const result = await setFinalAcl(endpoint, path, acl);
        if (result !== 'unknown') this.#pending.delete(path);
        if (result === 'denied') denied.push(path);
      });
      if (this.#pending.size > 0 && (attempt === MAX_ATTEMPTS || !(await waitForSession(endpoint)))) break;
    }
    return [...denied, ...this.#pending.keys()];
  }
}

async function setFinalAcl(
  endpoint: TransferEnsembleConnection,
  path: string,
  { written, final, aversion, isForeign }: TemporaryAcl,
): Promise<'replaced' | 'denied' | 'unknown'> {
  if (!isForeign)
    return (await replaceTemporaryAcl(endpoint, path, { written, final: { value: final, aversion } }))
      ? 'replaced'
      : 'unknown';

  try {
    await endpoint.sendImmediately((client) => client.setACL(path, final, aversion));
    return 'replaced';
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    if (error.code === 'NoAuth') return 'denied';
    return error.code === 'NoNode' || error.code === 'BadVersion' ? 'replaced' : 'unknown';
  }
}

async function waitForSession(endpoint: TransferEnsembleConnection): Promise<boolean> {
  try {
    await endpoint.getSyncedZxid('/');
    return true;
  } catch (error) {
    if (error instanceof ZooError) return false;
    throw error;
  }
}
