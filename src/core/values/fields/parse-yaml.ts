/** Parses YAML as SnakeYAML does, which ignores the indentation inside quotes and brackets. */

import { Composer, Lexer, Parser, type CST, type Document, type LineCounter, type YAMLError } from 'yaml';
import { runSlicedTaskWithoutPausing, type TimeSlicedTask } from '../../tasks/time-slicer.ts';

const OPTIONS = { schema: 'failsafe', uniqueKeys: false, logLevel: 'silent' } as const;
/** SnakeYAML accepts `"text"#comment`. */
const TOLERATED_ERROR = /^Comments must be separated/;
/** Maven replaces placeholders such as `@project.version@` before the application reads the text. */
export const MAVEN_PLACEHOLDER = /^@[\w.-]+@/;
const LEXEMES_PER_STEP = 500;
/** The composer is recursive, and would overflow the stack at about this depth. */
const MAX_DEPTH = 2_000;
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

/** Does most of the work of parsing. Composing the documents does the rest, and cannot be divided into steps. */
export function* parseYamlTokens(text: string, lineCounter?: LineCounter): TimeSlicedTask<CST.Token[]> {
  const parser = new Parser(lineCounter?.addNewLine);
  const tokens: CST.Token[] = [];
  lineCounter?.addNewLine(0);

  let count = 0;
  for (const lexeme of createLenientLexer().lex(text)) {
    tokens.push(...parser.next(lexeme));
    if (parser.stack.length > MAX_DEPTH) throw new RangeError('The YAML is nested too deeply.');
    if (++count % LEXEMES_PER_STEP === 0) yield;
  }

  return [...tokens, ...parser.end()];
}

export function parseYamlDocuments(text: string, lineCounter: LineCounter): Document[] {
  return [...new Composer(OPTIONS).compose(runSlicedTaskWithoutPausing(parseYamlTokens(text, lineCounter)))];
}

const isToleratedError = (text: string, offset: number, code: string, message: string): boolean =>
  TOLERATED_ERROR.test(message) || (code === 'BAD_SCALAR_START' && MAVEN_PLACEHOLDER.test(text.slice(offset)));

/** Returns the first error for which an application would reject the document. */
export function findYamlError(document: Document, text: string): YAMLError | undefined {
  return document.errors.find(({ pos, code, message }) => !isToleratedError(text, pos[0], code, message));
}

/** Ends the composer early. It never leaves `composeValidYaml`. */
class InvalidYamlError extends Error {}

/** Returns null at the first such error, because the library needs seconds to collect those of a long broken text. */
export function* composeValidYaml(tokens: readonly CST.Token[], text: string): TimeSlicedTask<Document[] | null> {
  if (tokens.some(({ type }) => type === 'error')) return null;

  const onError = (source: unknown, code: string, message: string, isWarning = false): void => {
    // The source of an error in a scalar is its offset.
    const offset = typeof source === 'number' ? source : text.length;
    if (!isWarning && !isToleratedError(text, offset, code, message)) throw new InvalidYamlError(message);
  };
  const composer = new Composer(OPTIONS);
  Object.assign(composer, { onError });

  const documents: Document[] = [];
  try {
    for (const document of composer.compose(tokens)) {
      if (document.errors.length > 0) return null;
      documents.push(document);
      yield;
    }
  } catch (error) {
    if (error instanceof InvalidYamlError) return null;
    throw error;
  }
  return documents;
}
