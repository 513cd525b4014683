/** Messages for the dialog that shows a diff for confirmation before a risky save. */

export const saveReviewMessages = {
  title: 'Save {name}?',
  aclTitle: 'Save the ACL of {name}?',
  text: 'This is what changes on {connection}.',
  now: 'Now: version {version}, {size}',
  after: 'After saving: {size}',
  aclNow: 'Now',
  aclAfter: 'After saving',
  laidOut: 'Both are laid out to be read. The value is saved in its own layout.',
  lineEnding: 'The lines end with {to} instead of {from}.',
  bom: { added: 'A byte order mark is added.', removed: 'The byte order mark goes.' },
  sameText: 'The text stays the same.',
  nothing: {
    toNull: 'Empty becomes null: the node then holds no data at all.',
    toEmpty: 'null becomes empty: zero bytes.',
  },
  place: 'The first difference is at byte {at}.',
  ends: '(ends before it)',
  problem: 'It has a mistake. {problem}',
  keys: 'Enter saves, Escape goes back to the edit',
  save: 'Save',
  back: 'Keep editing',
};
