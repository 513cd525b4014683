/** Messages for bulk edits, which apply one change to many znodes. */

export const bulkEditMessages = {
  changeValues: 'Change values…',
  changeAcls: 'Set ACL…',
  values: {
    title: 'Change the value of {n} node on {name} | Change the values of {n} nodes on {name}',
    text: 'Written only if they are still as shown, in one transaction where they fit, and undone as one.',
  },
  acls: {
    title: 'Set the ACL of {n} node on {name} | Set the ACL of {n} nodes on {name}',
    text: 'Nodes below them keep their own. Written one by one, only if they are still as shown, and undone as one.',
    label: 'The new ACL',
  },
  way: 'What is done',
  replace: {
    name: 'Replace text',
    what: 'Find',
    value: 'Replace by',
    option: 'Regular expression ($1 is its first group)',
  },
  property: {
    name: 'Set a property',
    what: 'Key, such as db.host',
    value: 'New value',
    option: 'Add it where it is missing',
  },
  field: {
    name: 'Set a JSON field',
    what: 'Field, such as db.hosts[0]',
    value: 'New value',
    option: 'Add it where it is missing',
  },
  newText: 'The new text, or press Delete for none',
  noPath: 'Write a field as db.host, hosts[0] or ["a.b"]',
  noExpression: 'This is no whole expression; back references and lookaround do not work',
  differences: 'Differences',
  sum: '{taken} of {n} node will change | {taken} of {n} nodes will change',
  leftOut: 'left out',
  readAgain: 'changed meanwhile, read again',
  stays: {
    gone: 'no longer exists',
    denied: 'stays: may not be read',
    beyond: 'stays: one change reads at most 16 MiB',
    binary: 'stays: binary, or an unknown encoding',
    unwritable: 'stays: its encoding lacks a character',
    packed: 'stays: too much to unpack here',
    same: 'is so already',
    tooLarge: 'stays: would exceed jute.maxbuffer',
    notJson: 'stays: no JSON',
    notProperties: 'stays: no properties',
    notThere: 'stays: does not have it',
  },
  late: '{n} node was changed since it was shown | {n} nodes were changed since they were shown',
  lateText: 'The differences below are made anew, and none of them is written yet.',
  refused:
    '{n} node was refused and is left out; what is ticked below is not written yet | {n} nodes were refused and are left out; what is ticked below is not written yet',
  failed: 'The change stopped early. Activity lists the znodes that were written',
  tooMany: 'One change takes at most {n} node: choose fewer. | One change takes at most {n} nodes: choose fewer.',
  apply: 'Change {n} node | Change {n} nodes',
  done: 'Changed {n} node | Changed {n} nodes',
  unconfirmed:
    'The reply was lost: {n} node may have been written | ' + 'The reply was lost: {n} nodes may have been written',
  unconfirmedText: 'Try again when the connection is back. Nodes that already have the change are not changed twice.',
  uncertain:
    '{n} node may already have this change, and is left out | ' +
    '{n} nodes may already have this change, and are left out',
  uncertainText: 'The reply was lost, and another client has written since. Check each value before you select it.',
};
