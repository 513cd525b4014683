/** Quotas: limits on the nodes and bytes of a subtree, and how much of them is used. */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import { Count, Id64, ZPath } from '../../app/contract/shapes.ts';

/** Null: no limit. */
const Limit = v.nullable(v.pipe(Count, v.maxValue(Number.MAX_SAFE_INTEGER)));

/** Named as in Apache's StatsTrack. */
export const QuotaLimits = v.object({ count: Limit, bytes: Limit, countHardLimit: Limit, byteHardLimit: Limit });
export type QuotaLimits = v.InferOutput<typeof QuotaLimits>;

export const Quota = v.object({
  path: ZPath,
  limits: QuotaLimits,
  /** As the server counts; null where it does not. */
  used: v.object({ count: Limit, bytes: Limit }),
  /** When the limits were written. */
  mzxid: Id64,
});
export type Quota = v.InferOutput<typeof Quota>;

export const quotaCommands = {
  /** Those above, at and below a path. `more`: it stopped at its bound. */
  'quotas.list': command(
    'read',
    v.object({ connectionId: v.string(), path: ZPath }),
    v.object({ quotas: v.array(Quota), more: v.boolean() }),
  ),
  /** In one transaction; without any limit the quota goes. `shown`: its `mzxid`, null for none; if it has another: BadVersion. */
  'quotas.write': command(
    'write',
    v.object({ connectionId: v.string(), path: ZPath, limits: QuotaLimits, shown: v.nullable(Id64) }),
    v.null(),
  ),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof quotaCommands> {}
}
