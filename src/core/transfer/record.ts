/** Defines the record that represents a znode in a transfer, and functions to compare such records. */

import type { KeyedMessage } from '../base/keyed-message.ts';
import { areBytesEqual } from '../base/bytes.ts';
import { isAclHidden, matchAcls } from '../model/acl-comparison.ts';
import type { Acl } from '../model/acl.ts';
import { CreateMode } from '../model/create-mode.ts';
import type { UncomparedKind } from '../model/job-warnings.ts';
import type { Stat } from '../model/stat.ts';

export const NODE_KINDS = ['persistent', 'ephemeral', 'container', 'ttl'] as const;
export type NodeKind = (typeof NODE_KINDS)[number];

/** The kind of a znode, and its time to live if it is a TTL znode. */
export interface ZnodeKindAndTtl {
  readonly kind: NodeKind;
  readonly ttlMs: bigint | null;
}

export interface NodeRecord extends ZnodeKindAndTtl {
  /** The path relative to the root of the transfer. Empty for the root itself. */
  readonly path: string;
  /** The znode's data. Null is distinct from empty data. */
  readonly data: Uint8Array | null;
  /** The znode's ACL, or null if it is unknown. */
  readonly acl: readonly Acl[] | null;
  /**
   * Whether the server hid the password hashes in the ACL, because the session lacks ADMIN permission. Writing a masked
   * ACL back would lock the users out.
   */
  readonly aclMasked: boolean;
  /** The znode's stat, or null if the source has none, as in exports from other tools. */
  readonly stat: Stat | null;
  /** Whether the znode changed while it was being read. */
  readonly changed: boolean;
  /**
   * Set if the source does not contain this znode itself, but only its descendants. If the target lacks the znode, it
   * is created empty. If the target has it, it stays unchanged and counts as equal in a comparison.
   */
  readonly implied?: true;
  /**
   * Set if the file specifies no ACL for this znode. `acl` is then only the default of the file format, and never
   * overwrites an existing ACL.
   */
  readonly defaultAcl?: true;
  /** Set if the export may lack children of this znode, because it could not read them. */
  readonly lacksChildren?: true;
  /** Set for a folder without a data file. Its data is empty, but the folder does not say so. */
  readonly lacksData?: true;
  /** Set for a file in a folder if git ignores it, or if an editor or the system created it. */
  readonly isStray?: true;
  /** Set for a file in a folder if git gives it its line endings, whichever ones were committed. */
  readonly hasGitLineEndings?: true;
  /** Set if those are CRLF only because of this machine's settings, so that another checkout has LF. */
  readonly hasLocalCrlf?: true;
  /** Set for a key that Spring would read differently from its configuration file, such as `010` or `no`. */
  readonly isConvertedBySpring?: true;
  /** Why a key of a configuration file cannot be stored. A job must exclude it. */
  readonly keyProblem?: KeyedMessage;
  /** Set in the archive of a filtered deletion, for a znode that is there only because a descendant was deleted. */
  readonly isAncestor?: true;
  /** Set in a change archive. The rest of the record is the znode's state before this write. */
  readonly write?: ArchivedWrite;
  /** Set when a change archive is read: the older values of this znode that the job has saved too. */
  readonly superseded?: readonly NodeRecord[];
}

/** The lowest and highest czxid of the znodes that a run created, and the first ctime (0 if unknown), in decimal. */
export interface CreationRange {
  readonly firstZxid: string;
  readonly lastZxid: string;
  readonly firstTime: string;
}

/** A write that a job was about to make. The hashes are those of the new data and ACL, if the job writes them. */
export interface ArchivedWrite {
  /** A `summary` is not a write. It says what became of the writes of one run. */
  readonly action: 'create' | 'update' | 'delete' | 'summary';
  /** Identifies the run of the job. Each resume is a new run. */
  readonly run?: number | undefined;
  /** In a summary, the paths at which the run certainly did not create a znode or set data. */
  readonly unwritten?: readonly string[] | undefined;
  /** In a summary, the paths at which the run certainly did not delete the znode or set its ACL. */
  readonly unapplied?: readonly string[] | undefined;
  /** Set when the archive is read, for a deletion that its summary lists as unapplied. */
  readonly hasStayed?: true;
  /** Stored in a summary, and copied to the lines of its run when the archive is read. */
  readonly created?: CreationRange | undefined;
  /** In a summary, the decimal czxid of an ancestor of the target that the run created. */
  readonly parent?: string | undefined;
  readonly dataHash?: string | undefined;
  readonly aclHash?: string | undefined;
  /** Set if the job read the znode again because another client had changed it. */
  readonly retry?: true | undefined;
}

