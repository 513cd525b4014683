/** Builds the journal entries of created znodes, so that undo can delete them. */

import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import { hashNodeData } from '#core/transfer/hashes.ts';
import { createPlaceholderBeforeImage, UNKNOWN_STAT } from './read-before-image.ts';
import type { Acl } from '#core/model/acl.ts';
import type { Stat } from '#core/model/stat.ts';

/**
 * A placeholder for the ten-digit sequence number of a znode. It is used when the create reply was lost, so that the
 * real number is unknown.
 */
export const UNKNOWN_SEQUENCE_SUFFIX = '##########';

/** A znode that this app created. */
export interface CreatedZnode {
  /** The path that the server returned, including any sequence number. */
  readonly path: string;
  readonly data: Uint8Array | null;
  /** Null if the reply was lost. Undo then cannot verify who created the znode, so it does not delete the znode. */
  readonly stat: Stat | null;
  /** The ACL that was requested. Undo uses it to detect another client's ACL change. */
  readonly acl: readonly Acl[] | null;
  readonly kind: ZnodeBeforeImage['kind'];
  readonly ttlMs?: bigint | null;
}

/** Builds the journal entry for a created znode. */
export function toCreatedZnodeJournalEntry(tools: TransferPlatformUtils, znode: CreatedZnode): ZnodeBeforeImage {
  const { path, data, stat, acl, kind, ttlMs = null } = znode;
  const after = hashNodeData(tools, data);
  const base = { path, action: 'create', data: null, acl, aclMasked: false } as const;
  return { ...base, kind, ttlMs, stat: stat ?? UNKNOWN_STAT, after };
}

/**
 * Builds the journal entry for a sequential create whose reply was lost. The unknown sequence number is shown as `#`
 * characters.
 */
export function toUnknownSequenceJournalEntry(prefix: string): ZnodeBeforeImage {
  return createPlaceholderBeforeImage(prefix + UNKNOWN_SEQUENCE_SUFFIX, 'create', UNKNOWN_STAT);
}
