/** Carries the ACLs that the dry run of an ACL change has read to its real job, which then reads them in batches. */

import type { Clock } from '../../base/clock.ts';
import { KnownZnodes } from './known-znodes.ts';
import type { ZnodeEntryStream } from './pairs.ts';

/** A batch also transfers the values, which the job does not need. A larger one costs more than the request it saves. */
export const MAX_BATCHED_DATA_BYTES = 256;
/** After a longer wait at the prompt, the values may have grown so much that their batches would burden the server. */
export const MAX_PREVIEW_AGE_MS = 10_000;

export interface PreviewedAcls {
  /** Null until the dry run has walked the whole subtree. */
  walk: { readonly znodes: KnownZnodes; readonly endedAtMs: number } | null;
}

/** @param zxid A zxid from before the walk. */
export async function* collectPreviewedAcls(
  previewed: PreviewedAcls,
  batches: ZnodeEntryStream,
  zxid: bigint,
  clock: Clock,
): ZnodeEntryStream {
  const znodes = new KnownZnodes(zxid, MAX_BATCHED_DATA_BYTES);
  for await (const batch of batches) {
    for (const entry of batch) znodes.add(entry);
    yield batch;
  }
  previewed.walk = { znodes, endedAtMs: clock.monotonicMs() };
}

export function findRecentlyPreviewed({ walk }: PreviewedAcls, clock: Clock): KnownZnodes | undefined {
  return walk !== null && clock.monotonicMs() - walk.endedAtMs <= MAX_PREVIEW_AGE_MS ? walk.znodes : undefined;
}
