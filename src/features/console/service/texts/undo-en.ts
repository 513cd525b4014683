/** The console's messages about undo, in English. */

export const CONSOLE_UNDO_TEXTS_EN = {
  notRestored: 'Not undone: {path} ({reason})',
  undoInterrupted: 'The undo stopped before it was complete. Run "undo {id}" to continue.',
  undoUnconfirmed:
    'A reply was lost, so it is unknown whether this command created {nodes:node} named above. Check, then run ' +
    '"undo --overwrite {id}" to delete what it created.',
  undoUnnamed:
    'A reply was lost, so it is unknown whether this command created {nodes:node} named above. The sequence number ' +
    'is unknown too: check with "ls", and use "delete".',
  'cannotUndo.notRecorded': '{path} cannot be read, so this change cannot be undone.',
  'cannotUndo.aclMasked': 'The full ACL of {path} is hidden from this session, so this change cannot be undone.',
  'cannotUndo.ephemeral': '{path} is ephemeral, so its deletion cannot be undone.',
  changesTooFast: '{path} changes faster than History can record it. Undo will restore a slightly older state.',
  'undoReason.changed': 'it has been changed since',
  'undoReason.exists': 'a different znode is at this path now',
  'undoReason.vanished': 'it has been deleted since',
  'undoReason.hasChildren': 'it has children',
  'undoReason.ephemeral': 'it was ephemeral',
  'undoReason.aclMasked': 'its full ACL was hidden from the session',
  'undoReason.kindDiffers': 'an ephemeral znode is at this path now',
  'undoReason.unconfirmed': 'the reply to its creation was lost, so another client may have created it',
  'undoReason.parentMissing': 'its parent does not exist',
  'undoReason.sourceNotRestored': 'the original could not be restored, so the copy stays',
  'undoReason.notRecorded': 'it could not be read, so History has no copy',
  'undoReason.NoAuth': 'permission denied',
  'undoReason.HistoryDamaged': 'some entries of this operation are damaged',
};
