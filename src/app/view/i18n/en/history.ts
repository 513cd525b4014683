/** Messages for recorded changes and for undo. */

export const historyMessages = {
  noneText:
    'Zooscope keeps a local record of the znodes that you create, change or delete, so that you can undo the change.',
  noneOfNode: 'No changes to this znode have been recorded',
  kinds: {
    create: 'Create',
    setData: 'Set data',
    setAcl: 'Set ACL',
    delete: 'Delete',
    deleteBelow: 'Delete selected',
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
    'Deletes the created znode, unless it has children. | Deletes {n} created znodes, except those with other children.',
  undoMixed:
    'Reverts {n} change: restores what was overwritten or deleted, and deletes what was created. | ' +
    'Reverts {n} changes: restores what was overwritten or deleted, and deletes what was created.',
  obstacles: {
    notRecorded: '{action}; cannot be undone: not recorded',
    ephemeral: '{action}; cannot be undone: ephemeral',
    aclMasked: '{action}; cannot be undone: ACL was hidden',
  },
  damaged: '{n} entry is damaged and cannot be undone. | {n} entries are damaged and cannot be undone.',
  conflicts: 'If modified since',
  conflictChoices: { leave: 'Skip', overwrite: 'Overwrite', delete: 'Delete anyway' },
  readOnly: 'This connection is read-only.',
  limits:
    'Recreated znodes get new versions, zxids and times. Ephemeral znodes are not restored. Container and TTL znodes are restored as persistent znodes.',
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
  previewCut: 'Previewed {checked} of {total} changes. The others are checked during the undo.',
  previewFailed: 'Could not preview the undo',
};
