/**
 * Runs the commands of a custom format. Their output and their errors may contain decoded text, so callers must neither
 * log nor store them.
 */

import { invariant } from '#core/base/invariant.ts';
import { getErrorText, joinMessages, type MessageText } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { decodeUtf8, decodeUtf8Strict } from '#core/base/utf8.ts';
import { customFormatMessages as messages } from '#core/messages/custom-formats.ts';
import { CancelledError, UsageError } from '#core/model/errors.ts';
import { findSecretSpans, isSecretName, SECRET_MASK } from '#core/values/secrets.ts';
import type { FilterOutcome, FilterRunner } from '../../shared/service/filter-ports.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import type { CustomFormat } from '../contract/custom-formats.ts';

const TIMEOUT_SECONDS = 30;
const MAX_OUTPUT_MEBIBYTES = 16;
/** A shorter text also occurs by coincidence, such as in a line number. */
const MIN_SECRET_LENGTH = 4;
/** In `shop.key: No such file or directory`, what follows the secret's name is the explanation that the user needs. */
const FILE_ERROR = /^(?:No such file|Permission denied|Is a directory|not found)/;

export interface FormatContext {
  readonly runFilter: FilterRunner;
  readonly format: Pick<CustomFormat, 'name' | 'decoder' | 'encoder'>;
  readonly path: string;
  readonly signal: CancelSignal;
}

export const getFilterRunner =
  ({ runFilter }: Pick<PlatformAdapters, 'runFilter'>): FilterRunner =>
  (commandLine, request) => {
    invariant(runFilter !== undefined, 'this host cannot run commands');
    return runFilter(commandLine, request);
  };

function describeFailure(command: MessageText, outcome: FilterOutcome): MessageText {
  if (outcome.kind === 'exited') return messages.exited({ command, code: String(outcome.code) });
  if (outcome.kind === 'killed') return messages.killed({ command, signal: outcome.signal });
  if (outcome.kind === 'notStarted') return messages.notStarted({ command, cause: getErrorText(outcome.error) });
  if (outcome.kind === 'timedOut') return messages.timedOut({ command, seconds: TIMEOUT_SECONDS });
  return messages.overflowed({ command, mebibytes: MAX_OUTPUT_MEBIBYTES });
}

/** A parser quotes the line that it rejects, and may omit the name that identifies a secret. */
function maskQuotedSecrets(stderr: string, path: string, value: Uint8Array): string {
  const text = decodeUtf8(value);
  const secrets = findSecretSpans(text, path).map(({ start, end }) => text.slice(start, end));
  return [...(isSecretName(path) ? [text] : []), ...secrets]
    .flatMap((secret) => secret.split('\n').map((line) => line.trim()))
    .filter((line) => line.length >= MIN_SECRET_LENGTH && stderr.includes(line))
    .sort((a, b) => b.length - a.length)
    .reduce((masked, line) => masked.replaceAll(line, SECRET_MASK), stderr);
}

/** @param values What the command has read or printed, and may therefore quote. */
function maskErrorOutput(stderr: string, path: string, values: readonly Uint8Array[]): string {
  const text = values.reduce((masked, value) => maskQuotedSecrets(masked, path, value), stderr);
  return findSecretSpans(text)
    .filter(({ start }) => !FILE_ERROR.test(text.slice(start)))
    .reduceRight((masked, { start, end }) => masked.slice(0, start) + SECRET_MASK + masked.slice(end), text);
}

/** @param value The text that is being saved, if that is not the input. */
async function runCommand(
  context: FormatContext,
  role: 'decoder' | 'encoder',
  input: Uint8Array,
  value = input,
): Promise<Uint8Array> {
  const { runFilter, format, path, signal } = context;
  const commandLine = format[role];
  if (commandLine === null) throw new UsageError('FormatFailed', messages.readOnly({ name: format.name }));
  const limits = { timeoutMs: TIMEOUT_SECONDS * 1_000, maxOutputBytes: MAX_OUTPUT_MEBIBYTES * 2 ** 20 };
  const outcome = await runFilter(commandLine, { input, path, signal, ...limits });
  if (outcome.kind === 'cancelled') throw new CancelledError();
  if (outcome.kind === 'exited' && outcome.code === 0) return outcome.stdout;
  const problem = describeFailure(messages[role]({ name: format.name }), outcome);
  const stderr = maskErrorOutput(
    outcome.stderr,
    path,
    outcome.kind === 'exited' ? [value, outcome.stdout] : [value],
  ).trim();
  throw new UsageError('FormatFailed', stderr === '' ? problem : joinMessages('line', [problem, stderr]));
}

/**
 * Decodes a stored value. An empty one stays empty, so that a new znode can get its first value in the format.
 *
 * @throws UsageError FormatFailed, or CancelledError.
 */
export const decodeWithFormat = async (context: FormatContext, data: Uint8Array): Promise<Uint8Array> =>
  data.length === 0 ? data : runCommand(context, 'decoder', data);

/**
 * Encodes a value, and returns the bytes to store together with what a reader would get from them.
 *
 * @throws UsageError FormatFailed if either command fails, or CancelledError.
 */
export async function encodeWithFormat(
  context: FormatContext,
  input: Uint8Array,
): Promise<{ data: Uint8Array; decoded: Uint8Array }> {
  const data = await runCommand(context, 'encoder', input);
  try {
    // The decoder also runs on empty output, which the application must be able to read too.
    return { data, decoded: await runCommand(context, 'decoder', data, input) };
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(error.code, messages.verifier({ cause: error.text })) : error;
  }
}

/** @throws UsageError FormatFailed, because replacement characters would damage the value when it is saved. */
export function toDecodedText({ format }: FormatContext, decoded: Uint8Array): string {
  const text = decodeUtf8Strict(decoded);
  if (text !== null) return text;
  throw new UsageError('FormatFailed', messages.notText({ command: messages.decoder({ name: format.name }) }));
}
