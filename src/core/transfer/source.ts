/**
 * Defines the streams of znodes that a transfer reads, whether from an ensemble or from a file. A stream lists its
 * znodes in tree traversal order, without duplicates. Every znode comes after its parent.
 */

import type { Stat } from '../model/stat.ts';
import type { ConfigFormat } from '../model/config-formats.ts';
import type { ExportPurpose } from './format/layout.ts';
import type { ExportInput, FolderStrays, TransferPlatformUtils } from './ports.ts';
import type { NodeKind, NodeRecord } from './record.ts';

/**
 * Why a znode and all its descendants were skipped.
 * - ephemeral: the znode is ephemeral.
 * - system: it is the server's own `/zookeeper`.
 * - unreadable: the session may not read its data, its children or its ACL.
 * - vanished: it was deleted between being listed and being read.
 * - notExported: it may be one of the znodes that an export could not read.
 * - excluded: it matches one of the job's exclusions.
 */
export type NodeSkipReason = 'ephemeral' | 'system' | 'unreadable' | 'vanished' | 'notExported' | 'excluded';

/**
 * A placeholder for a znode that was skipped. It appears in the stream of znodes at the position of the missing record.
 */
export interface SkippedNodeEntry {
  readonly path: string;
  readonly left: NodeSkipReason;
  readonly kind: NodeKind;
  /** The server's error message, if there was one. */
  readonly message: string | null;
  /** The stat and ACL, if they could be read although the data could not. */
  readonly head?: SkippedNodeMetadata;
}

/** The stat and ACL of a znode whose data cannot be read. */
export interface SkippedNodeMetadata {
  readonly stat: Stat;
  readonly acl: NodeRecord['acl'];
  readonly aclMasked: boolean;
}

export type ZnodeRecordOrSkippedEntry = NodeRecord | SkippedNodeEntry;

export function isSkippedEntry(entry: ZnodeRecordOrSkippedEntry): entry is SkippedNodeEntry {
  return 'left' in entry;
}

/** Returns null for a missing or skipped znode. */
export const asNodeRecord = (entry: ZnodeRecordOrSkippedEntry | null): NodeRecord | null =>
  entry === null || isSkippedEntry(entry) ? null : entry;

/**
 * Replaces null znode data with empty data. Some servers cannot store null, and store empty data instead. Without this
 * replacement, the source and such a target would never compare as equal.
 */
export async function* replaceNullData(
  batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
): AsyncGenerator<readonly ZnodeRecordOrSkippedEntry[]> {
  for await (const batch of batches) {
    yield batch.map((entry) =>
      isSkippedEntry(entry) || entry.data !== null ? entry : { ...entry, data: new Uint8Array(0) },
    );
  }
}

/** A source of znodes. Each batch is limited in both its number of znodes and its data size. */
export interface NodeRecordSource {
  /**
   * Whether the source distinguishes container and TTL znodes from persistent znodes. A live server cannot, because the
   * Stat that it sends hides the difference (DataNode.copyStat).
   */
  readonly kinds: boolean;
  /** Whether the source provides ACLs. */
  readonly acls: boolean;
  /**
   * Streams the entries that follow the path `after`. If `after` is null, it streams all entries. Each call reads the
   * source again.
   *
   * @param within Accepts the needed znodes and their ancestors. A source may omit the others, if that saves requests.
   * @throws UsageError BadExport, FileFailed or Unreachable; AuthFailedError; or CancelledError.
   */
  read(after: string | null, within?: (path: string) => boolean): AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>;
}

/** The formats that are recognised without the user's help. */
export type DetectedExportFormat = 'zooscope' | 'zk_shell' | 'zk-migrator' | 'zkui' | 'zoonavigator' | 'dir';

/** The metadata of an export file in any supported format. */
export interface ExportFileMetadata<Format = DetectedExportFormat | ConfigFormat> extends Pick<
  ExportPurpose,
  'changes' | 'targets' | 'deletion'
> {
  readonly format: Format;
  readonly source: string | null;
  readonly server?: string;
  readonly root: string | null;
  readonly atMs: number | null;
  readonly zxid: bigint | null;
  /** Set if the file shows its subtree exactly as it was at `zxid`. */
  readonly consistent?: true;
  /** Set if the file was exported from a server in read-only mode. */
  readonly mayBeOutdated?: true;
  /** Whether the file includes ephemeral znodes. Absent if the format does not say. */
  readonly ephemerals?: boolean;
  /** Set if the export met ephemeral znodes, and left them out. */
  readonly skippedEphemerals?: true;
  /** Whether the file distinguishes container and TTL znodes from persistent ones. */
  readonly kinds: boolean;
  readonly acls: boolean;
  /** Set if placeholders replace the secrets. See redaction/guard.ts. */
  readonly isRedacted?: true;
  /** Set if the export omitted znodes that were not selected or not readable. */
  readonly isPartial?: true;
  /** Set if the export covers its whole subtree, except for znodes that it could not read. */
  readonly lacksUnreadable?: true;
  /** The patterns that the export excluded. Unless `lacksUnreadable` is set, it contains all other znodes. */
  readonly excluded?: readonly string[];
  /** The last zxid after the last read. It is set only together with `lacksUnreadable`. */
  readonly endZxid?: bigint | undefined;
  /** The relative path of the exported subtree, if the file has absolute paths and says what was exported. */
  readonly exportedSubtree?: string;
  /** In a change archive, the decimal czxids of the target's ancestors that its job created. */
  readonly createdParents?: readonly string[];
  /** See `ExportTrailer.kept`. */
  readonly kept?: readonly string[];
}

/** An export file that has been read completely and conforms to its format. */
export interface ValidatedExportFile {
  readonly metadata: ExportFileMetadata;
  readonly nodes: number;
  readonly bytes: number;
  /** Present for a folder. */
  readonly strays?: FolderStrays | undefined;
  /** Present for a configuration file. See `findListNames`. */
  readonly lists?: ReadonlySet<string> | undefined;
  /**
   * Streams the znodes in traversal order, starting with the root (path ''). Each call starts a new stream.
   *
   * @param includesCreated Whether a change archive also lists the znodes that its job created.
   * @throws UsageError BadExport if the file has become invalid, or FileFailed if it cannot be read.
   */
  records(includesCreated?: boolean): AsyncIterable<readonly NodeRecord[]>;
}

/**
 * Detects a file's format and validates the whole file.
 *
 * @param onNodes Called with the number of znodes checked so far. It may throw to abort.
 * @throws UsageError BadExport with the line number and the reason, or FileFailed if the file cannot be read.
 */
export type ExportFileValidator = (
  input: ExportInput,
  tools: TransferPlatformUtils,
  onNodes: (nodes: number) => void,
) => Promise<ValidatedExportFile>;

/**
 * Finds out whether a znode is a container or a TTL znode, which the client protocol does not reveal. One source of
 * this information is a server's data directory on this machine.
 */
export interface NodeKindResolver {
  /**
   * Returns the kind of a znode, or null if the znode is unknown.
   *
   * @param path The absolute path, including the chroot.
   */
  kindOf(path: string, czxid: bigint): { readonly kind: NodeKind; readonly ttlMs: bigint | null } | null;
}