/**
 * Returns whether the znode is ephemeral. A Stat shows only this distinction, and not whether a znode is a container or
 * has a TTL.
 */
export function isEphemeralKind({ kind }: ZnodeKindAndTtl): boolean {
  return kind === 'ephemeral';
}

/** The aspect in which two znodes differ. `counter` is the sequence counter, which is compared only on request. */
export type NodeDifference = 'data' | 'acl' | 'kind' | 'counter';

export interface NodeComparisonRules {
  /** Whether both sides can distinguish container and TTL znodes from persistent znodes. */
  readonly kinds: boolean;
  readonly acl: boolean;
  /** Whether null data and empty data are equal on a znode that has children. */
  readonly ignoresEmptyParents?: boolean;
}

export interface NodeComparison {
  readonly differences: NodeDifference[];
  /** Whether the ACLs are compared, but one of them is masked or unreadable. */
  readonly hasHiddenAcl: boolean;
  /** Set if nothing visible differs, but the znodes are not proven identical. */
  readonly warnings?: [UncomparedKind];
}

/** Compares two znodes. Every job uses this function, so that a comparison, an import and a review agree. */
export function compareNodeRecords(a: NodeRecord, b: NodeRecord, rules: NodeComparisonRules): NodeComparison {
  const differences: NodeDifference[] = [];
  if (a.implied === true || b.implied === true) return { differences, hasHiddenAcl: false };
  if (!haveSameData(a, b) && !(rules.ignoresEmptyParents === true && areBothParentsWithoutData(a, b)))
    differences.push('data');
  const comparesAcl = rules.acl && a.defaultAcl !== true && b.defaultAcl !== true;
  if (comparesAcl && matchAcls(a.acl, b.acl) === 'different') differences.push('acl');
  if (rules.kinds ? a.kind !== b.kind || a.ttlMs !== b.ttlMs : isEphemeralKind(a) !== isEphemeralKind(b))
    differences.push('kind');
  const hasHiddenAcl = comparesAcl && (isAclHidden(a.acl) || isAclHidden(b.acl));
  if (differences.length > 0 || !(hasHiddenAcl || a.lacksChildren || b.lacksChildren))
    return { differences, hasHiddenAcl };
  return { differences, hasHiddenAcl, warnings: [hasHiddenAcl ? 'aclNotCompared' : 'childrenNotCompared'] };
}

const haveSameData = (a: NodeRecord, b: NodeRecord): boolean =>
  isSameNodeData(a.data, b.data) ||
  ((a.hasGitLineEndings ?? b.hasGitLineEndings) === true && isSameWithoutCr(a.data, b.data));

export const removeCrBeforeLf = (data: Uint8Array): Uint8Array =>
  data.filter((byte, at) => byte !== 13 || data[at + 1] !== 10);

/** Whether two values differ at most in having CRLF or LF as their line endings. */
export const isSameWithoutCr = (a: Uint8Array | null | undefined, b: Uint8Array | null | undefined): boolean =>
  a != null && b != null && areBytesEqual(removeCrBeforeLf(a), removeCrBeforeLf(b));

/** Whether two values have the same bytes. Null equals only null. */
export function isSameNodeData(a: Uint8Array | null, b: Uint8Array | null): boolean {
  return a === null || b === null ? a === b : areBytesEqual(a, b);
}

/**
 * Returns whether both znodes have null or empty data, and at least one has children. Some clients create parent znodes
 * with null data and others with empty data, so that difference does not matter. A znode without a stat is assumed to
 * have children.
 */
export function areBothParentsWithoutData(
  a: Pick<NodeRecord, 'data' | 'stat'>,
  b: Pick<NodeRecord, 'data' | 'stat'>,
): boolean {
  const hasChildren = ({ stat }: Pick<NodeRecord, 'stat'>): boolean => stat === null || stat.numChildren > 0;
  return (a.data?.length ?? 0) === 0 && (b.data?.length ?? 0) === 0 && (hasChildren(a) || hasChildren(b));
}

/**
 * Returns the create mode for a znode kind. The mode is never sequential, because the name of a copied sequential znode
 * already ends in its sequence number.
 */
export function toCreateMode(kind: NodeKind): CreateMode {
  if (kind === 'container') return CreateMode.CONTAINER;
  if (kind === 'ttl') return CreateMode.PERSISTENT_WITH_TTL;
  return kind === 'ephemeral' ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT;
}
