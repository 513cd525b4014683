/** A zxid or a time, as somebody typed it into a field. */

import type { MomentWish } from '../contract.ts';
import { readTime } from '../../../core/filter/read-time.ts';
import { parseId } from '../../../core/model/zxid.ts';

/** @returns null for what is neither */
export function typedMoment(text: string): Extract<MomentWish, { to: 'zxid' | 'time' }> | null {
  const zxid = /^\s*0x/i.test(text) ? parseId(text.trim().toLowerCase()) : null;
  if (zxid !== null) return { to: 'zxid', zxid };
  const atMs = readTime(text, Date.now(), (at) => -new Date(at).getTimezoneOffset());
  return atMs === null ? null : { to: 'time', atMs };
}
