/** Messages for the dialog that shows a diff for confirmation before a risky save. */

export const reviewMessages = {
  title: 'Save {name}?',
  aclTitle: 'Save the ACL of {name}?',
  now: 'Now: version {version}, {size}',
  after: 'After saving: {size}',
  aclIdentity: 'Identity',
  aclNoEntry: 'No entry',
  aclNow: 'Now',
  aclAfter: 'After saving',
  nothing: {
    toNull: 'The data changes from empty (0 bytes) to null.',
    toEmpty: 'The data changes from null to empty (0 bytes).',
  },
  problem: 'The new data has a syntax error. {problem}',
  problemAt: '{path}: {problem}',
  changes: '{n} {n|change|changes}',
  atLeastChanges: 'At least {n} {n|change|changes}',
  position: 'Change {at} of {n}{more}',
  previous: 'Previous change',
  next: 'Next change',
  save: 'Save',
  saveAnyway: 'Save anyway',
  back: 'Keep editing',
};
