/** Checks the syntax of an edited value in every text format that Zooscope recognises. */

import { guessFieldSyntax } from '../fields/guess-syntax.ts';
import { findJsonSyntaxProblem, offsetToLineColumn, type JsonSyntaxErrorKind } from '../json-text.ts';
import { isPropertiesName } from '../properties-text.ts';
import { detectTextKind, type TextValueKind } from '../text-kind.ts';
import type { DuplicateKey, DuplicateKeyRequest } from './duplicate-keys.ts';
import type { YamlProblem } from './yaml-syntax.ts';
import type { XmlErrorKind, XmlSyntaxProblem } from './xml-text.ts';

/** The window runs the parsers in a worker. A check resolves to `unchecked` if it fails or runs out of time. */
type ParserCheck<Request, Result> = (request: Request) => Promise<Result | 'unchecked' | null>;

export type YamlChecker = ParserCheck<string, YamlProblem>;
export type DuplicateKeyChecker = ParserCheck<DuplicateKeyRequest, DuplicateKey>;

/** The parsers that are too large to load before they are needed. */
export interface SyntaxParsers {
  readonly checkYaml: YamlChecker;
  readonly checkXml: ParserCheck<string, XmlSyntaxProblem>;
}

export interface ValueSyntaxInput {
  readonly text: string;
  /** The stored text that the edit replaces. It is empty for a new znode. */
  readonly previous: string;
  readonly path: string;
  /** The format that the user has selected. */
  readonly selected?: TextValueKind | undefined;
  /** The format that the editor shows. It counts if that of the stored text is not recognised. */
  readonly shown?: TextValueKind | undefined;
}

interface Fault {
  /** The key of the message under `node.data`. */
  readonly key:
    | `jsonProblem.${JsonSyntaxErrorKind}`
    | `xmlProblem.${XmlErrorKind}`
    | `yamlProblem.${YamlProblem['fault']}`
    | 'badUnicodeEscape'
    | 'duplicateKey'
    | 'unchecked';
  readonly at: number;
}

export interface ValueSyntaxProblem {
  readonly key: Fault['key'];
  /** The line and column start at 1. */
  readonly line: number;
  readonly column: number;
  /** The line on which a duplicate key occurs first. */
  readonly firstLine?: number;
  /** Whether the edit has caused the error. Only then does a save need a confirmation. */
  readonly isNew: boolean;
}

