# The differences from the last release that `npm run compare` accepts. See README.md.
- scenarios: ['*']
  aspects: ['*.end.atomic']
  reason: The report of an import or a copy says whether it was one transaction.
- scenarios: [deploy/renamed-private-file]
  aspects: [step1.exit, step1.item, 'step1.end.*']
  reason: A plan with a write that a guard would skip is refused whole, with its hazards.
- scenarios: [deploy/without-credentials]
  aspects: [step2.exit, step2.item, 'step2.end.*', tree, tree.counter]
  reason: A plan with a write that the server denies writes nothing, instead of half of the deployment.
- scenarios: [delete/full-heap]
  aspects: [step1.end.hazards]
  reason: A refusal lists its hazards.
- scenarios: [undo/move-with-lock]
  aspects: [tree, tree.counter, step4.cost.requests]
  reason: An undo does not recreate znodes that its job failed to delete. It reads their copies before it removes them.
