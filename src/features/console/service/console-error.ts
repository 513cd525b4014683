/** The errors of console commands, and their conversion to messages for the user. */

import { UnsupportedError } from '../../../core/model/capabilities.ts';
import { KeeperError, ZooError } from '../../../core/model/errors.ts';
import { maskCredentials } from '../../../core/model/mask-credentials.ts';
import { CONFIG_NODE_PATH } from '../../../core/model/znode-path.ts';
import { ValueError } from '../../../core/values/value-error.ts';
import {
  isConsoleTextKey,
  formatConsoleText,
  type ConsoleLanguage,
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

  constructor(outcome: CommandOutcome, key: ConsoleTextKey, params: ConsoleTextParams = {}) {
    super(key);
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
}

/**
 * Converts an error to an outcome, a code and a translated message.
 *
 * @param writeStarted Whether the failed command may have sent a write.
 * @throws The error itself if it is of an unexpected type, which indicates a bug.
 */
export function describeCommandError(
  error: unknown,
  language: ConsoleLanguage,
  writeStarted = false,
): CommandErrorDescription {
  if (error instanceof ConsoleError) {
    return {
      outcome: error.outcome,
      code: error.key.replace(/^./, (first) => first.toUpperCase()),
      message: formatConsoleText(language, error.key, error.params),
    };
  }
  if (error instanceof ValueError) return { outcome: 'failed', code: 'BadValue', message: error.message };
  if (!(error instanceof ZooError)) throw error;
  const { code, kind, message, retrySafe } = error;
  if (kind === 'cancelled') return { outcome: 'cancelled', code, message: formatConsoleText(language, 'cancelled') };
  if (kind === 'weather' || code === 'Unreachable') {
    const mayHaveWritten = writeStarted && !retrySafe;
    const text = mayHaveWritten ? formatConsoleText(language, 'outcomeUnknown', { message }) : message;
    return { outcome: 'unreached', code, message: text };
  }
  if (error instanceof UnsupportedError)
    return { outcome: 'failed', code, message: describeUnsupported(error, language) };
  const description =
    error instanceof KeeperError && isConsoleTextKey(code)
      ? formatConsoleText(language, code, { path: error.path ?? CONFIG_NODE_PATH })
      : message;
  return { outcome: kind === 'usage' ? 'usage' : 'failed', code, message: description };
}

/**
 * Returns the message of an UnsupportedError in the console's language. If the name of the unsupported feature has no
 * translation, the name of its operation is shown.
 */
function describeUnsupported({ feature, message, reason }: UnsupportedError, language: ConsoleLanguage): string {
  if (language === 'en') return message;
  const key = `feature.${feature}`;
  return formatConsoleText(language, 'unsupported', {
    ...reason.params,
    feature: isConsoleTextKey(key) ? formatConsoleText(language, key) : feature,
  });
}
