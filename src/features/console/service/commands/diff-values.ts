/** Implements the options `--patch` and `--ignore-field` of `diff`, and `--patch` of `undo`. */

import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatPatch } from '#core/model/format-patch.ts';
import { addRelativeZnodes, parseIgnoredField } from '#core/model/ignored-fields.ts';
import type { ValueDetails } from '#core/model/value-details.ts';
import type { JobNodeResult } from '#core/transfer/api.ts';
import type { ValueComparer } from '#core/transfer/values/ports.ts';
import { createUsageError } from '../console-error.ts';
import type { CommandInvocation } from '../invocation.ts';

/**
 * Returns undefined without these options.
 *
 * @param roots The absolute paths of the compared subtrees.
 */
export async function loadComparer(
  { args, host }: CommandInvocation,
  roots: readonly string[],
): Promise<ValueComparer | undefined> {
  const fields = args.texts('--ignore-field').map((word) => {
    const field = parseIgnoredField(word);
    if (field === null) throw createUsageError('badIgnoredField', { word });
    return field;
  });

  const patch = args.isEnabled('--patch');
  if (!patch && fields.length === 0) return undefined;

  return host.machine.loadPatchComparer({ patch, ignoredFields: addRelativeZnodes(fields, roots) });
}

/** With `--json`, the znode's own result has the details. */
export function printPatch(call: CommandInvocation, details: ValueDetails): void {
  const lines = formatPatch(details, {
    secret: call.text('patchSecret'),
    formatting: call.text('patchFormatting'),
    binary: call.text('patchBinary'),
    document: (number) => call.text('patchDocument', { number }),
  });
  for (const line of lines) call.printResult(line, null);
}

const WRITE_SIGNS: Partial<Record<JobNodeResult['action'], string>> = { create: '+', change: '~', remove: '-' };

/** Prints a planned write with its changed settings. */
export function printWritePatch(call: CommandInvocation, path: string, item: JobNodeResult): void {
  const sign = WRITE_SIGNS[item.action];
  if (sign === undefined) return;

  call.printResult(`${sign} ${escapeForDisplay(path)}`, { ...item, path });
  printPatch(call, item);
}
