/**
 * The messages for two actions on several selected znodes: deleting the znodes, and applying the differences that a
 * comparison found.
 */

export const multipleZnodeActionMessages = {
  delete: {
    title: 'Delete selected nodes of {name}?',
    withDescendants: 'Also delete descendants that are not selected',
    nothing: 'There is nothing to delete.',
    unselected:
      'This includes {n} descendant that is not selected: {paths} | ' +
      'This includes {n} descendants that are not selected: {paths}',
    blocked:
      '{n} selected node is skipped because it has descendants that are not being deleted: {paths} | ' +
      '{n} selected nodes are skipped because they have descendants that are not being deleted: {paths}',
    changed:
      '{n} selected node changed after the search and is skipped. Search again to check it: {paths} | ' +
      '{n} selected nodes changed after the search and are skipped. Search again to check them: {paths}',
    missing: '{n} selected node no longer exists. | {n} selected nodes no longer exist.',
    unrecorded:
      '{n} of them cannot be read, so undo cannot restore it. | ' +
      '{n} of them cannot be read, so undo cannot restore them.',
    maskedAcls:
      'Undo cannot restore {n} node: without ADMIN permission, the digest hashes of its ACL are masked. | ' +
      'Undo cannot restore {n} nodes: without ADMIN permission, the digest hashes of their ACLs are masked.',
    irreversible: 'This cannot be undone.',
    alreadyGone:
      '{n} node had already been deleted by another client. | ' +
      '{n} nodes had already been deleted by another client.',
    unconfirmed:
      'The reply for {n} node was lost, so it may be deleted. Count again when the connection is back. | ' +
      'The replies for {n} nodes were lost, so they may be deleted. Count again when the connection is back.',
  },
};