/** Longer texts are not checked. */
export const MAX_SYNTAX_CHECK_LENGTH = 2_000_000;
/** Matches a tag of a Helm, Jinja or ERB template, or a `${…}` placeholder. */
const TEMPLATE_TAG = /\{\{.{0,200}?\}\}|\{%.{0,200}?%\}|<%.{0,200}?%>|\$\{.{0,200}?\}/g;
/** Matches a comment that starts a logical line, or a backslash with what it escapes. */
const PROPERTIES_TOKEN = /^[ \t\f]*[#!].*|\\(?:u[\da-fA-F]{4}|\r?\n[ \t\f]*[#!]?|[^])/gm;

/** Whether the settings can be read in spite of a problem. The application may have a more tolerant parser, too. */
export const isStrayCharacter = ({ key }: Pick<Fault, 'key'>): boolean => key.startsWith('yamlProblem.stray');

/** In a znode with this extension, `key: value` is a property and not YAML. */
const isPropertiesFile = (text: string, path: string): boolean =>
  isPropertiesName(path) && guessFieldSyntax(text, path) === 'properties';

/** A broken edit may no longer look like its format, so the stored text and the znode's name come first. */
export function chooseFormat({ text, previous, path, selected, shown }: ValueSyntaxInput): TextValueKind {
  if (isPropertiesFile(previous || text, path)) return selected ?? 'properties';

  const extension = /\.(json|xml|yaml|yml|properties)$/.exec(path)?.[1]?.replace('yml', 'yaml');
  const candidates = [detectTextKind(previous), shown, extension as TextValueKind | undefined];
  // Detection takes a single `key: value` line for text, because it is too little for highlighting.
  if (/^[\w.-]+: \S+\s*$/.test(previous)) candidates.push('yaml');
  return selected ?? candidates.find((kind) => kind !== undefined && kind !== 'text') ?? detectTextKind(text);
}

async function findFault(text: string, format: TextValueKind, parsers: SyntaxParsers): Promise<Fault | null> {
  if (text.length > MAX_SYNTAX_CHECK_LENGTH || text.trim() === '') return null;
  switch (format) {
    case 'json': {
      const found = findJsonSyntaxProblem(text);
      return found && { key: `jsonProblem.${found.fault}`, at: found.at };
    }
    case 'xml': {
      const found = await parsers.checkXml(text);
      if (found === 'unchecked') return { key: found, at: 0 };
      return found && { key: `xmlProblem.${found.fault}`, at: found.at };
    }
    case 'yaml': {
      const found = await parsers.checkYaml(text);
      if (found === 'unchecked') return { key: found, at: 0 };
      return found && { key: `yamlProblem.${found.fault}`, at: found.at };
    }
    case 'properties':
      // A malformed `\uXXXX`, as in `C:\users`, is the only text that `java.util.Properties.load` rejects.
      for (const { 0: token, index } of text.matchAll(PROPERTIES_TOKEN))
        if (token === '\\u') return { key: 'badUnicodeEscape', at: index };
      return null;
    case 'text':
      return null;
  }
}

/** Replaces each template tag with a number of the same length, or with spaces if its line has only tags. */
const maskTemplateTags = (text: string): string =>
  text.replace(/.+/g, (line) =>
    line.trim() !== '' && line.replace(TEMPLATE_TAG, '').trim() === ''
      ? ' '.repeat(line.length)
      : line.replace(TEMPLATE_TAG, (tag) => '1'.repeat(tag.length)),
  );

function locate(text: string, { key, at }: Fault) {
  const { line, column } = offsetToLineColumn(text, at);
  return { key, line, column, lineText: /.*/.exec(text.slice(at - column + 1))?.[0] };
}

/** Returns the first syntax error of an edited text, or null if it has none or is plain text. Never rejects. */
export async function findValueSyntaxProblem(
  input: ValueSyntaxInput,
  parsers: SyntaxParsers,
): Promise<ValueSyntaxProblem | null> {
  const { text, previous } = input;
  const format = chooseFormat(input);
  const check = (source: string): Promise<Fault | null> => findFault(source, format, parsers);

  let fault = await check(text);
  if (fault === null) return null;
  if (fault.key === 'unchecked') return { key: fault.key, line: 1, column: 1, isNew: false };

  let storedFault = text === previous ? fault : await check(previous);
  // `{{ x }}` happens to be valid YAML, so such a template need not have an error.
  const isStoredUnreadable = storedFault !== null && !isStrayCharacter(storedFault);
  const mayBeTemplate = isStoredUnreadable || (format === 'yaml' && previous.includes('{{'));
  if (mayBeTemplate && previous.search(TEMPLATE_TAG) !== -1) {
    fault = await check(maskTemplateTags(text));
    if (fault === null) return null;
    storedFault = text === previous ? fault : await check(maskTemplateTags(previous));
  }

  const { lineText, ...problem } = locate(text, fault);
  if (isStrayCharacter(fault)) return { ...problem, isNew: storedFault === null };

  const stored = storedFault && locate(previous, storedFault);
  return {
    ...problem,
    isNew: fault.key !== 'unchecked' && (stored?.key !== fault.key || stored.lineText !== lineText),
  };
}

/** Returns a key that the edit has repeated, as a problem. Those of the stored text are accepted. Never rejects. */
export async function findDuplicateKeyProblem(
  input: ValueSyntaxInput,
  checkKeys: DuplicateKeyChecker,
): Promise<ValueSyntaxProblem | null> {
  const { text, previous } = input;
  if (text === previous || text.length > MAX_SYNTAX_CHECK_LENGTH) return null;

  const syntax = chooseFormat(input);
  if (syntax === 'xml' || syntax === 'text') return null;

  // Any text parses as properties. If prose has replaced them, two lines with the same first word are no duplicate.
  const isNoLongerProperties = syntax === 'properties' && (input.selected ?? detectTextKind(text)) !== 'properties';
  if (isNoLongerProperties && !isPropertiesFile(text, input.path)) return null;

  const found = await checkKeys({ syntax, text, previous });
  if (found === null || found === 'unchecked') return null;

  const { line, column } = offsetToLineColumn(text, found.at);
  return { key: 'duplicateKey', line, column, firstLine: offsetToLineColumn(text, found.firstAt).line, isNew: true };
}

/** Returns the syntax error of an edited text, or else a key that the edit has repeated. Never rejects. */
export async function findEditProblem(
  input: ValueSyntaxInput,
  parsers: SyntaxParsers,
  checkKeys: DuplicateKeyChecker,
): Promise<ValueSyntaxProblem | null> {
  const problem = await findValueSyntaxProblem(input, parsers);
  if (problem !== null && !isStrayCharacter(problem)) return problem;

  return (await findDuplicateKeyProblem(input, checkKeys)) ?? problem;
}
