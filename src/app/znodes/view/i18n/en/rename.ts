/** Messages for the dialog that renames a znode. */

export const renameMessages = {
  title: 'Rename {name}',
  submit: 'Rename',
  slash: 'A name cannot contain a slash. To change the parent, move the znode instead.',
  atomic: 'Copies {n} {n|znode|znodes} and deletes the {n|original|originals} in one transaction.',
  fixedName: 'To use another name, cancel and rename again.',
  byJob:
    'This subtree cannot be renamed in one transaction, because of its size, ACLs, counters or versions. A job will copy it, verify the copy and delete the original znodes. You will see a preview first.',
  ephemerals: '{n} {n|descendant is|descendants are} ephemeral. {n|It|They} cannot be copied, and will be deleted.',
  ephemeralsStay:
    '{n} {n|descendant is|descendants are} ephemeral. {n|It|They} will remain at the old path, together with {n|its|their} ancestors.',
  others: 'Clients that use or watch the old path will see the znode as deleted.',
  resets: 'Renaming resets zxids, timestamps and most versions. Container and TTL znodes become persistent.',
  resetsCounters:
    'Renaming resets the sequence {n|counter|counters} of {paths}, so new sequential znodes there would repeat earlier numbers. “Move to…” can keep counters of up to 10,000 steps in total.',
  itself: 'An ephemeral znode cannot be renamed, because it belongs to a client session.',
  unreadable: '{n} {n|znode|znodes} in this subtree cannot be copied, because this session cannot read {n|it|them}.',
  aclMasked:
    'Renaming would lose the {n|ACL of {n} znode|ACLs of {n} znodes}, because the server hides digest hashes from this session. Add credentials with ADMIN permission.',
  failed: 'The znode was not renamed',
  unconfirmed: 'The znode may or may not have been renamed',
  done: 'Renamed {from} to {to}',
};
