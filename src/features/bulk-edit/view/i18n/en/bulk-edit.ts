/** Messages for bulk edits, which apply one change to many znodes. */

export const bulkEditMessages = {
  changeValues: 'Change values…',
  changeAcls: 'Set ACL…',
  values: {
    title: 'Change the {n|value of {n} znode|values of {n} znodes} on {name}',
    text: 'A znode is written only if it has not changed since this preview. Zooscope writes all changes in one transaction if the size limit allows. You can undo them in one step.',
  },
  acls: {
    title: 'Set the ACL of {n} {n|znode|znodes} on {name}',
    text: 'Descendants keep their ACLs. Each znode is written separately, and only if it has not changed since this preview. You can undo all changes in one step.',
    label: 'New ACL',
  },
  operation: 'Operation',
  replace: {
    name: 'Replace text',
    what: 'Find',
    value: 'Replace with',
    option: 'Regular expression ($1 inserts the first group)',
  },
  property: {
    name: 'Set property',
    what: 'Key, such as db.host',
    value: 'New value',
    option: 'Add property if missing',
  },
  field: {
    name: 'Set JSON field',
    what: 'Field, such as db.hosts[0]',
    value: 'New value',
    option: 'Add field if missing',
  },
  newText: 'Enter text, or press the Delete key to remove the matches',
  noPath: 'Enter a field path such as db.host, hosts[0] or ["a.b"]',
  noExpression: 'Invalid regular expression. Backreferences and lookaround are not supported.',
  differences: 'Differences',
  sum: '{taken} of {n} {n|znode|znodes} will change',
  leftOut: 'excluded',
  readAgain: 'reloaded after a concurrent change',
  stays: {
    gone: 'no longer exists',
    denied: 'skipped: no READ permission',
    beyond: 'skipped: the total data exceeds the 16 MiB limit of a bulk edit',
    binary: 'skipped: binary data or unknown encoding',
    unwritable: 'skipped: the encoding cannot represent the new text',
    packed: 'skipped: too large to decompress',
    same: 'no change needed',
    tooLarge: 'skipped: would exceed jute.maxbuffer',
    notJson: 'skipped: not JSON',
    notProperties: 'skipped: not in properties format',
    notThere: 'skipped: no match',
  },
  late: '{n} {n|znode|znodes} changed after the preview',
  lateText: 'The preview has been updated. The changes below have not been written yet.',
  refused:
    'The server rejected the {n|change to {n} znode, which is|changes to {n} znodes, which are} now excluded. The selected changes below have not been written yet',
  failed: 'The bulk edit stopped early. The Activity view lists any znodes that were written',
  tooMany: 'You can change at most {n} {n|znode|znodes} at a time. Select fewer znodes.',
  apply: 'Change {n} {n|znode|znodes}',
  done: 'Changed {n} {n|znode|znodes}',
  unconfirmed: '{n} {n|znode|znodes} may have been written, but the server’s reply was lost',
  unconfirmedText:
    'Try again after the connection is restored. Znodes that already have the change are not changed twice.',
  interrupted: 'The bulk edit was stopped. Some znodes may have been changed. Check Activity for details.',
  uncertain: '{n} {n|znode is|znodes are} excluded because {n|it|they} may already have this change',
  uncertainText:
    'The server’s reply to your change was lost. Another client has changed these znodes since then. Check the value of each znode before you select it again.',
};
