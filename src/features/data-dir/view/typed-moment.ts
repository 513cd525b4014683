/** Parses a zxid or a time that the user entered. */

import type { MomentWish } from '../contract.ts';
import { readTime } from '../../../core/filter/read-time.ts';
import { parseId } from '../../../core/model/zxid.ts';

/** Returns null if the text is neither a hexadecimal zxid nor a time. */
export function typedMoment(text: string): Extract<MomentWish, { to: 'zxid' | 'time' }> | null {
  const zxid = /^\s*0x/i.test(text) ? parseId(text.trim().toLowerCase()) : null;
  if (zxid !== null) return { to: 'zxid', zxid };
  const atMs = readTime(text, Date.now(), (at) => -new Date(at).getTimezoneOffset());
  return atMs === null ? null : { to: 'time', atMs };
}
