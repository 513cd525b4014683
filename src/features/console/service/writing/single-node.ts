/**
 * Overwrites or deletes a single znode. Another client may have changed the znode since the console printed its value.
 * In that case, the user must confirm before the change is lost.
 */

import { truncateText } from '#core/base/slice-text.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { isKeeperError, KeeperError } from '#core/model/errors.ts';
import { findChangedLines } from '#core/model/line-diff.ts';
import { maskSecretsInLines } from '#core/values/secrets.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { isPlaceholderBeforeImage } from '#app/history/service/read-before-image.ts';
import { createCommandError } from '../console-error.ts';
import { toStatJson } from '../formats.ts';
import type { CommandInvocation } from '../invocation.ts';
import { splitValueIntoLinesForDiff } from '../stored-values.ts';
import { confirmWrite, type WriteRiskLevel } from './confirm-write.ts';
import {
  applyConsoleChange,
  expectTypedVersion,
  readBeforeImageOrThrow,
  warnIfFormatIsLost,
  warnIfMaskIsAdded,
  warnIfUnencoded,
  warnIfNotUndoable,
} from './recorded-writes.ts';
import { getUndoIdField } from './undo-stack.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import { getWrittenState, type AppliedTransaction } from '#app/writes/service/change.ts';

const MAX_DIFF_LINES = 20;
const MAX_DIFF_LINE_LENGTH = 300;

/** A value in a custom format, as its readers see it. The warnings and the preview describe that, not the stored bytes. */
export interface DecodedWrite {
  readonly data: Uint8Array;
  /** Warns and returns null if the stored value is not in the format. */
  decodeStored(stored: Uint8Array): Promise<Uint8Array | null>;
}

/**
 * Prints the removed lines, followed by the added lines.
 *
 * @param mask Returns the lines to show. They are compared before that, so a changed secret still appears as a change.
 */
export function printLineDiff(
  call: CommandInvocation,
  before: readonly string[],
  after: readonly string[],
  mask = (lines: readonly string[]) => lines,
): void {
  const changed = findChangedLines(before, after);
  for (const [kind, sign, lines, indexes] of [
    ['removed', '-', mask(before), changed.before],
    ['added', '+', mask(after), changed.after],
  ] as const) {
    for (const index of [...indexes].slice(0, MAX_DIFF_LINES)) {
      const line = lines[index] ?? '';
      call.print(kind, `${sign} ${truncateText(line, MAX_DIFF_LINE_LENGTH)}`);
    }
    if (indexes.size > MAX_DIFF_LINES) call.note('andMore', { count: indexes.size - MAX_DIFF_LINES });
  }
}

/**
 * Overwrites or deletes a znode, after a confirmation if one is needed. For example, another client may have changed the
 * znode since the console printed it.
 *
 * @param version The version that the user specified. If undefined, the version that the console last printed is
 *   expected. If the console never printed the znode, any version is accepted.
 */
async function confirmAndOverwrite(
  call: CommandInvocation,
  write: { readonly path: string; readonly action: 'setData' | 'delete'; readonly data: Uint8Array | null },
  version: number | undefined,
  weight: WriteRiskLevel,
  decoded?: DecodedWrite,
): Promise<{ readonly applied: AppliedTransaction; readonly image: ZnodeBeforeImage }> {
  const { path, action, data } = write;
  const image = await readBeforeImageOrThrow(call, { ...write, expected: { version: null } });
  const before = decoded && image.data ? await decoded.decodeStored(image.data) : image.data;
  const after = decoded?.data ?? data;
  const losesFormat = decoded
    ? before === null && image.data !== null
    : action === 'setData' && warnIfFormatIsLost(call, image, data);
  const isUnencoded = decoded === undefined && (await warnIfUnencoded(call, write));
  const addsMask = warnIfMaskIsAdded(call, { path, data: after }, before);
  const currentStat = isPlaceholderBeforeImage(image) ? undefined : image.stat;
  if (currentStat !== undefined && version !== undefined && version !== -1 && version !== currentStat.version)
    throw new KeeperError(ErrorCode.BadVersion, path);
  const seen = version === undefined ? call.state.seen.get(path) : undefined;
  const changed = seen !== undefined && currentStat !== undefined && seen.mzxid !== currentStat.mzxid;
  if (changed) {
    const values = { path, seen: String(seen.version), now: String(currentStat.version) };
    if (!call.output.canAsk || call.scope.flags.yes) throw createCommandError('changedSinceRead', values);
    call.note('changedMeanwhile', values);
  }
  const wasConfirmed = await confirmWrite(call, {
    riskLevel: warnIfNotUndoable(call, [image], changed || losesFormat || isUnencoded || addsMask ? 'risky' : weight),
    record: { bytes: estimateUndoBytes(1, image.stat.dataLength) },
    what: call.text(action === 'setData' ? 'willSet' : 'willDelete', {
      path,
      version: String(currentStat?.version ?? '?'),
    }),
    preview: () =>
      printLineDiff(
        call,
        splitValueIntoLinesForDiff(before ?? image.data),
        splitValueIntoLinesForDiff(after),
        (lines) => maskSecretsInLines(path, lines),
      ),
  });
  const typed = expectTypedVersion(version ?? (wasConfirmed || seen !== undefined ? currentStat?.version : undefined));
  const expected = { ...typed, ...(typed.version !== null && currentStat && { czxid: currentStat.czxid }) };
  const applied = await applyConsoleChange(call, { operations: [{ ...write, expected }] }, [image], wasConfirmed);
  return { applied, image };
}

/**
 * Sets the value of a znode.
 *
 * @param version The version that the user specified, or the version of the value from which `data` was derived.
 */
export async function setNodeValue(
  call: CommandInvocation,
  path: string,
  data: Uint8Array | null,
  version: number | undefined,
  weight: WriteRiskLevel = 'one',
  decoded?: DecodedWrite,
): Promise<void> {
  const write = { action: 'setData', path, data } as const;
  const { applied, image } = await confirmAndOverwrite(call, write, version, weight, decoded);
  const { stat } = getWrittenState(applied);
  if (call.state.seen.get(path) !== undefined) call.state.seen.set(path, stat);
  call.printResult(null, {
    path,
    stat: toStatJson(stat),
    ...(call.state.isSingleCommand && (await getUndoIdField(call))),
  });
  call.printStat(stat);
  if (call.output.canAsk && !isPlaceholderBeforeImage(image)) call.note('written', { version: String(stat.version) });
}

/** Deletes a znode that has no children. */
export async function deleteSingleNode(
  call: CommandInvocation,
  path: string,
  version: number | undefined,
): Promise<void> {
  await confirmAndOverwrite(call, { action: 'delete', path, data: null }, version, 'one').catch((error: unknown) => {
    if (isKeeperError(error, 'NoAuth')) call.note('parentDecides');
    throw error;
  });
  call.state.seen.delete(path);
  call.printResult(null, { path, deleted: 1 });
}
