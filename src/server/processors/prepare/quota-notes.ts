/** Logs rate-limited warnings about exceeded quotas (ZooKeeperServer.checkQuota, RateLogger). */

import type { Clock } from '../../../core/base/clock.ts';
import type { Logger } from '../../../core/base/logger.ts';
import type { QuotaNote } from './prepare-context.ts';

const EVERY_MS = 60_000;
/** With more exceeded quotas than this, the oldest one may be logged again before its interval has passed. */
const REMEMBERED_MAX = 1000;

/** Creates a listener that logs at most one warning per minute for each quota path and kind of limit. */
export function quotaNotes(logger: Logger, clock: Clock): QuotaNote {
  const toldMs = new Map<string, number>();
  return (path, what, used, limit, hard) => {
    const key = `${what} ${path}`;
    const nowMs = clock.monotonicMs();
    if (nowMs - (toldMs.get(key) ?? -EVERY_MS) < EVERY_MS) return;
    toldMs.delete(key);
    toldMs.set(key, nowMs);
    const [oldest] = toldMs.keys();
    if (toldMs.size > REMEMBERED_MAX && oldest !== undefined) toldMs.delete(oldest);
    logger.log('warn', hard ? 'a quota is used up: what would go over it is refused' : 'a quota is passed', {
      path,
      what,
      used,
      limit,
    });
  };
}
