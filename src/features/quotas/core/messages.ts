/** The errors of reading and writing quotas. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const quotaErrorMessages = defineMessages('quotas', {
  outsideChroot: 'quotas are stored in {root}, outside the chroot of this connection. Connect without a chroot',
  systemPath: 'cannot set a quota on {path}: the root and the znodes in /zookeeper cannot have quotas',
  nestedUnknown:
    'there are too many quota znodes below {path} to rule out a nested quota. Set the quota on a smaller subtree',
  nested: '{path} already has a quota, and quotas cannot be nested. Remove that quota first',
});
