/** Applies the editor's syntax check to a value that a command or a job writes. */

import { decodeUtf8Strict } from '../../base/utf8.ts';
import { decodeValueAsText } from '../value-text.ts';
import { findNewDuplicateKey } from './duplicate-keys.ts';
import {
  chooseFormat,
  findEditProblem,
  findValueSyntaxProblem,
  isStrayCharacter,
  type SyntaxParsers,
  type ValueSyntaxInput,
  type ValueSyntaxProblem,
} from './value-syntax.ts';
import { findXmlSyntaxProblem } from './xml-text.ts';
import { findYamlProblem } from './yaml-syntax.ts';

export interface ValueWrite {
  /** The absolute path of the znode. */
  readonly path: string;
  readonly data: Uint8Array | null;
  /** The value that is replaced. It is null for a new znode. */
  readonly previous: Uint8Array | null;
}

export interface SyntaxHazard {
  /** A write that breaks a valid value is evidence of a mistake. Any other invalid value may be a template. */
  readonly kind: 'brokenSyntax' | 'invalidSyntax';
  /** Names the format and the position, but never quotes the value, which may be a secret. */
  readonly detail: string;
}

const FORMAT_NAMES = { json: 'JSON', xml: 'XML', yaml: 'YAML', properties: 'properties', text: 'text' } as const;
const UNOBVIOUS_CAUSES: Partial<Record<ValueSyntaxProblem['key'], string>> = {
  'yamlProblem.strayTab': ': a tab',
  'yamlProblem.strayControl': ': a control character',
  'yamlProblem.strayIndicator': ': an unquoted ? or : between brackets',
};
const JSON_CONTAINER_START = /^\s*[[{]/;
/** Matches a line that starts with a key, such as `port: 8080`. */
const YAML_SETTING = /^[ -]*["']?[\w.-]+["']?:\s/m;

/** A binary format's text is only a view of it. YAML with a control character looks binary, but is checked as text. */
function toText(data: Uint8Array | null): string | null {
  if (data === null) return '';
  const { text, reader, opened } = decodeValueAsText(data);
  if (text !== null && reader === null) return text;

  const decoded = decodeUtf8Strict(opened.bytes);
  return decoded !== null && YAML_SETTING.test(decoded) ? decoded : null;
}

export const DIRECT_PARSERS: SyntaxParsers = {
  checkYaml: (text) => Promise.resolve(findYamlProblem(text)),
  checkXml: (text) => Promise.resolve(findXmlSyntaxProblem(text)),
};

const findProblem = (input: ValueSyntaxInput): Promise<ValueSyntaxProblem | null> =>
  findEditProblem(input, DIRECT_PARSERS, (request) => Promise.resolve(findNewDuplicateKey(request)));

/** A stray character, which the application may tolerate, does not excuse another error. */
async function wasValid(input: ValueSyntaxInput): Promise<boolean> {
  const stored = { ...input, text: input.previous };
  if (input.previous.trim() === '' || chooseFormat(stored) !== chooseFormat(input)) return false;

  const problem = await findValueSyntaxProblem(stored, DIRECT_PARSERS);
  return problem === null || isStrayCharacter(problem);
}

function describeProblem({ key, line, column }: ValueSyntaxProblem, formatName: string): string {
  const what = key === 'duplicateKey' ? 'duplicate key' : `invalid ${formatName}`;
  return `${what} at line ${line}, column ${column}${UNOBVIOUS_CAUSES[key] ?? ''}`;
}

/** Returns null if the write causes no syntax error and no duplicate key. */
export async function findSyntaxHazard({ path, data, previous }: ValueWrite): Promise<SyntaxHazard | null> {
  const text = toText(data);
  if (!text) return null;

  const input = { path, text, previous: toText(previous) ?? '' };
  const format = chooseFormat(input);
  // Scripts replace JSON with a marker such as `disabled` on purpose.
  if (format === 'text' || (format === 'json' && !JSON_CONTAINER_START.test(text))) return null;

  const problem = await findProblem(input);
  if (problem === null || !(problem.isNew || isStrayCharacter(problem))) return null;

  const isBroken = problem.isNew && (await wasValid(input));
  return { kind: isBroken ? 'brokenSyntax' : 'invalidSyntax', detail: describeProblem(problem, FORMAT_NAMES[format]) };
}
