/**
 * Builds an access report from the znodes of a subtree, in one pass. A finding needs certainty: whatever is unknown
 * makes the report incomplete instead. As in PrepRequestProcessor, a delete needs DELETE on the parent and a znode
 * without children, and the znode's own ACL does not matter.
 */

import { Perms, type Acl } from '#core/model/acl.ts';
import { reportDenied, type IncompleteReasons, type MissingPart } from '#core/model/completeness.ts';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import { getPublicPerms } from '#core/model/public-access.ts';
import { getParentPath, prependChroot } from '#core/model/znode-path.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '#core/transfer/source.ts';
import { isSecretValue, ORDINARY_SIBLINGS } from '#core/values/znode-secrets.ts';
import type { AccessGroup, AccessReport } from '../contract/access-report.ts';
import type { PathSample } from '../contract/acl-editor.ts';
import { AccessGroups } from './access-groups.ts';

export const MAX_PATHS_PER_FINDING = 1_000;

const READ_AND_WRITE = Perms.READ | Perms.WRITE;
const USE_PERMS = Perms.ALL & ~Perms.ADMIN;

/** What everyone is known to be granted and denied on a znode. A permission in neither mask is unknown. */
interface PublicAccess {
  readonly granted: number;
  readonly denied: number;
}

const UNKNOWN_ACCESS: PublicAccess = { granted: 0, denied: 0 };
/** If everyone had READ or ADMIN, the session could have read the ACL. */
const UNREADABLE_ACCESS: PublicAccess = { granted: 0, denied: Perms.READ | Perms.ADMIN };

/** A znode whose descendants are still being visited. */
interface OpenZnode {
  readonly path: string;
  readonly access: PublicAccess;
  readonly group: AccessGroup | undefined;
  /** The number of children according to the stat, or null if the source has no stat. */
  readonly childCount: number | null;
  visitedChildren: number;
  /** Whether anyone can delete all descendants that were visited so far. */
  canBeEmptied: boolean;
}

export interface AccessReportScope {
  readonly path: string;
  /** The parent of `path`. It is `outside` above a chroot or an export's root, and null for the ensemble's root. */
  readonly parent: ZnodeRecordOrSkippedEntry | 'outside' | null;
  /** Whether the source is a file that omits some znodes. */
  readonly isPartial: boolean;
  /** Whether the subtree belongs to the server, which has its own rules for it. It then has no findings. */
  readonly isSystem: boolean;
  /** The chroot or the export's root, whose name may suggest a secret. */
  readonly chroot?: string;
  /** Recognises the znodes that a custom lens marks as secrets. */
  readonly isSecretZnode?: ((path: string) => boolean) | undefined;
}

const createSample = (): PathSample => ({ count: 0, paths: [] });

function addPath(sample: PathSample, path: string): void {
  if (sample.count++ < MAX_PATHS_PER_FINDING) sample.paths.push(path);
}

const findAcl = (entry: ZnodeRecordOrSkippedEntry): readonly Acl[] | null =>
  (isSkippedEntry(entry) ? entry.head?.acl : entry.acl) ?? null;

function getPublicAccess(entry: ZnodeRecordOrSkippedEntry): PublicAccess {
  const acl = findAcl(entry);
  if (acl === null) return isSkippedEntry(entry) && entry.left === 'unreadable' ? UNREADABLE_ACCESS : UNKNOWN_ACCESS;
  const granted = getPublicPerms(acl);
  return { granted, denied: Perms.ALL & ~granted };
}

export class AccessReportBuilder {
  readonly #scope: AccessReportScope;
  readonly #rootParent: PublicAccess;
  readonly #groups = new AccessGroups();
  readonly #findings = { exposed: createSample(), deletable: createSample() };
  readonly #notes = { readableSecrets: createSample(), withoutAdmin: createSample() };
  readonly #unreadable = createSample();
  readonly #missing = new Set<MissingPart>();
  /** The last znode that was added, and its ancestors. */
  readonly #open: OpenZnode[] = [];
  #scanned = 0;

  constructor(scope: AccessReportScope) {
    const { parent } = scope;
    this.#scope = scope;
    this.#rootParent = parent === null || parent === 'outside' ? UNKNOWN_ACCESS : getPublicAccess(parent);
  }

