/** Messages for the quota dialog and the quota summary of a znode. */

export const quotasMessages = {
  all: 'Quotas',
  none: 'No quotas are set here. Select a subtree to set a quota.',
  more: 'The list is incomplete, because Zooscope reads only a part of a large quota tree. To see the quota of a znode, use its context menu.',
  edit: 'Set quota for {path}…',
  title: 'Quota for {path}',
  text: 'A quota applies to the znode and all its descendants.',
  count: 'Znodes',
  bytes: 'Size',
  ofHard: '{used} of {limit} (hard limit)',
  ofSoft: '{used} of {limit} (soft limit)',
  used: 'In use: {n} {n|znode|znodes}, {size}',
  usedNodes: 'In use: {n} {n|znode|znodes}. See Size analysis for the data size.',
  limits: {
    count: 'Soft limit (znodes)',
    countHardLimit: 'Hard limit (znodes)',
    bytes: 'Soft limit (bytes)',
    byteHardLimit: 'Hard limit (bytes)',
  },
  noLimit: 'No limit',
  bad: {
    count: 'Enter a number, such as 10000',
    bytes: 'Enter a size, such as 50 MB',
  },
  exceeded: 'Current usage already exceeds this limit',
  effect:
    'Servers log a warning when a soft limit is exceeded, and reject writes that exceed a hard limit. If both limits are set, only the hard limit applies. In ZooKeeper 3.7 and later, both kinds of limit take effect only if zookeeper.enforceQuota=true. Earlier versions do not support hard limits.',
  other: '{path} already has a quota',
  otherText: 'Quotas cannot be nested.',
  show: 'Show quota',
  chroot:
    'Quotas are stored in /zookeeper/quota, outside the chroot of this connection. Connect without a chroot to manage quotas.',
  remove: 'Remove quota',
  saved: 'Saved the quota for {path}',
  removed: 'Removed the quota for {path}',
  notRead: 'Quotas could not be read',
  unconfirmed: 'The server did not confirm the save, so the quota may or may not have changed',
  failed: 'The quota was not saved',
  command: {
    editQuota: 'Quota…',
  },
};
