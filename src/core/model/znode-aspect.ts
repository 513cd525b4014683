/** Tells from two stats whether a part of a znode has changed. */

import type { Stat } from './stat.ts';

/** The part of a znode that a read returns. `stat` includes the data, because every data change changes the stat. */
export type ZnodeAspect = 'stat' | 'children' | 'acl';

// Any read can be denied after an ACL change, and a recreated znode starts with the same versions.
const ACL_FIELDS = ['czxid', 'aversion'] as const;
const CHILDREN_FIELDS = [...ACL_FIELDS, 'cversion', 'pzxid', 'numChildren'] as const;
const FIELDS_BY_ASPECT: Readonly<Record<ZnodeAspect, readonly (keyof Stat)[]>> = {
  acl: ACL_FIELDS,
  children: CHILDREN_FIELDS,
  // The server updates quota statistics without a transaction, so only their length can reveal a change.
  stat: [...CHILDREN_FIELDS, 'mzxid', 'version', 'dataLength'],
};

export const hasAspectChanged = (aspect: ZnodeAspect, a: Stat, b: Stat): boolean =>
  FIELDS_BY_ASPECT[aspect].some((field) => a[field] !== b[field]);
