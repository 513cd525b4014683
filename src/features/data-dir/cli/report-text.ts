/** The text output of `log`, and the parts that `inspect` shares. */

import type { DeletionRun, LogSpan, PastSession, SessionTally } from '../contract.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { localTime } from '../../../platform/runtime/local-time.ts';
import { quoteFileArgument, quoteZnodePath } from '../../../app/cli/shell-quoting.ts';
import { countText, timeText } from '../../../app/cli/text-format.ts';
import { table } from '../../../app/cli/table.ts';

/** A zxid, with its time where one is known. */
export const momentText = ({ zxid, atMs }: { readonly zxid: bigint; readonly atMs: number }): string =>
  `${formatId(zxid)}${atMs === 0 ? '' : ` (${localTime(atMs)})`}`;

type Client = Pick<PastSession, 'who' | 'address'>;

/** Empty where nothing is known. */
export const clientText = ({ who, address }: Client): string =>
  visible([who, address].filter((each) => each !== null).join(', '));

/** One line for each stretch without a hole. */
export const spansText = (spans: readonly LogSpan[]): string =>
  spans
    .map(
      ({ firstZxid, firstMs, lastZxid, lastMs, count }) =>
        `${countText(count)} transactions from ${momentText({ zxid: firstZxid, atMs: firstMs })} to ${momentText({ zxid: lastZxid, atMs: lastMs })}\n`,
    )
    .join('');

/** `BEFORE` is the moment at which all of it was still there. */
export const deletionsTable = (runs: readonly (DeletionRun & Client & { readonly suspectLog?: string })[]): string =>
  table(
    ['NODES', 'AT OR BELOW', 'WHEN', 'TOOK', 'SESSION', 'CLIENT', 'BEFORE', 'NOTE'],
    runs.map((run) => [
      countText(run.nodes),
      visible(run.path),
      localTime(run.firstMs),
      timeText(run.lastMs - run.firstMs),
      formatId(run.session),
      clientText(run),
      formatId(run.firstZxid - 1n),
      run.suspectLog === undefined ? '' : `${visible(run.suspectLog)} may be foreign [inferred]`,
    ]),
  );

/** One line for each kind of change. */
export const tallyText = (session: bigint, { kinds, more }: SessionTally): string =>
  `\nWhat ${formatId(session)} did${more ? ' last' : ''} (--session and --kind list it):\n${kinds.map(({ kind, count, path }) => `  ${countText(count)} ${kind} at or below ${visible(path)}\n`).join('')}`;

/** The command that puts a deletion back. @param mayOverwrite whether to suggest the command that can lose data too */
export function putBackHint(files: string, { path, firstZxid, session }: DeletionRun, mayOverwrite = true): string {
  const words = `${quoteFileArgument(files)} ${quoteZnodePath(path)} HOST:PORT ${quoteZnodePath(path)} --undo-session ${formatId(session)} --at ${formatId(firstZxid - 1n)}`;
  const restore = `
To see what putting the first back would do (without --dry-run it is done):
  zooscope copy ${words} --policy skip --dry-run
`;
  if (!mayOverwrite) return restore;
  return `${restore}To undo all that the session did, also where others have written since:
  zooscope copy ${quoteFileArgument(files)} / HOST:PORT / --undo-session ${formatId(session)} --policy overwrite --remove-extra --dry-run
`;
}
