/** Messages for the quota dialog and the quota summary of a znode. */

export const quotasMessages = {
  all: 'Quotas',
  none: 'None here. Choose a subtree to give it one.',
  more: 'There are more than one look reads: a node’s menu shows its own.',
  edit: 'Quota of {path}…',
  title: 'Quota of {path}',
  text: 'It counts the node and everything below it.',
  count: 'Nodes',
  bytes: 'Size',
  ofHard: '{used} of {limit}, hard',
  ofSoft: '{used} of {limit}, soft',
  used: 'In use: {n} node, {size} | In use: {n} nodes, {size}',
  usedNodes: 'In use: {n} node. Space tells its size. | In use: {n} nodes. Space tells their size.',
  limits: {
    count: 'Nodes, soft limit',
    countHardLimit: 'Nodes, hard limit',
    bytes: 'Bytes, soft limit',
    byteHardLimit: 'Bytes, hard limit',
  },
  noLimit: 'No limit',
  bad: {
    count: 'Enter a number, such as 10000',
    bytes: 'Enter a size, such as 50 MB',
  },
  exceeded: 'More is in use already',
  effect:
    'Past a soft limit servers warn in their log; past a hard one, which goes before it, they refuse the write. Servers since 3.7 do both only with zookeeper.enforceQuota=true; older ones have no hard limits.',
  other: '{path} has a quota',
  otherText: 'One quota cannot lie within another.',
  show: 'Show it',
  chroot: 'Quotas stand in /zookeeper/quota, outside the chroot of this connection. Connect without it to see them.',
  remove: 'Remove the quota',
  saved: 'Saved the quota of {path}',
  removed: 'Removed the quota of {path}',
  notRead: 'Quotas could not be read',
  failed: 'The quota was not saved',
  command: {
    editQuota: 'Quota…',
  },
};
