/** Finds the passwords in SQL, also in ClickHouse's DDL queue, which escapes its quotes. The time must stay linear. */

import type { SecretSpan } from './secret-spans.ts';

/** Captures the text of `'a'`, of the escaped `\'a\'`, and of the `''a''` within YAML's single quotes. */
const LITERAL = new RegExp(
  [
    /\\\\'((?:[^\\\n]|\\\\\\\\(?:\\\\)?.){0,4096})\\\\'/,
    /\\'((?:[^\\\n]|\\\\(?:\\.|[^\\])|\\[^'\\]){0,4096})\\'/,
    /''([^'\s,)][^'\n]{0,4096})''/,
    /'((?:[^'\\\n]|\\.|''){0,4096})'/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'dy',
);
/** Matches what precedes a password or its hash in `CREATE USER`, and in the source of a dictionary. */
const BEFORE_PASSWORD =
  /(?:\bidentified(?: with \w{1,40})? (?:by|as)|(?:password|_hash) by|' salt|\bpassword(?: =)?|_password =) {1,9}(?=\\{0,2}')/gi;
/** ClickHouse's engines and table functions take a login as unnamed arguments, whose positions vary. */
const FUNCTION_WITH_LOGIN =
  /\b(?:(?:Materialized)?(?:MySQL|PostgreSQL)|MongoDB|Redis|ExternalDistributed|remote(?:Secure)?|(?:S3|GCS|COSN|OSS|Azure(?:BlobStorage)?|Iceberg|DeltaLake|Hudi)(?:S3|Azure|Queue)?(?:Cluster)?) ?\((?=\s{0,200}\\{0,2}')/gi;
/** Matches what lies between two literals of one call: commas, and arguments such as `shop.orders` or `now()`. */
const OTHER_ARGUMENTS = /(?:[^'()\\]|\\n|\(\)){1,200}/y;
const MAX_ARGUMENTS = 20;

function matchLiteral(text: string, at: number): { span: SecretSpan; next: number } | null {
  LITERAL.lastIndex = at;
  const range = LITERAL.exec(text)?.indices?.findLast(Boolean);
  return range ? { span: { start: range[0], end: range[1] }, next: LITERAL.lastIndex } : null;
}

/** The first literal is the address, which stays. */
function* findFurtherLiterals(text: string, argumentsStart: number): Generator<SecretSpan> {
  let literal = matchLiteral(text, argumentsStart + text.slice(argumentsStart, argumentsStart + 201).search(/\S/));

  for (let count = 0; literal !== null && count < MAX_ARGUMENTS; count++) {
    OTHER_ARGUMENTS.lastIndex = literal.next;
    literal = OTHER_ARGUMENTS.test(text) ? matchLiteral(text, OTHER_ARGUMENTS.lastIndex) : null;
    if (literal !== null) yield literal.span;
  }
}

export function* findInSql(text: string): Generator<SecretSpan> {
  if (!text.includes("'")) return;

  for (const { index, 0: lead } of text.matchAll(BEFORE_PASSWORD)) {
    const literal = matchLiteral(text, index + lead.length);
    if (literal !== null) yield literal.span;
  }

  if (!/\(\s{0,200}\\{0,2}'/.test(text)) return;
  for (const { index, 0: lead } of text.matchAll(FUNCTION_WITH_LOGIN))
    yield* findFurtherLiterals(text, index + lead.length);
}
