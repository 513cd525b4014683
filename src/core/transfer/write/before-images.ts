/**
 * Creates before-images: journal entries that save a znode's state before a job changes it. The History view uses them
 * to undo the job.
 */

import type { Stat } from '../../model/stat.ts';
import { formatHexId } from '../../model/zxid.ts';
import type { ZnodeBeforeImage } from '../api.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import { hashAcl, hashNodeData } from '../hashes.ts';
import type { NodeRecord } from '../record.ts';
import type { WriteStep } from './plan.ts';
import { buildNewZnodeStat, type NodeWriteOperation } from './perform-write.ts';

/**
 * Returns the undo entries (before-images) that save a znode's current state before a write. A create needs none.
 *
 * @param path The absolute path, without the chroot.
 * @param again Whether these entries replace earlier ones, because another client changed the znode in between. See
 *   ZnodeBeforeImage.again.
 */
export function createBeforeImages(
  tools: TransferPlatformUtils,
  path: string,
  operation: NodeWriteOperation,
  current: NodeRecord,
  again = false,
): ZnodeBeforeImage[] {
  const { data, acl, aclMasked, kind, ttlMs, stat } = current;
  if (stat === null || operation.kind === 'create') return [];
  const image = (action: ZnodeBeforeImage['action'], after: string | null): ZnodeBeforeImage => ({
    path,
    action,
    data,
    acl,
    aclMasked,
    kind,
    ttlMs,
    stat,
    after,
    ...(again ? { again } : {}),
  });
  if (operation.kind === 'remove') return [image('delete', null)];
  const out: ZnodeBeforeImage[] = [];
  if (operation.data !== null) out.push(image('setData', hashNodeData(tools, operation.data.value)));
  if (operation.acl !== null) out.push(image('setAcl', hashAcl(tools, operation.acl.value)));
  return out;
}

/**
 * Creates the History entry that lets undo delete a new znode.
 *
 * @param stat Null if it is unknown whether the create was applied.
 */
export function createNewZnodeJournalEntry(
  tools: TransferPlatformUtils,
  path: string,
  desired: Pick<NodeRecord, 'data' | 'acl' | 'kind' | 'ttlMs'>,
  stat: Stat | null,
): ZnodeBeforeImage {
  const { data, acl, kind, ttlMs } = desired;
  const image = { path, action: 'create', data: null, acl, aclMasked: false, kind, ttlMs } as const;
  return { ...image, stat: stat ?? buildNewZnodeStat(0n), after: hashNodeData(tools, data) };
}

/**
 * Returns the undo entries (before-images) to save when a write is retried after a conflict or a lost reply.
 *
 * The data and the ACL each get a new entry only if their version has changed. Otherwise the entry from the first
 * attempt is still correct, and a new one could record the job's own partial write.
 */
export function createRetryBeforeImages(
  tools: TransferPlatformUtils,
  step: WriteStep,
  operation: NodeWriteOperation,
  current: NodeRecord,
): ZnodeBeforeImage[] {
  const planned = step.act;
  const images = createBeforeImages(tools, step.path, operation, current, true);
  if (planned.kind === 'create' || (step.czxid !== null && step.czxid !== current.stat?.czxid)) return images;
  if (planned.kind === 'remove') return step.imaged === getZnodeVersionKey(current) ? [] : images;
  return images.filter(({ action, stat }) =>
    action === 'setData' ? planned.data?.version !== stat.version : planned.acl?.aversion !== stat.aversion,
  );
}

/** Returns a key that changes whenever the znode is recreated, or its data or ACL is set. */
export function getZnodeVersionKey({ stat }: NodeRecord): string {
  return stat === null ? '' : getStatVersionKey(stat);
}

/** Identifies the states in which a comparison or a review has seen a znode on its two sides. */
export const listZnodeVersions = (a: NodeRecord | null, b: NodeRecord | null) => ({
  a: a === null ? '' : getZnodeVersionKey(a),
  b: b === null ? '' : getZnodeVersionKey(b),
});

export const getStatVersionKey = ({ czxid, version, aversion }: Stat): string =>
  `${formatHexId(czxid)}:${version}:${aversion}`;
