/**
 * Compares the SQL expressions in a table's metadata. Releases write the same expression with different spaces and
 * quotes, and some keep the user's redundant parentheses, as in `(d) + (toIntervalDay(30))`.
 */

/** A string, the start of a call such as `max(`, a word, or an operator or other sign. */
const TOKEN = /'(?:[^'\\]|\\.)*'|\w+\(?|[<>!=]=|<>|->|\|\||\S/gs;

/** From the weakest binding to the strongest. */
const OPERATORS_BY_PRECEDENCE = [
  [','],
  ['->', '?', ':'],
  ['OR'],
  ['AND'],
  ['NOT'],
  ['=', '==', '!=', '<>', '<', '<=', '>', '>=', 'IN', 'IS', 'LIKE', 'ILIKE', 'BETWEEN'],
  ['||'],
  ['+', '-'],
  ['*', '/', '%'],
  ['.', '['],
];
const PRECEDENCE = new Map(
  OPERATORS_BY_PRECEDENCE.flatMap((names, rank) => names.map((name) => [name, rank] as const)),
);

/** A pair of parentheses that has not been closed yet. */
interface OpenGroup {
  readonly start: number;
  /** The precedence of the weakest operator between the parentheses. */
  weakest: number;
}

/** A keyword, or the start or end of the text, separates expressions as a comma does. */
const getBindingPower = (neighbour = ''): number => PRECEDENCE.get(neighbour) ?? 0;

/** Whether the expression in the parentheses would stay together without them. Those of a call or a tuple are needed. */
function isRedundant(tokens: readonly string[], { start, weakest }: OpenGroup, end: number): boolean {
  const isCall = tokens[start] !== '(';
  return !isCall && weakest > getBindingPower(tokens[start - 1]) && weakest > getBindingPower(tokens[end + 1]);
}

function findRedundantParentheses(tokens: readonly string[]): Set<number> {
  const redundant = new Set<number>();
  const groups: OpenGroup[] = [];
  const noteOperator = (precedence: number): void => {
    const group = groups.at(-1);
    if (group !== undefined) group.weakest = Math.min(group.weakest, precedence);
  };

  for (const [index, token] of tokens.entries()) {
    const isSign = token === '-' && tokens[index - 1] === '(';
    if (token.endsWith('(')) {
      groups.push({ start: index, weakest: Infinity });
    } else if (token === ')') {
      const group = groups.pop();
      if (group === undefined || !isRedundant(tokens, group, index)) continue;

      redundant.add(group.start).add(index);
      noteOperator(group.weakest);
    } else if (!isSign) {
      noteOperator(PRECEDENCE.get(token) ?? Infinity);
    }
  }
  return redundant;
}

/** Returns a text that is equal for two spellings of one expression. It is not meant to be shown. */
export function normalizeExpression(text: string): string {
  const tokens = text.replaceAll('`', '').match(TOKEN) ?? [];
  const redundant = findRedundantParentheses(tokens);
  return tokens.filter((_, index) => !redundant.has(index)).join('');
}
