/**
 * Finds the parents that an undo must create before it can restore a deleted znode. The server deletes a container or
 * a TTL znode some time after its last child, and never says that a znode is one.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { widensAccess } from '#core/model/acl-comparison.ts';
import type { Acl, Id } from '#core/model/acl.ts';
import { ZooError } from '#core/model/errors.ts';
import { inheritAcl, type ParentAcl } from '#core/model/inherited-acl.ts';
import { getParentPath, listPathsFromRoot } from '#core/model/znode-path.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { operationAffectsPath, type HistoryOperation } from '../contract/history.ts';
import type { JournalEntry } from './journal-entry.ts';
import { isOnConnection } from '../core/changes.ts';
import type { UndoJournal } from './journal.ts';
import { readAclBeforeImage } from './read-before-image.ts';
import { wouldAclBlockRestore } from './undo-rules.ts';

export class MissingParentFinder {
  readonly #journal: UndoJournal;
  readonly #operationId: string;
  readonly #identities: readonly Id[];
  #operations: Promise<readonly HistoryOperation[]> | undefined;
  /** The existing ancestors that `find` has read, so that a preview need not read them again. */
  readonly ancestors = new Map<string, ZnodeBeforeImage>();
  /** The paths that each operation has deleted, by its ID, except those that an undo has already restored once. */
  readonly #deletions = new Map<string, Promise<Set<string>>>();

  constructor(journal: UndoJournal, operationId: string, identities: readonly Id[]) {
    this.#journal = journal;
    this.#operationId = operationId;
    this.#identities = identities;
  }

  /**
   * Returns the parents to create, topmost first.
   *
   * @returns Null if they must not be created: the journal has the original of one, or no suitable ACL is known.
   */
  async find(client: ZooKeeper, child: JournalEntry, signal: CancelSignal): Promise<ParentAcl[] | null> {
    const missing: string[] = [];
    for (let path = getParentPath(child.path); path !== null; path = getParentPath(path)) {
      const ancestor = await readAclBeforeImage(client, path, signal);
      if (ancestor !== null) {
        this.ancestors.set(path, ancestor);
        if (missing.length === 0) return [];
        const acl = chooseParentAcl(ancestor.acl, child.acl, this.#identities);
        return acl && missing.map((each) => ({ path: each, acl }));
      }
      if (await this.#hasOriginal(path)) return null;
      missing.unshift(path);
    }
    return null;
  }

  /** Whether the undo of this operation or a later one recreates the znode. An empty substitute would obstruct it. */
  async #hasOriginal(path: string): Promise<boolean> {
    const undone = (await this.#journal.get(this.#operationId)).operation;
    for (const operation of await (this.#operations ??= this.#journal.listAll())) {
      const { operationId, state, kind } = operation;
      const isRelevant = isOnConnection(operation, undone) && state !== 'undone' && kind !== 'undo';
      if (operationId === undone.operationId) break;
      if (
        isRelevant &&
        operationAffectsPath(operation, path, false) &&
        (await this.#listDeletions(operationId)).has(path)
      )
        return true;
    }
    const own = await this.#listDeletions(this.#operationId);
    // A partial archive may lack a parent in the middle of its subtree, which nothing else would recreate.
    return undone.archive?.isPartial === true ? own.has(path) : listPathsFromRoot(path).some((each) => own.has(each));
  }

  #listDeletions(operationId: string): Promise<Set<string>> {
    const read = async (): Promise<Set<string>> => {
      const paths = new Set<string>();
      try {
        const { undone } = await this.#journal.get(operationId);
        for await (const { index, action, path, isAncestor } of this.#journal.entries(operationId))
          if (action === 'delete' && !isAncestor && !undone.has(index)) paths.add(path);
      } catch (error) {
        // A later change whose record is damaged cannot bring a parent back.
        if (!(error instanceof ZooError) || operationId === this.#operationId) throw error;
      }
      return paths;
    };
    const deletions = this.#deletions.get(operationId) ?? read();
    this.#deletions.set(operationId, deletions);
    return deletions;
  }
}

/** An application usually gives a parent the ACL of its child, so that one is used unless the ancestor's is stricter. */
function chooseParentAcl(
  ancestor: readonly Acl[] | null,
  child: readonly Acl[] | null,
  identities: readonly Id[],
): readonly Acl[] | null {
  const inherited = inheritAcl(ancestor, identities);
  const usable = child === null || wouldAclBlockRestore(child, identities) ? null : child;
  if (inherited.kind !== 'known') return usable;
  return usable === null || widensAccess(inherited.acl, usable) ? inherited.acl : usable;
}
