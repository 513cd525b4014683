/**
 * Lets an undo recreate the children of a znode whose ACL forbids that. As in an import, the znode gets a temporary
 * entry for the session, and its own ACL last.
 */

import type { SessionIdentities } from '#core/model/acl-rights.ts';
import type { Acl } from '#core/model/acl.ts';
import { ZooError } from '#core/model/errors.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { chooseInitialAcl, getSessionPermissions, matchesWrittenAcl } from '#core/transfer/write/acl-rules.ts';
import { replaceTemporaryAcl } from '#core/transfer/write/temporary-acls.ts';
import type { JournalEntry } from './journal-entry.ts';
import { findUndoObstacle } from './read-before-image.ts';
import type { UndoPlan } from './undo-plan.ts';

const MAX_ATTEMPTS = 8;

interface TemporaryAcl {
  readonly written: readonly Acl[];
  readonly final: readonly Acl[];
}

export class TemporaryUndoAcls {
  readonly #parents: UndoPlan['restrictedParents'];
  readonly #session: SessionIdentities;
  readonly #pending = new Map<string, TemporaryAcl>();

  private constructor(parents: UndoPlan['restrictedParents'], session: SessionIdentities) {
    this.#parents = parents;
    this.#session = session;
  }

  /** @param readIdentities It is called only if the plan has a parent that may need a temporary entry. */
  static async prepare(
    { restrictedParents }: UndoPlan,
    readIdentities: () => Promise<SessionIdentities>,
  ): Promise<TemporaryUndoAcls> {
    const session = restrictedParents.size > 0 ? await readIdentities() : { own: [], reported: null };
    return new TemporaryUndoAcls(restrictedParents, session);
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
    if (written !== null) this.#pending.set(entry.path, { written, final });
    return written ?? final;
  }

  /** Returns a current znode as it will be after `finish`. */
  predictFinal(entry: JournalEntry, current: ZnodeBeforeImage): ZnodeBeforeImage {
    const written = this.find(entry);
    const isTemporary = written !== null && current.acl !== null && matchesWrittenAcl(current, written);
    return isTemporary ? { ...current, acl: entry.acl } : current;
  }

  /** Sets the final ACLs, also after a cancellation. Returns the paths that may still have their temporary entry. */
  async finish(endpoint: TransferEnsembleConnection): Promise<string[]> {
    for (let attempt = 1; this.#pending.size > 0; attempt++) {
      await endpoint.scheduler.map([...this.#pending], undefined, async ([path, { written, final }]) => {
        const pending = { written, final: { value: final, aversion: 0 } };
        if (await replaceTemporaryAcl(endpoint, path, pending)) this.#pending.delete(path);
      });
      if (this.#pending.size > 0 && (attempt === MAX_ATTEMPTS || !(await waitForSession(endpoint)))) break;
    }
    return [...this.#pending.keys()];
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
