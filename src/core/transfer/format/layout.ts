/**
 * Defines version 1 of the export format (docs/reference/export-format.md), which is JSON Lines in UTF-8 with LF line endings. A
 * file has a header, one line per znode in traversal order, and a trailer with counts and a checksum of everything
 * before it.
 */

import { exportFileMessages } from '../../messages/export-file.ts';
import type { KeyedMessage, MessageText } from '../../base/keyed-message.ts';
import type { EnsembleFingerprint } from '../../client/ensemble-fingerprint.ts';
import { UsageError } from '../../model/errors.ts';

export const EXPORT_FORMAT_NAME = 'zooscope-export';
export const EXPORT_FORMAT_VERSION = 1;
/** A change archive has its own version, because a reader of version 1 would mistake it for a whole subtree. */
export const CHANGE_ARCHIVE_VERSION = 2;
/** A redacted export has its own version, because an older reader would restore its placeholders over real values. */
export const REDACTED_EXPORT_VERSION = 3;
export const ARCHIVED_JOB_KINDS = ['write', 'move', 'delete'] as const;
/** The subtrees in the archive of a move. Their names sort in the order in which the move writes them. */
export const MOVE_ARCHIVE_SUBTREES = { to: 'destination', from: 'source' } as const;

/** The maximum length of a line. It is many times the size of the largest znode that a server accepts by default. */
export const MAX_EXPORT_LINE_BYTES = 64 * 1024 * 1024;

/**
 * The text before the checksum in the trailer line. The checksum covers the whole file up to and including this text.
 */
export const TRAILER_CHECKSUM_PREFIX = ',"sha256":"';
export const EXPORT_TRAILER_PREFIX = '{"end":true';

/** The comment with which Zooscope marks a text file in another format that omits znodes. */
export const PARTIAL_EXPORT_COMMENT = '# partial export: some znodes were not selected or not readable';

export interface ExportHeaderOptions {
  /** Whether the export includes ephemeral znodes. */
  readonly ephemerals: boolean;
  /** Whether the export includes ACLs. */
  readonly acl: boolean;
  /**
   * How the export determined each znode's kind. `protocol` means the client protocol, which reports container and TTL
   * znodes as persistent. `data-directory` means the server's files, which give the exact kind.
   */
  readonly kinds: 'protocol' | 'data-directory';
  /** Set in the archive of a filtered deletion, which is worth importing even if it was never completed. */
  readonly deletion?: true;
  /** Set if only selected znodes were exported. */
  readonly selection?: true;
  /** The patterns that the export excluded. `selection` is set too, for readers that do not know this field. */
  readonly excluded?: readonly string[];
  /** Set if placeholders replace the secrets. */
  readonly redacted?: true;
  /** In a change archive, the kind of job that wrote it. */
  readonly changes?: (typeof ARCHIVED_JOB_KINDS)[number];
  readonly targets?: readonly ArchiveTarget[];
}

/** Where the job of a change archive wrote the znodes of one subtree of that archive. */
export interface ArchiveTarget {
  readonly subtree: string;
  readonly servers: readonly string[];
  readonly chroot: string;
  readonly path: string;
  readonly fingerprint: EnsembleFingerprint | undefined;
}

/** The header options of a file that is not the export of a whole subtree. */
export type ExportPurpose = Pick<ExportHeaderOptions, 'deletion' | 'selection' | 'excluded' | 'changes' | 'targets'>;

export interface ExportHeader {
  readonly version: number;
  /** The connect string, including the chroot but without credentials. */
  readonly source: string;
  /** The server to which the export was connected when it started. */
  readonly server: string | null;
  /** The path of the exported subtree. */
  readonly root: string;
  /** The time of the export, as Unix time in milliseconds. */
  readonly atMs: number;
  /** The last zxid before the export started, unless the export is consistent. */
  readonly zxid: bigint | null;
  /** Set if the file shows its subtree exactly as it was at `zxid`. */
  readonly consistent?: true;
  readonly options: ExportHeaderOptions;
}

/** The number of znodes that were not exported, for each reason. */
export interface SkippedNodeCounts {
  readonly ephemeral: number;
  /** The znodes in the server's own `/zookeeper` subtree. */
  readonly system: number;
  /** The znodes that the session may not read. Their descendants are skipped too. */
  readonly unreadable: number;
  /** The znodes that were deleted between being listed and being read. */
  readonly vanished: number;
}

export interface ExportTrailer {
  readonly nodes: number;
  /** The total size of all znode data. */
  readonly bytes: number;
  /** The number of znodes that changed while they were being read. */
  readonly changed: number;
  readonly left: SkippedNodeCounts;
  /** The last zxid after the export finished. */
  readonly zxid: bigint | null;
  /** Set if a server in read-only mode supplied some of the data. It is in the trailer, because a server can change. */
  readonly mayBeOutdated?: true;
  /** In the archive of a filtered deletion, saved znodes that its last run certainly did not delete. */
  readonly kept?: readonly string[];
}

/**
 * The translation key of the errors that report that an export file was edited. The user can suppress these errors by
 * confirming that the edit was intended (ExportInput.edited).
 */
export const EXPORT_WAS_EDITED_MESSAGE_KEY = 'reason.editedExport';

/** Creates the error for a file whose lines are valid, but whose order or trailer shows that it was edited. */
export function createEditedExportError(line: number, problem: KeyedMessage): UsageError {
  return new UsageError('BadExport', exportFileMessages.atLine({ line, problem }), {
    key: EXPORT_WAS_EDITED_MESSAGE_KEY,
    params: { line, cause: problem.text },
  });
}

/**
 * Creates the error for an invalid export file.
 *
 * @param line The line number, starting at 1. Use 0 if the error concerns no particular line.
 */
export function createBadExportError(line: number, problem: MessageText): UsageError {
  return new UsageError('BadExport', line === 0 ? problem : exportFileMessages.atLine({ line, problem }));
}
