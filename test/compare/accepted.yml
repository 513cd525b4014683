# The differences from the last release that `npm run compare` accepts. See README.md.
- scenarios: [deploy/twice-and-roll-back]
  aspects: [step3.end.atomic]
  reason: The undo of a job that was one transaction is one too, and says so.
