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
