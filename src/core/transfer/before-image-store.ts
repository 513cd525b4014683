/** Defines how a job saves the previous state of each znode that it changes. */

import type { Acl } from '../model/acl.ts';
import type { Stat } from '../model/stat.ts';
import type { NodeKind } from './record.ts';

/** The state of a znode before a job overwrote or deleted it, saved for undo. */
export interface ZnodeBeforeImage {
  /** The absolute path, without the chroot. */
  readonly path: string;
  /**
   * The write that the job makes. For `create`, there is no previous state. The record is then saved after the write,
   * and holds the new Stat and no data.
   */
  readonly action: 'delete' | 'setData' | 'setAcl' | 'create';
  /** The previous znode data. It is null for a job that only sets ACLs, because such a job does not read data. */
  readonly data: Uint8Array | null;
  /** The previous ACL, or null if it could not be read. */
  readonly acl: readonly Acl[] | null;
  readonly aclMasked: boolean;
  readonly kind: NodeKind;
  readonly ttlMs: bigint | null;
  /**
   * The Stat before the write. Undo proceeds only if the znode still has this czxid. If the `after` hash is unknown,
   * the znode's version must also be exactly one higher than in this Stat.
   */
  readonly stat: Stat;
  /** The hash of the data or ACL that the job writes. Null or absent if it is unknown. */
  readonly after?: string | null;
  /**
   * Set if this record replaces an earlier before-image of the same znode. That happens if another client changed the
   * znode after the earlier one was saved.
   */
  readonly again?: true | undefined;
}

/**
 * Stores before-images, which are the states of znodes before a job changes them. The promise from `save` resolves when
 * they are on disk. The job modifies the znodes only after that.
 */
export interface UndoBeforeImageStore {
  /** An archive must be complete even after a crash. So creates are saved beforehand, and unreadable znodes are kept. */
  readonly isArchive?: true;
  save(images: readonly ZnodeBeforeImage[]): Promise<void>;
  /**
   * Called if a before-image was saved, but the job now knows that the write did not happen. The image is then not
   * needed for undo.
   */
  discard?(path: string, action: ZnodeBeforeImage['action']): void;
  /**
   * Called if a create or an update was applied, or may have been.
   *
   * @param created For a create, the new Stat, or null if the outcome is unknown.
   */
  confirm?(path: string, created?: Stat | null): void;
}