  /** Adds the next znode in traversal order. A skipped entry stands for an unreadable znode. */
  add(path: string, entry: ZnodeRecordOrSkippedEntry): void {
    this.#closeUntil(getParentPath(path));
    const parent = this.#open.at(-1);
    const acl = findAcl(entry);
    const isUnreadable = isSkippedEntry(entry);
    const znode: OpenZnode = {
      path,
      access: getPublicAccess(entry),
      group: acl === null ? undefined : this.#groups.add(path, acl, parent?.group),
      childCount: (isUnreadable ? entry.head : entry)?.stat?.numChildren ?? null,
      visitedChildren: 0,
      canBeEmptied: !isUnreadable,
    };

    this.#scanned++;
    if (isUnreadable) addPath(this.#unreadable, path);
    else if (acl === null) this.#missing.add('acls');

    this.#checkExposure(znode, parent);
    this.#addNotes(znode, entry);
    this.#open.push(znode);
  }

  addMissing(part: MissingPart): void {
    this.#missing.add(part);
  }

  finish(): AccessReport {
    this.#closeUntil(null);
    for (const { paths } of [...Object.values(this.#findings), ...Object.values(this.#notes)])
      paths.sort(comparePathsNaturally);

    const incomplete: IncompleteReasons = [
      ...reportDenied(this.#unreadable.paths, this.#unreadable.count),
      ...[...this.#missing].map((part) => ({ kind: 'missing' as const, part })),
      ...this.#groups.incomplete,
    ];
    return {
      path: this.#scope.path,
      scanned: this.#scanned,
      groups: this.#groups.groups,
      findings: this.#findings,
      notes: this.#notes,
      unreadable: this.#unreadable,
      incomplete,
    };
  }

  #checkExposure({ path, access }: OpenZnode, parent: OpenZnode | undefined): void {
    if (this.#scope.isSystem) return;
    const perms = access.granted & USE_PERMS;
    if ((perms & (parent?.access ?? this.#rootParent).denied) !== 0) addPath(this.#findings.exposed, path);
    else if (parent === undefined) this.#requireRootParent(perms);
  }

  #addNotes({ path, access }: OpenZnode, entry: ZnodeRecordOrSkippedEntry): void {
    const hasData = !isSkippedEntry(entry) && (entry.stat?.dataLength ?? entry.data?.length ?? 0) > 0;
    if (hasData && (access.granted & Perms.READ) !== 0 && this.#suggestsSecret(path))
      addPath(this.#notes.readableSecrets, path);

    const acl = findAcl(entry) ?? [];
    if (acl.length > 0 && acl.every(({ perms }) => (perms & Perms.ADMIN) === 0))
      addPath(this.#notes.withoutAdmin, path);
  }

  /** The report reads no data, so it knows neither a value nor a sibling's name. */
  #suggestsSecret(path: string): boolean {
    const { chroot = '', isSecretZnode } = this.#scope;
    const serverPath = prependChroot(chroot, path);
    return isSecretValue(serverPath, undefined, ORDINARY_SIBLINGS) || isSecretZnode?.(serverPath) === true;
  }

  /** Makes the report incomplete if a finding about its root depends on permissions of the parent that are unknown. */
  #requireRootParent(perms: number): void {
    const { granted, denied } = this.#rootParent;
    if (this.#scope.parent !== null && (perms & ~(granted | denied)) !== 0) this.#missing.add('parent');
  }

  /** Decides about the znodes whose subtrees have ended. */
  #closeUntil(parentPath: string | null): void {
    while (this.#open.length > 0 && this.#open.at(-1)?.path !== parentPath) {
      const znode = this.#open.pop() as OpenZnode;
      const parent = this.#open.at(-1);
      const canBeEmptied = this.#canBeEmptied(znode);
      if (canBeEmptied) this.#checkDeletion(znode, parent);
      if (parent === undefined) return;
      parent.visitedChildren++;
      parent.canBeEmptied &&= canBeEmptied;
    }
  }

  #canBeEmptied({ access, childCount, visitedChildren, canBeEmptied }: OpenZnode): boolean {
    if (this.#scope.isPartial && visitedChildren < (childCount ?? Infinity)) {
      this.#missing.add('znodes');
      return false;
    }
    // The stat also counts the children that were removed from an edited export.
    const hasChildren = visitedChildren > 0 || (childCount ?? 0) > 0;
    return canBeEmptied && (!hasChildren || (access.granted & Perms.DELETE) !== 0);
  }

  #checkDeletion({ path, access }: OpenZnode, parent: OpenZnode | undefined): void {
    if (this.#scope.isSystem || (access.denied & READ_AND_WRITE) === 0) return;
    if (((parent?.access ?? this.#rootParent).granted & Perms.DELETE) !== 0) addPath(this.#findings.deletable, path);
    else if (parent === undefined) this.#requireRootParent(Perms.DELETE);
  }
}
