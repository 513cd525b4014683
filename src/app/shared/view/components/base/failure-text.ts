/** Formats an error for the screen and for the clipboard. */

import type { MessageParam } from '#core/base/keyed-message.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { formatPathsInText } from '#core/values/readable-names.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { useText } from '../../i18n/use-text.ts';

const LOST_SERVER_KEYS = new Set([
  'job.lostAgain',
  'client.waitingForSpareServer',
  'client.waitingForAddress',
  'client.noSpareServer',
  'client.heldList',
  'client.heldValue',
  'client.viewerWaiting',
  'client.viewerHeldList',
  'client.viewerHeldValue',
]);

/**
 * Repeating the read does not help with these errors. In a job they have the code Unreachable, whose heading and hint
 * would mislead: the other servers may be healthy.
 */
export const isLostServerStop = ({ messageKeyed }: Failure): boolean => LOST_SERVER_KEYS.has(messageKeyed?.key ?? '');

/** Whether adding credentials to the session can resolve a failure. These schemes depend on how the session connects. */
export function mayCredentialsHelp({ code, denial }: Failure): boolean {
  const schemes = denial?.schemes ?? [];
  return code === 'NoAuth' && (schemes.length === 0 || schemes.some((each) => !['sasl', 'ip', 'x509'].includes(each)));
}

/**
 * Returns the heading and the optional second line of an error. Together they state the problem once, with ZooKeeper's
 * error code if there is one. Zooscope's own codes are only copied to the clipboard.
 *
 * @param operation Names the operation that failed, and becomes the heading.
 */
export function describeFailure(failure: Failure, operation?: string): string[] {
  const { t } = useText();
  const { code } = failure;
  if (operation === undefined && isLostServerStop(failure)) return describeFailure(failure, t('common.lostServerStop'));
  const parts = describeProblem(failure, operation !== undefined);
  // Ignore case, because ZooKeeper's spelling can differ from the code's name, as in InvalidACL.
  if (code in ErrorCode && ![operation, ...parts].join().toLowerCase().includes(code.toLowerCase()))
    parts.push(t('common.withCode', { text: parts.pop() ?? '', code }));
  return operation === undefined ? parts : [operation, parts.join(t('common.colon'))];
}

function describeProblem({ kind, code, reason, message, messageKeyed }: Failure, hasHeading: boolean): string[] {
  const { tryTranslate, translateBackend } = useText();
  const reasonText = reason && tryTranslate(reason.key, reason.params);
  if (reasonText !== undefined) return [reasonText];
  const category = tryTranslate(`error.${code}`);
  const text = translateBackend(messageKeyed ?? message);
  if (category === undefined) return [text];
  // These messages add only the path, or the internal name of the rejected call.
  if (kind === 'server' || kind === 'denied' || code === 'NotUndoable') return [category];
  // The category would repeat a message that has the code, or a usage error's message, which names the problem.
  const isComplete = text.includes(code) || (kind === 'usage' && (hasHeading || code === 'ReadOnlyConnection'));
  if (isComplete && messageKeyed !== undefined)
    return [startsWithName(text, messageKeyed) ? text : text.replace(/^[a-z]/, (letter) => letter.toUpperCase())];
  return [category, text];
}

/** Returns whether a text starts with a parameter or a program's name, whose case must not change. */
const startsWithName = (text: string, message: MessageParam): boolean =>
  typeof message === 'object'
    ? /^(ssh|kubectl)\b/.test(text) || Object.values(message.params).some((param) => startsWithName(text, param))
    : message !== '' && text.startsWith(String(message));

/**
 * Returns the error's message, code, kind, layer and path as lines of text.
 *
 * @param operation Describes the operation that failed, if it is known.
 */
export function formatFailureForClipboard(failure: Failure, operation?: string): string {
  const lines = [
    ...(operation === undefined ? [] : [operation]),
    failure.message,
    ...(failure.denial ? [failure.denial.text.text] : []),
    `code: ${failure.code}`,
    `kind: ${failure.kind}`,
    `layer: ${failure.layer}`,
    ...(failure.path === null ? [] : [`path: ${failure.path}`]),
    `retry is safe: ${failure.retrySafe ? 'yes' : 'no'}`,
  ];
  return formatPathsInText(lines.join('\n'));
}
