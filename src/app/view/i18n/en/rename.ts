/** Messages for the dialog that renames a znode. */

export const renameNodeMessages = {
  title: 'Rename {name}',
  submit: 'Rename',
  slash: 'A name has no slash in it. To another place, move the node.',
  atOnce:
    'Copies {n} node and deletes the old one, in one transaction. | Copies {n} nodes and deletes the old ones, in one transaction.',
  byJob:
    'Too much for one transaction: a job copies it, compares both, then deletes the old nodes. You see a preview first.',
  ephemerals:
    '{n} node below is ephemeral: it cannot go along, and its owner loses it. | {n} nodes below are ephemeral: they cannot go along, and their owners lose them.',
  ephemeralsStay:
    '{n} node below is ephemeral: it stays, and what is above it. | {n} nodes below are ephemeral: they stay, and what is above them.',
  others:
    'Clients that use or watch the old path find it deleted. Versions, czxid and times begin anew; container and TTL nodes become persistent.',
  itself: 'This node is ephemeral: it belongs to its session and keeps its name.',
  unreadable:
    'This session cannot read {n} node of it, and so not copy it. | This session cannot read {n} nodes of it, and so not copy them.',
  failed: 'It was not renamed',
  done: 'Renamed {from} to {to}',
};
