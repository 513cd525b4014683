/** Parses YAML as SnakeYAML does, which ignores the indentation inside quotes and brackets. */

import { Composer, Lexer, Parser, type Document, type LineCounter, type YAMLError } from 'yaml';

const OPTIONS = { schema: 'failsafe', uniqueKeys: false, logLevel: 'silent' } as const;
/** SnakeYAML accepts `"text"#comment`. */
const TOLERATED_ERROR = /^Comments must be separated/;
/** Maven replaces placeholders such as `@project.version@` before the application reads the text. */
export const MAVEN_PLACEHOLDER = /^@[\w.-]+@/;
const ENCLOSED_STATES = ['parseQuotedScalar', 'parseFlowCollection'] as const;

/** The library has no option for this, so these private members are used. `indentNext` is the required indentation. */
type LexerInternals = { indentNext: number } & Record<
  (typeof ENCLOSED_STATES)[number],
  () => Generator<string, unknown>
>;

function createLenientLexer(): Lexer {
  const lexer = new Lexer();
  const internals = lexer as unknown as LexerInternals;
  for (const name of ENCLOSED_STATES) {
    const parse = internals[name].bind(lexer);
    internals[name] = function* () {
      const { indentNext } = internals;
      internals.indentNext = 0;
      const nextState = yield* parse();
      internals.indentNext = indentNext;
      return nextState;
    };
  }
  return lexer;
}

export function parseYamlDocuments(text: string, lineCounter?: LineCounter): Document[] {
  const parser = new Parser(lineCounter?.addNewLine);
  Object.assign(parser, { lexer: createLenientLexer() });
  return [...new Composer(OPTIONS).compose(parser.parse(text))];
}

/** Returns the first error for which an application would reject the document. */
export function findYamlError(document: Document, text: string): YAMLError | undefined {
  return document.errors.find(
    ({ message, code, pos }) =>
      !TOLERATED_ERROR.test(message) && !(code === 'BAD_SCALAR_START' && MAVEN_PLACEHOLDER.test(text.slice(pos[0]))),
  );
}
