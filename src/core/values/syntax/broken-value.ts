/** Applies the editor's syntax check to a value that a command or a job writes. */

import { decodeValueAsText } from '../value-text.ts';
import { findNewDuplicateKey } from './duplicate-keys.ts';
import {
  chooseFormat,
  findDuplicateKeyProblem,
  findValueSyntaxProblem,
  type SyntaxParsers,
  type ValueSyntaxInput,
  type ValueSyntaxProblem,
} from './value-syntax.ts';
import { findXmlSyntaxProblem } from './xml-text.ts';
import { findYamlFault } from './yaml-syntax.ts';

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
const JSON_CONTAINER_START = /^\s*[[{]/;

/** A binary format's text is only a view of it. */
function toText(data: Uint8Array | null): string | null {
  if (data === null) return '';
  const { text, reader } = decodeValueAsText(data);
  return reader === null ? text : null;
}

export const DIRECT_PARSERS: SyntaxParsers = {
  checkYaml: (text) => Promise.resolve(findYamlFault(text)),
  checkXml: (text) => Promise.resolve(findXmlSyntaxProblem(text)),
};

const findSyntaxError = (input: ValueSyntaxInput): Promise<ValueSyntaxProblem | null> =>
  findValueSyntaxProblem(input, DIRECT_PARSERS);

const findProblem = async (input: ValueSyntaxInput): Promise<ValueSyntaxProblem | null> =>
  (await findSyntaxError(input)) ??
  findDuplicateKeyProblem(input, (request) => Promise.resolve(findNewDuplicateKey(request)));

/** Returns null if the write causes no syntax error and no duplicate key. */
export async function findSyntaxHazard({ path, data, previous }: ValueWrite): Promise<SyntaxHazard | null> {
  const text = toText(data);
  if (!text) return null;

  const input = { path, text, previous: toText(previous) ?? '' };
  const format = chooseFormat(input);
  // Scripts replace JSON with a marker such as `disabled` on purpose.
  if (format === 'text' || (format === 'json' && !JSON_CONTAINER_START.test(text))) return null;

  const problem = await findProblem(input);
  if (problem?.isNew !== true) return null;

  const stored = { ...input, text: input.previous };
  const hasFormat = input.previous.trim() !== '' && chooseFormat(stored) === format;
  const wasValid = hasFormat && (await findSyntaxError(stored)) === null;
  const what = problem.key === 'duplicateKey' ? 'duplicate key' : `invalid ${FORMAT_NAMES[format]}`;
  const detail = `${what} at line ${problem.line}, column ${problem.column}`;
  return { kind: wasValid ? 'brokenSyntax' : 'invalidSyntax', detail };
}
