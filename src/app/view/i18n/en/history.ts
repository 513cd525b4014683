/** Messages for recorded changes and for undo. */

export const historyMessages = {
  noneText:
    'Zooscope records the znodes that you create, change or delete, so that you can undo your changes. The records are stored on this computer.',
  noneOfNode: 'No changes to this znode have been recorded',
  kinds: {
    create: 'Create',
    setData: 'Set data',
    setAcl: 'Set ACL',
    delete: 'Delete',
    deleteBelow: 'Delete selected znodes',
    rename: 'Rename',
    transfer: 'Job',
    undo: 'Undo',
  },
  states: { kept: 'Outcome unknown', done: '', undone: 'Undone', partly: 'Partly undone' },
  nodes: '{n} znode | {n} znodes',
  entries: 'Changed znodes',
  actions: { setData: 'data updated', setAcl: 'ACL updated', delete: 'deleted', create: 'created' },
  undone: 'restored',
  takeAway: 'Delete znode…',
  takenAway: 'deleted by undo',
  undo: 'Undo',
  undoAll: 'Undo all…',
  undoOne: 'Restore znode…',
  undoTitle: 'Undo: {path}',
  undoText: 'Restores {n} znode to its previous state. | Restores {n} znodes to their previous state.',
  undoCreated:
    'Deletes the created znode, unless it has children. | Deletes the {n} created znodes, except for znodes that now have additional children.',
  undoMixed:
    'Reverts {n} change. Overwritten and deleted znodes are restored, and created znodes are deleted. | Reverts {n} changes. Overwritten and deleted znodes are restored, and created znodes are deleted.',
  obstacles: {
    notRecorded: '{action} (cannot be undone, because no backup was recorded)',
    ephemeral: '{action} (cannot be undone, because the znode was ephemeral)',
    aclMasked: '{action} (cannot be undone, because the ACL could not be read in full)',
  },
  damaged:
    '{n} change cannot be undone, because its record is corrupt. | {n} changes cannot be undone, because their records are corrupt.',
  conflicts: 'If a znode was changed later',
  conflictChoices: { leave: 'Skip', overwrite: 'Overwrite', delete: 'Delete anyway' },
  confirmTarget: 'Undo the change on {servers} anyway',
  readOnly: 'This connection is read-only.',
  limits:
    'Recreated znodes get new versions, zxids and timestamps. Ephemeral znodes are not restored. Container and TTL znodes are restored as persistent znodes.',
  notConnected: 'Connect to {name} to undo this change.',
  failed: 'Could not load the history',
  undoFailed: 'Could not start the undo',
  was: 'Before',
  now: 'Current',
  undoAsks: 'Undo…',
  undoCount: 'Undo {n} change | Undo {n} changes',
  preview: 'Undo preview',
  previewActions: {
    create: 'Recreate',
    change: 'Restore',
    remove: 'Delete',
    same: 'No change',
    leave: 'Skip',
    fail: 'Fail',
  },
  previewCut: 'The preview covers {checked} of {total} changes. The remaining changes are checked during the undo.',
  previewFailed: 'Could not preview the undo',
};
