/** Defines the calls for quotas, which limit the number of znodes and bytes in a subtree. */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import { Count, Id64, ZPath } from '../../app/contract/shapes.ts';

/** A quota limit, where null means unlimited. */
const Limit = v.nullable(v.pipe(Count, v.maxValue(Number.MAX_SAFE_INTEGER)));

/** The field names match Apache's StatsTrack. */
export const QuotaLimits = v.object({ count: Limit, bytes: Limit, countHardLimit: Limit, byteHardLimit: Limit });
export type QuotaLimits = v.InferOutput<typeof QuotaLimits>;

export const Quota = v.object({
  path: ZPath,
  limits: QuotaLimits,
  /** The usage that the server has recorded. A value is null if the server does not track it. */
  used: v.object({ count: Limit, bytes: Limit }),
  /** The zxid at which the limits were last written. */
  mzxid: Id64,
});
export type Quota = v.InferOutput<typeof Quota>;

export const quotaCommands = {
  /** Lists the quotas above, at and below a path. `more` is true if the list was truncated. */
  'quotas.list': command(
    'read',
    v.object({ connectionId: v.string(), path: ZPath }),
    v.object({ quotas: v.array(Quota), more: v.boolean() }),
  ),
  /**
   * Sets the limits in one transaction, or deletes the quota if all are null. `shown` is the `mzxid` that the user saw,
   * or null if there was no quota. The call fails with BadVersion if it no longer matches.
   */
  'quotas.write': command(
    'write',
    v.object({ connectionId: v.string(), path: ZPath, limits: QuotaLimits, shown: v.nullable(Id64) }),
    v.null(),
  ),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof quotaCommands> {}
}
