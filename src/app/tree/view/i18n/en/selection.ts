/**
 * The messages for two actions on several selected znodes: deleting the znodes, and applying the differences that a
 * comparison found.
 */

export const selectionMessages = {
  delete: {
    title: 'Delete the selected znodes on {name}?',
    withDescendants: 'Also delete descendants that are not selected',
    nothing: 'There is nothing to delete.',
    unselected: 'The deletion includes {n} {n|descendant that is|descendants that are} not selected: {paths}',
    blocked:
      '{n} selected {n|znode is|znodes are} skipped because {n|it has|they have} descendants that are not being deleted: {paths}',
    changed:
      '{n} selected {n|znode is|znodes are} skipped because {n|it|they} changed after the search. Run the search again to review {n|it|them}: {paths}',
    missing: '{n} selected {n|znode no longer exists|znodes no longer exist}.',
    irreversible: 'This cannot be undone.',
    alreadyGone: '{n} {n|znode|znodes} had already been deleted by another client.',
    unconfirmed:
      '{n} {n|znode|znodes} may have been deleted, but the server’s {n|reply was|replies were} lost. Click Refresh after the connection is restored.',
  },
};
