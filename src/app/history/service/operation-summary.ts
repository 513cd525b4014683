/** Collects what an undo must know about a whole operation before it starts. Only parents cost memory. */

import { getGrantedPerms } from '#core/model/acl-comparison.ts';
import { Perms, WORLD_ANYONE_ID } from '#core/model/acl.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import { findTableMetadataPath, ListedVersionFinder } from '#core/transfer/counters/application-numbers.ts';
import { extendRoot } from '../core/changes.ts';
import type { JournalEntry } from './journal-entry.ts';
import { HiddenAcls, needsSubstituteAcl } from './substitute-acls.ts';

export class OperationSummary {
  /** The number of znodes that the operation created, and their common ancestor. */
  readonly created = { count: 0, root: '' };
  /** Whether the operation has set the ACL of a znode without reading its value. */
  hasUnreadValues = false;
  readonly hiddenAcls = new HiddenAcls();
  /** The indexes of the saved values that may be a ClickHouse table's `metadata` or a replica's `metadata_version`. */
  readonly tableEntries = new Set<number>();
  /** The number of children to recreate, by the path of their parent. */
  readonly #children = new Map<string | null, number>();
  readonly #counters = new Map<string, number>();
  readonly #restricted = new Map<string, number>();
  #versions = 0;

  /** Entries may be added in any order. */
  add(index: number, entry: JournalEntry, isSelected: boolean): void {
    const { action, path, data, stat } = entry;
    if (action === 'setAcl' && data === null && stat.dataLength > 0) this.hasUnreadValues = true;
    if (action === 'create') this.#addCreated(path);
    if ((action === 'setData' || action === 'delete') && mayHoldTableVersion(path)) this.tableEntries.add(index);
    if (action !== 'delete') return;

    const mayBeParent = stat.cversion !== 0 || stat.numChildren > 0 || this.#children.has(path);
    if (mayBeParent && isRestricted(entry)) this.#restricted.set(path, index);
    if (!isSelected) return;

    if (needsSubstituteAcl(entry)) this.hiddenAcls.add(entry);
    this.#addRecreated(entry);
  }

  get recreatesZnodes(): boolean {
    return this.#children.size > 0;
  }

  /** Whether the undo recreates a child of this znode. */
  isParent(path: string): boolean {
    return this.#children.has(path);
  }

  /** Returns the indexes of the deleted parents in which not everyone may create the children, by path. */
  listRestrictedParents(): Map<string, number> {
    return new Map([...this.#restricted].filter(([path]) => this.isParent(path)));
  }

  /** The steps that all counters and listed versions would need, whether or not an application depends on them. */
  get maxCounterSteps(): number {
    let steps = this.#versions;
    for (const [path, counter] of this.#counters) steps += Math.max(0, counter - (this.#children.get(path) ?? 0));
    return steps;
  }

  #addCreated(path: string): void {
    const { created } = this;
    created.root = extendRoot(created.count++ === 0 ? undefined : created.root, path);
  }

  #addRecreated({ path, kind, stat, isAncestor }: JournalEntry): void {
    const parent = getParentPath(path);
    if (kind !== 'ephemeral') this.#children.set(parent, (this.#children.get(parent) ?? 0) + 1);
    if (isAncestor) return;

    const counter = getSequenceCounter(stat);
    if (counter > 0) this.#counters.set(path, counter);
    if (ListedVersionFinder.mayNeed(path)) this.#versions += Math.max(0, stat.version);
  }
}

const mayHoldTableVersion = (path: string): boolean =>
  path.endsWith('/metadata') || findTableMetadataPath(path) !== null;

const isRestricted = ({ acl }: JournalEntry): boolean =>
  acl !== null && (getGrantedPerms(acl, WORLD_ANYONE_ID) & Perms.CREATE) === 0;
