/**
 * Overwrites or deletes a single znode. If another client has written it since the console printed its value, that
 * write is never lost without confirmation.
 */

import { ErrorCode } from '../../../../core/model/error-code.ts';
import { isAnswer, KeeperError } from '../../../../core/model/errors.ts';
import { changedLines } from '../../../../core/model/line-diff.ts';
import type { BeforeImage } from '../../../../core/transfer/api.ts';
import { dataPrint } from '../../../../core/transfer/prints.ts';
import { isPlaceholder } from '../../../../app/service/history/image-of.ts';
import { refusal } from '../console-error.ts';
import { statFields } from '../formats.ts';
import type { Invocation } from '../invocation.ts';
import { comparedLines, lostLayers } from '../stored-values.ts';
import type { TextKey } from '../texts/texts.ts';
import { consent, type Weight } from './consent.ts';
import { readImage, sendSingleWrite, warnIfNotUndoable } from './recorded-writes.ts';

const DIFFERENCE_LINES_MAX = 20;
const DIFFERENCE_LINE_MAX = 300;

/** Prints the removed lines, followed by the added lines. */
export function printDifference(call: Invocation, before: readonly string[], after: readonly string[]): void {
  const changed = changedLines(before, after);
  for (const [kind, sign, lines, places] of [
    ['removed', '-', before, changed.before],
    ['added', '+', after, changed.after],
  ] as const) {
    for (const at of [...places].slice(0, DIFFERENCE_LINES_MAX)) {
      const line = lines[at] ?? '';
      call.print(kind, `${sign} ${line.slice(0, DIFFERENCE_LINE_MAX)}${line.length > DIFFERENCE_LINE_MAX ? '…' : ''}`);
    }
    if (places.size > DIFFERENCE_LINES_MAX) call.note('andMore', { count: places.size - DIFFERENCE_LINES_MAX });
  }
}

interface Overwrite {
  readonly path: string;
  readonly image: BeforeImage;
  readonly data: Uint8Array | null;
  /**
   * The version that the user specified. If undefined, the version that was last shown is used, or any version if none
   * was shown.
   */
  readonly version: number | undefined;
  readonly weight: Weight;
  readonly what: TextKey;
}

/**
 * Asks the user for confirmation if it is required.
 *
 * @returns The expected version to send with the request.
 */
async function agreedVersion(
  call: Invocation,
  { path, image, data, version, weight, what }: Overwrite,
): Promise<number> {
  const now = isPlaceholder(image) ? undefined : image.stat;
  if (now !== undefined && version !== undefined && version !== -1 && version !== now.version)
    throw new KeeperError(ErrorCode.BadVersion, path);
  const seen = version === undefined ? call.state.seen.get(path) : undefined;
  const changed = seen !== undefined && now !== undefined && seen.mzxid !== now.mzxid;
  if (changed) {
    const values = { path, seen: String(seen.version), now: String(now.version) };
    if (!call.output.canAsk || call.scope.flags.yes) throw refusal('changedSinceRead', values);
    call.note('changedMeanwhile', values);
  }
  const shown = await consent(call, {
    weight: warnIfNotUndoable(call, [image], changed ? 'risky' : weight),
    what: call.text(what, { path, version: String(now?.version ?? '?') }),
    preview: () => printDifference(call, comparedLines(image.data), comparedLines(data)),
  });
  return version ?? (shown || seen !== undefined ? now?.version : undefined) ?? -1;
}

/**
 * Sets the value of a znode.
 *
 * @param version The version that the user specified, or the version of the value from which `data` was derived.
 */
export async function setValue(
  call: Invocation,
  path: string,
  data: Uint8Array | null,
  version: number | undefined,
  weight: Weight = 'one',
): Promise<void> {
  const image = await readImage(call, path, 'setData');
  const lost = call.output.canAsk ? lostLayers(image.data, data) : null;
  if (lost !== null) call.note('losesLayers', { layers: lost });
  const sent = await agreedVersion(call, {
    path,
    image,
    data,
    version,
    weight: lost === null ? weight : 'risky',
    what: 'willSet',
  });
  const write = { image, after: dataPrint(call.host.tools, data), version: sent };
  const { stat } = await sendSingleWrite(call, write, (expected) => call.client.setData(path, data, expected));
  if (call.state.seen.get(path) !== undefined) call.state.seen.set(path, stat);
  call.result(null, { path, stat: statFields(stat) });
  call.printStat(stat);
  if (call.output.canAsk && !isPlaceholder(image)) call.note('written', { version: String(stat.version) });
}

/** Deletes a znode that has no children. */
export async function deleteOne(call: Invocation, path: string, version: number | undefined): Promise<void> {
  const image = await readImage(call, path, 'delete');
  const sent = await agreedVersion(call, { path, image, data: null, version, weight: 'one', what: 'willDelete' });
  const write = { image, after: null, version: sent };
  await sendSingleWrite(call, write, (expected) => call.client.delete(path, expected)).catch((error: unknown) => {
    if (isAnswer(error, 'NoAuth')) call.note('parentDecides');
    throw error;
  });
  call.state.seen.delete(path);
  call.result(null, { path, deleted: 1 });
}
