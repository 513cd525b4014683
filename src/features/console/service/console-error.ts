/** The errors of console commands, and their conversion to messages for the user. */

import { getErrorText, type Translation } from '#core/base/keyed-message.ts';
import { UnsupportedError } from '#core/model/capabilities.ts';
import { KeeperError, ZooError } from '#core/model/errors.ts';
import { maskCredentials } from '#core/model/mask-credentials.ts';
import { CONFIG_NODE_PATH } from '#core/model/znode-path.ts';
import { ValueError } from '#core/values/value-error.ts';
import type { ConsoleLineSegment } from '../contract.ts';
import {
  isConsoleTextKey,
  formatConsoleSegments,
  toBackendMessageSegment,
  formatConsoleText,
  type ConsoleTextKey,
  type ConsoleTextParams,
} from './texts/texts.ts';

/**
 * How a command ended. `failed` means that the command was rejected or only partly done. `usage` means that the command
 * was invalid and nothing was sent.
 */
export type CommandOutcome = 'done' | 'failed' | 'usage' | 'unreached' | 'cancelled';

export class ConsoleError extends Error {
  override readonly name = 'ConsoleError';
  readonly outcome: CommandOutcome;
  readonly key: ConsoleTextKey;
  readonly params: ConsoleTextParams;
  readonly code: string;

  /** @param codeKey The key from which the error code is derived, if a released error has got a text of its own. */
  constructor(outcome: CommandOutcome, key: ConsoleTextKey, params: ConsoleTextParams = {}, codeKey = key) {
    super(key);
    this.code = codeKey.replace(/^./, (first) => first.toUpperCase());
    this.outcome = outcome;
    this.key = key;
    // `word` is the command argument that the error message quotes. Mask any credentials in it, because a misplaced or
    // malformed ACL may contain a password.
    const { word } = params;
    this.params = typeof word === 'string' ? { ...params, word: maskCredentials(word) } : params;
  }
}

export const createUsageError = (key: ConsoleTextKey, params?: ConsoleTextParams): ConsoleError =>
  new ConsoleError('usage', key, params);
export const createCommandError = (key: ConsoleTextKey, params?: ConsoleTextParams): ConsoleError =>
  new ConsoleError('failed', key, params);

export interface CommandErrorDescription {
  readonly outcome: CommandOutcome;
  /** The machine-readable error code in JSON output. */
  readonly code: string;
  readonly message: string;
  /** The segments of `message`, for the console's output. */
  readonly parts: ConsoleLineSegment[];
}

/**
 * Converts an error to an outcome, a code and a translated message.
 *
 * @param writeStarted Whether the failed command may have sent a write.
 * @throws The error itself if it is of an unexpected type, which indicates a bug.
 */
export function describeCommandError(
  error: unknown,
  translation: Translation,
  writeStarted = false,
): CommandErrorDescription {
  const describe = (outcome: CommandOutcome, code: string, parts: ConsoleLineSegment[]): CommandErrorDescription => ({
    outcome,
    code,
    message: parts.map(({ text }) => text).join(''),
    parts,
  });

  if (error instanceof ConsoleError)
    return describe(error.outcome, error.code, formatConsoleSegments(translation, error.key, error.params));
  const message = getErrorText(error);
  const backendParts = [toBackendMessageSegment(translation, message)];
  if (error instanceof ValueError) return describe('failed', 'BadValue', backendParts);
  if (!(error instanceof ZooError)) throw error;

  const { code, category, retrySafe } = error;
  if (category === 'cancelled') return describe('cancelled', code, formatConsoleSegments(translation, 'cancelled'));
  if (category === 'transient' || code === 'Unreachable') {
    const mayHaveWritten = writeStarted && !retrySafe;
    const parts = mayHaveWritten ? formatConsoleSegments(translation, 'outcomeUnknown', { message }) : backendParts;
    return describe('unreached', code, parts);
  }
  if (error instanceof UnsupportedError)
    return describe('failed', code, [{ text: describeUnsupported(error, translation) }]);
  if (error instanceof KeeperError && error.denial !== undefined) {
    const { text, schemes } = error.denial;
    const key = schemes.includes('digest') ? 'NoAuth' : 'noAuthWithoutAdvice';
    const heading = formatConsoleSegments(translation, key, { path: error.path ?? '' });
    return describe('failed', code, [...heading, { text: ' ' }, toBackendMessageSegment(translation, text)]);
  }

  const parts =
    error instanceof KeeperError && isConsoleTextKey(code)
      ? formatConsoleSegments(translation, code, { path: error.path ?? CONFIG_NODE_PATH })
      : backendParts;
  return describe(category === 'usage' && code !== 'FormatFailed' ? 'usage' : 'failed', code, parts);
}

/**
 * Returns the message of an UnsupportedError in the console's language. If the name of the unsupported feature has no
 * translation, the name of its operation is shown.
 */
function describeUnsupported({ feature, message, reason }: UnsupportedError, translation: Translation): string {
  if (translation.templates['unsupported'] === undefined) return message;
  const key = `feature.${feature}`;
  return formatConsoleText(translation, 'unsupported', {
    ...reason.params,
    feature: isConsoleTextKey(key) ? formatConsoleText(translation, key) : feature,
  });
}
