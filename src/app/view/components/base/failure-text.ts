/** Formats an error as plain text for the clipboard, with all the details that a bug report needs. */

import { formatPathsInText } from '../../../../core/values/readable-names.ts';
import type { Failure } from '../../../contract/shapes.ts';

/**
 * Returns the error's message, code, kind, layer and path as lines of text.
 *
 * @param operation Describes the operation that failed, if it is known.
 */
export function formatFailureForClipboard(failure: Failure, operation?: string): string {
  const lines = [
    ...(operation === undefined ? [] : [operation]),
    failure.message,
    `code: ${failure.code}`,
    `kind: ${failure.kind}`,
    `layer: ${failure.layer}`,
    ...(failure.path === null ? [] : [`path: ${failure.path}`]),
    `retry is safe: ${failure.retrySafe ? 'yes' : 'no'}`,
  ];
  return formatPathsInText(lines.join('\n'));
}
