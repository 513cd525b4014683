/** Defines the error for invalid syntax in a search filter. The error includes the position of the problem. */

/** Describes what the parser expected, for CLI messages. The UI has translations under the same keys. */
export const EXPECTED_FILTER_TOKEN_DESCRIPTIONS = {
  condition: 'a condition, such as name *.json',
  word: 'a filter keyword: name, value, field, below, path, kind, size, children, changed, created, age, owner, acl or version',
  joining: '"and", "or" or "not"',
  text: 'the text to search for (use quotes if it contains spaces or special characters)',
  quote: 'a closing quote',
  bracket: 'a closing parenthesis',
  expression: 'a quoted regular expression, such as ~ "db-[0-9]+" (backreferences and lookarounds are not supported)',
  jsonPath: 'a JSON path, such as $.db.hosts[0]',
  path: 'a path, such as /config',
  kind: 'a znode type: persistent, ephemeral, sequential, container or ttl',
  number: 'a number, such as > 1000',
  size: 'a size, such as > 100 kB',
  when: '"within", "before" or "after"',
  age: '> or < followed by a duration, such as > 30 d',
  moment: 'a duration such as 10 min, 2 h or 30 d, or a time such as 2026-01-31, 14:05 or yesterday',
  owner: 'a session ID such as 0x1000a1f3c5e0003, or a client’s IP address',
  right: 'a permission: create, delete, read, write or admin',
  shorter: 'at most 2,000 characters',
} as const;
export type ExpectedFilterToken = keyof typeof EXPECTED_FILTER_TOKEN_DESCRIPTIONS;

export class FilterProblem extends Error {
  override readonly name = 'FilterProblem';
  readonly expected: ExpectedFilterToken;
  /** The range of the error in the text. If the text ends too early, `start` and `end` both equal its length. */
  readonly start: number;
  readonly end: number;

  constructor(expected: ExpectedFilterToken, { start, end }: { readonly start: number; readonly end: number }) {
    super(`expected ${EXPECTED_FILTER_TOKEN_DESCRIPTIONS[expected]}`);
    this.expected = expected;
    this.start = start;
    this.end = end;
  }
}
