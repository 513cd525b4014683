/** The console's messages about undo, in English. */

export const CONSOLE_UNDO_TEXTS_EN = {
  notRestored: 'Not undone: {path} ({reason})',
  willNotRestore: 'Cannot be undone: {path} ({reason})',
  undoWouldSkip: 'The undo would skip {nodes} {nodes|znode|znodes}.',
  undoWillCreateParent:
    'Warning: the parent {path} has been deleted since. The undo creates it without data and with the ACL {acl}, which may differ from its old one.',
  undoWillBeDenied: 'Warning: the server will probably deny some writes (NoAuth). Add the credentials first.',
  undoStepwise:
    'Warning: the change was one transaction, but its undo needs several. Other clients can see a part of it.',
  undoCreatedParent: 'Created the missing parent {path} without data.',
  undoAllOrNothing:
    'Nothing was undone, because the change was one transaction. Run "{partial}" to undo the other znodes, or "{whole}" to {effects}.',
  undoOnlyPartial:
    'Nothing was undone, because the change was one transaction. Remove the causes, or run "{partial}" to undo the other znodes.',
  'undoEffect.--overwrite': 'discard the later changes',
  'undoEffect.--accept-acl': 'accept the change of access',
  'undoEffect.and': ' and ',
  undoWillExpose: 'Warning: the undo lets more clients read a private value of {path}.',
  undoWillSubstituteAcl:
    'Warning: the undo replaces the hidden ACL of {nodes} {nodes|znode|znodes}, which may lock out {nodes|its|their} users.',
  undoSubstitutedAcl: 'Warning: {path} has a substitute ACL, because its own was hidden.',
  undoHiddenAcls:
    'The ACL of {nodes} {nodes|znode|znodes} was hidden. To recreate a deleted znode with a substitute ACL, run "undo --accept-acl {id}".',
  undoUnequalTables:
    "Warning: the version of {paths} will differ from the metadata_version of the table's replicas, so that ClickHouse cannot alter the table.",
  undoExposes:
    'The undo would let more clients read the private {nodes|value|values} of {nodes} {nodes|znode|znodes}. Check the {nodes|ACL|ACLs}, or run "undo --accept-acl {id}".',
  undoOnlyCopy:
    'The target of the move stays, because it may have the only copy of a value. Compare both sides, copy back what you need, and delete the rest yourself. If a later command moved or deleted the source and is not undone yet, you can undo that one first instead.',
  undoSeveralEnsembles:
    'Nothing was undone, because the change involves two ensembles. Undo it in Activity, or run "zooscope undo {id}".',
  undoInterrupted: 'The undo stopped before it was complete. Run "undo {id}" to continue.',
  undoUnconfirmed:
    'A reply from the server was lost, so it is unknown whether this command created the {nodes} {nodes|znode|znodes} listed above. Check the listed paths, then run "undo --overwrite {id}" to delete them.',
  undoOtherTarget: 'Nothing was undone: {reason}. To undo it here anyway, add --confirm-target.',
  undoUnprovenTarget: 'Warning: {reason}.',
  undoUnnamed:
    'A reply from the server was lost, so it is unknown whether this command created the {nodes} {nodes|znode|znodes} listed above. The sequence number that the server may have assigned is also unknown. Check with "ls", and use "delete" if needed.',
  'cannotUndo.notRecorded': '{path} cannot be read, so this change cannot be undone.',
  'cannotUndo.aclMasked': 'The full ACL of {path} is hidden from this session, so this change cannot be undone.',
  'cannotUndo.ephemeral': '{path} is ephemeral, so its deletion cannot be undone.',
  changesTooFast:
    '{path} is changing too quickly to record its latest state. Undo will restore a slightly older state.',
  'undoReason.changed': 'the znode was modified after the operation',
  'undoReason.allOrNothing': 'another znode of the same transaction cannot be restored',
  'undoReason.exposesValue': 'a private value would get more readers',
  'undoReason.exists': 'a different znode now exists at this path',
  'undoReason.vanished': 'the znode was deleted after the operation',
  'undoReason.hasChildren': 'the znode has children',
  'undoReason.ephemeral': 'the znode was ephemeral',
  'undoReason.aclMasked': "the session could not read the znode's full ACL",
  'undoReason.kindDiffers': 'an ephemeral znode now exists at this path',
  'undoReason.unconfirmed': 'the reply to the create request was lost, so another client may have created the znode',
  'undoReason.parentMissing': 'the parent znode does not exist',
  'undoReason.sourceNotRestored': 'the original znode could not be restored, so the copy was kept',
  'undoReason.onlyCopy': 'it may be the only copy, because the source of the move is missing, unreadable or different',
  'undoReason.writesFailed': 'created znodes stay until the old values are restored',
  'undoReason.notRecorded': 'the znode could not be read, so its previous state was not recorded',
  'undoReason.NoAuth': 'permission denied',
  'undoReason.HistoryDamaged': 'some undo records of this operation are corrupt',
} as const;
