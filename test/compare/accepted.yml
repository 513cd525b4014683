# The differences that `npm run compare` accepts, below the release after which each change was made. See README.md.

# Since 1.0.0-rc.7
'92a36126':
  - scenarios: [find/dubbo, tree/irregular]
    aspects: ['step*.cost.requests']
    reason: A batch of lists is bounded in bytes, so it starts small.
  - scenarios: [find/limit-before-wide-parent]
    aspects: [server.survived]
    reason: A search with a limit no longer reads a heavy list ahead.
  - scenarios: [ls/large-server-chroot]
    aspects: [step1.cost.requests, step1.cost.bytes]
    reason: A small subtree of a large server is read by stats, because a count scans the whole server.
  - scenarios: [move/former-ordinary-children]
    aspects: [tree.counter, step1.end.counters.*]
    reason: A move skips the counter of a parent whose children are not sequential.
  - scenarios: [copy/unreadable, copy/former-ordinary-children]
    aspects: [step1.end.counters.skipped]
    reason: A copy does not warn about the counter of a parent whose children are not sequential.
  - scenarios: [move/application-writes]
    aspects:
      [tree, tree.data, tree.version, step1.exit, step1.end.*, step1.item, step1.cost.requests, step1.cost.counts]
    reason: The move copies a value that changed during the counter's steps, verifies again, and now completes.
  - scenarios: [move/completed-by-second-run, undo/first-run-of-completed-move]
    aspects: [tree.counter, step2.end.counters.*, step2.cost.events]
    reason: The second run keeps the counters of the znodes that the stopped move has created.
  - scenarios: [undo/deleted-queue]
    aspects: [tree, tree.counter, step2.end.counters.*, step2.cost.events, step3.otherClient.errors]
    reason: An undo gives recreated znodes their counters back, so later creates succeed.
  - scenarios: [move/*, undo/*move*, deploy/promote-after-conflict]
    aspects: ['*.end.archive.restoreWarning']
    reason: The manual steps that undo a move warn that they do not check the source.
  - scenarios: [undo/first-run-of-completed-move, undo/stopped-move-without-source]
    aspects: [step3.exit, step3.item, step3.end.*, tree]
    reason: An undo keeps the only copy of a value, and exits with 1.
  - scenarios: [undo/redo-move-with-one-id]
    aspects: [step3.*, tree, tree.counter]
    reason: One ID redoes both sides of a move, where it deleted the source alone.
  - scenarios: [undo/redo-move-of-empty-parent]
    aspects: [tree.counter, step3.cost.events]
    reason: The redo of a move keeps the counters that the move had kept.
  - scenarios: [undo/console-move-with-lock]
    aspects: [step4.cost.requests]
    reason: The undo of an incomplete move reads the originals before it deletes their copies.
  - scenarios: [undo/deletion-above-archive-limit]
    aspects: [tree, tree.counter, step2.item, step2.end.progress.*, step2.end.counters.behind.*]
    reason: An archive that cannot hold all the data skips the large values, and keeps the small ones after them.
  - scenarios: [undo/import-that-made-private]
    aspects: [step4.exit, step4.item.*, step4.end.*, tree.acl]
    reason: An undo keeps the ACL that protects a later value.
  - scenarios: [undo/set]
    aspects: [step7.exit]
    reason: The flag --yes without an ID is a usage error.
  - scenarios: [delete/child-denies-delete]
    aspects: [step1.exit, '*.item', '*.item.*', '*.end.*', tree, tree.counter]
    reason: A match that cannot be deleted whole is spared, and the dry run says so.
  - scenarios: [delete/full-heap]
    aspects: [server.survived]
    reason: The automatic archive no longer reads a nearly full server to death.

# Since 1.0.0-rc.6
'25e49153':
  - scenarios: ['*']
    aspects: ['*.undoId']
    reason: The JSON of each write has its undo ID.
  - scenarios: [move/*, delete/*, undo/*, deploy/promote-after-conflict]
    aspects: ['*.end.archive.*']
    reason: Moves and recursive deletions save an archive by default.
  - scenarios: [delete/plain, delete/unreadable, undo/plain-delete]
    aspects: ['*.cost.bytes', '*.cost.requests', '*.warnings']
    reason: A recursive deletion reads the values and ACLs for its archive, and names those that it cannot restore.
  - scenarios: [undo/*move*, undo/plain-delete, undo/deleted-queue]
    aspects: [step2.*, step3.*, tree, tree.counter]
    reason: Rc.6 printed no ID with which to undo a move or a recursive deletion.
  - scenarios: [undo/deleted-lock-parents, undo/deletion-above-archive-limit]
    aspects: [step1.cost.requests, step2.*, step3.exit, step3.text, tree, tree.counter]
    reason: Rc.6 kept no archive of a recursive deletion, and so could not undo it.
  - scenarios: [undo/*move-with-lock]
    aspects: [step4.*]
    reason: Rc.6 printed no ID with which to undo an incomplete move.
  - scenarios:
      [
        move/queue-and-empty-parent,
        move/clickhouse,
        move/application-*,
        undo/redo-move-of-empty-parent,
        undo/queue-move-with-lock,
      ]
    aspects: ['*.end.counters.*', tree.counter, '*.cost.bytes', '*.cost.largestReply', '*.cost.writes', '*.cost.events']
    reason: A move keeps the sequence counters that are in use.
  - scenarios: [move/application-writes]
    aspects: [step1.missedInterferences, step1.otherClient, tree.data, tree.version]
    reason: The application writes while the counter advances, which it never did in rc.6.
  - scenarios: [undo/*stopped-move*, undo/first-run-of-completed-move, move/completed-by-second-run]
    aspects: [step1.end.resumable, step1.end.counters.*]
    reason: A move that stops at a conflict can be resumed, and reports its counters only when it ends.
  - scenarios: [delete/child-denies-delete]
    aspects: ['*']
    reason: Rc.6 has no --subtrees.
  - scenarios: [delete/unwritable-home]
    aspects: ['*']
    reason: Rc.6 refused a job if it could not write to its data folder.
  - scenarios: [deploy/without-credentials]
    aspects: ['*.end.denials']
    reason: A job explains each denial.
  - scenarios: [ls/kafka, tree/irregular]
    aspects: ['*.cost.counts']
    reason: A name walk counts its subtree, so that it can list znodes without reading their stats.
  - scenarios: [deploy/promote-after-conflict, move/interrupted-and-resumed, undo/*stopped-move*]
    aspects: [step1.cost.requests, step2.cost.counts]
    reason: Rc.7 gave moves an archive and kept counters; a stopped move costs about 12 more requests since.
