# The differences from the last release that `npm run compare` accepts. See README.md.

- scenarios: [lens/products]
  aspects: ['step*.line.findings']
  reason: A finding has only `severity`, and no longer `tone`.
- scenarios: [set/values, create/kinds]
  aspects: [tree.acl]
  reason: A new znode below a private parent inherits its ACL.
- scenarios: [undo/set]
  aspects: ['step*.line.origin']
  reason: Each entry of the history says where it came from.
- scenarios: ['export/*', deploy/backup-drift-restore, undo/import-that-made-private]
  aspects: ['step1.end.consistency.*']
  reason: An export tries for consistency by default, and reports the result.
- scenarios: [move/clickhouse]
  aspects: ['step1.end.counters.*', tree.counter]
  reason: Of ClickHouse's counters, a move keeps those that ClickHouse uses.
- scenarios: [delete/unreadable]
  aspects: ['step1.item.*', 'step1.end.progress.*', step1.end.warnings, 'step1.end.deleted.*', tree]
  reason: A deletion skips a znode whose hidden ACL no undo could restore.
- scenarios: [delete/old-jobs, delete/child-denies-delete]
  aspects: ['step*.cost.requests', step1.cost.bytes]
  reason: A filtered deletion adds up the large values in a first scan, before it deletes anything.
- scenarios: [deploy/spring-file]
  aspects: [step1.item, 'step1.end.*', step2.exit, step2.item, 'step2.end.progress.*', tree]
  reason: Overwriting a list trims it.
- scenarios: ['undo/*', deploy/twice-and-roll-back]
  aspects:
    - 'step*.end.archive.file'
    - 'step*.end.archive.restore'
    - 'step*.end.targetNodes'
    - 'step*.end.deleted.paths'
    - 'step*.end.progress.nodes'
    - 'step*.end.progress.nodesTotal'
    - 'step*.end.progress.bytes'
    - 'step*.end.progress.counts.same'
    - step4.item.dataLength
  reason: An undo is no import. It visits only the recorded znodes, in its own order, and writes no archive.
- scenarios: [undo/deletion-above-archive-limit]
  aspects: [step1.end.archive.isPartial, step2.exit, step2.item, 'step2.end.*', tree, tree.counter]
  reason: A deletion saves every znode, so its undo is complete.
- scenarios: [delete/full-heap]
  aspects: ['step*']
  reason: A deletion of many large values waits for a choice, so only the step with `--no-archive` deletes them.
- scenarios: [deploy/read-only-queue]
  aspects: [tree.counter, 'step1.cost.*']
  reason: A copy keeps the counter of a queue.
- scenarios: [deploy/folder-that-ignores-itself]
  aspects: [step1.item.warnings, step1.end.warnings]
  reason: The files of a folder that ignores itself are not stray.
- scenarios: [undo/deletion-above-archive-limit]
  aspects: [step1.cost.requests]
  reason: A deletion of more than 1 MiB first reads every stat, to add up the large values.
