# The differences from the last release that `npm run compare` accepts. See README.md.
- scenarios: ['*']
  aspects: ['*.end.atomic']
  reason: The report of an import or a copy says whether it was one transaction.
- scenarios: [deploy/renamed-private-file]
  aspects: [step1.exit, step1.item, 'step1.end.*']
  reason: A plan with a write that a guard would skip is refused whole, with its hazards.
