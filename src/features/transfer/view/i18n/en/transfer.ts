/** Messages for the dialogs that export, import, copy, move and compare subtrees. */

export const transferMessages = {
  titles: {
    export: 'Export {name}',
    import: 'Import a file',
    copy: 'Copy {name}',
    move: 'Move {name}',
    compare: 'Compare {name}',
    delete: 'Delete {name} recursively',
    deleteMatches: 'Delete matching znodes',
  },
  /** Replaces the znode name in a dialog title when several znodes are selected. */
  selectedNodes: '{n} selected {n|znode|znodes}',
  matches: {
    intro:
      'The job applies the filter again and deletes the matches below {path}. It skips a match if any of its descendants remains, or if it changes after the preview.',
    keepNewest: 'Keep newest',
    keepNewestHint:
      'The number of newest matches that each parent keeps, by creation order and by sequence number, with their descendants.',
    keepNewestInvalid: 'Enter a whole number above 0, or leave the field empty to keep none.',
    ephemerals: 'Also delete ephemeral znodes',
    includeInUse: 'Also delete entries that a ClickHouse replica still needs',
  },
  preview: {
    title: 'Preview: nothing has been written yet',
    making: 'Finding the znodes to delete…',
    nothing: 'No changes to write.',
    now: 'Current',
    after: 'After',
    takesNow: 'The job is not atomic.',
    undoable: 'You can undo this job in Activity.',
    notUndoable: 'It cannot be undone.',
    partlyUndoable: 'This job is recorded in Activity, but undo may fail for the znodes listed in the warning above.',
  },
  command: {
    exportNode: 'Export…',
    importNode: 'Import here…',
    copyNode: 'Copy subtree to…',
    moveNode: 'Move subtree to…',
    compareNode: 'Compare subtree with…',
  },
  menu: {
    copyNode: 'Copy to…',
    moveNode: 'Move to…',
    compareNode: 'Compare with…',
  },
};
