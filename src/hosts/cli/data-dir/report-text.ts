/** What `log` and `inspect` print for people. */

import type {
  DeletionRun,
  FileProblem,
  Inspection,
  LogSpan,
  PastSession,
  SessionTally,
} from '../../../contract/data-dir.ts';
import { visible } from '../../../model/visible-text.ts';
import { formatId } from '../../../model/zxid.ts';
import { localTime } from '../../../platform/runtime/local-time.ts';
import { table } from '../look/text.ts';
import { quoteFileName } from '../shell-quoting.ts';
import { bytesText, countText, nodesText, timeText } from '../transfer/text-format.ts';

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
export const deletionsTable = (runs: readonly (DeletionRun & Client)[]): string =>
  table(
    ['NODES', 'AT OR BELOW', 'WHEN', 'TOOK', 'SESSION', 'CLIENT', 'BEFORE'],
    runs.map((run) => [
      countText(run.nodes),
      visible(run.path),
      localTime(run.firstMs),
      timeText(run.lastMs - run.firstMs),
      formatId(run.session),
      clientText(run),
      formatId(run.firstZxid - 1n),
    ]),
  );

/** One line for each kind of change. */
export const tallyText = (session: bigint, { kinds, more }: SessionTally): string =>
  `\nWhat ${formatId(session)} did${more ? ' last' : ''} (--session and --kind list it):\n${kinds.map(({ kind, count, path }) => `  ${countText(count)} ${kind} at or below ${visible(path)}\n`).join('')}`;

const shellWord = (text: string): string =>
  /^[\w./-]+$/.test(text) ? text : `'${visible(text).replaceAll("'", String.raw`'\''`)}'`;

/** Unlike the path of a znode, a file name is not read with `\uXXXX` escapes. */
const fileWord = (name: string): string => (visible(name) === name ? shellWord(name) : quoteFileName(name));

/** The command that puts a deletion back. */
export function putBackHint(files: string, { path, firstZxid, session }: DeletionRun): string {
  const words = `${fileWord(files)} ${shellWord(path)} HOST:PORT ${shellWord(path)} --undo-session ${formatId(session)} --at ${formatId(firstZxid - 1n)}`;
  return `
To see what putting the first back would do (without --dry-run it is done):
  zooscope copy ${words} --policy skip --dry-run
To undo all that the session did, also where others have written since:
  zooscope copy ${fileWord(files)} / HOST:PORT / --undo-session ${formatId(session)} --policy overwrite --remove-extra --dry-run
`;
}

const PROBLEMS: Readonly<Record<FileProblem['code'], (problem: FileProblem) => string>> = {
  snapshotDamaged: ({ file, detail }) => `${file} is damaged (${detail})`,
  logDamaged: ({ file, detail }) => `${file} is damaged (${detail})`,
  logEmpty: ({ file }) => `${file} has no header, as a full disk leaves it; nothing is lost with it`,
  logTorn: ({ file }) => `${file} ends in half a transaction, as after a crash; no client was told that it succeeded`,
  gap: ({ detail }) => `transactions are missing: ${detail}`,
  noSnapshot: () => 'there is no sound snapshot',
  noLogs: () => 'there are no logs: if dataLogDir lies elsewhere, name zoo.cfg, or the folder above both',
  inexact: ({ file }) => `the logs do not confirm the tree of ${file}: they end too early, or their digest is another`,
  epoch: ({ file, detail }) => `${file} does not fit the data (${detail})`,
};

/** The verdict first. */
export function inspectionText({ files, problems, starts, whole }: Inspection, spans: readonly LogSpan[]): string {
  const rows = files.map(({ name, kind, bytes, sound, count, lastZxid }) => [
    name,
    bytesText(bytes),
    kind === 'log' ? `${countText(count)} transactions` : nodesText(count),
    lastZxid === null ? '' : formatId(lastZxid),
    sound ? 'sound' : 'DAMAGED',
  ]);
  return [
    starts
      ? 'A server starts on these files.\n'
      : 'A server does not start on these files, or starts with changes missing.\n',
    ...problems.map((problem) => `${problem.fatal ? 'error' : 'note'}: ${PROBLEMS[problem.code](problem)}\n`),
    `\n${table(['FILE', 'SIZE', 'HAS', 'UP TO', 'CHECKSUMS'], rows)}\n${spansText(spans)}`,
    whole === null
      ? 'They have no whole state.\n'
      : `The last whole state is ${momentText(whole)}, with ${nodesText(whole.nodes)}.\n`,
    whole === null || whole.lost === 0
      ? ''
      : `${countText(whole.lost)} transactions come after it, and cannot be applied.\n`,
  ].join('');
}

/** What to do about files that no server starts on. */
export const repairAdvice = ({ whole }: Inspection): string => `
If the other servers of its ensemble have a quorum: stop it, move its version-2 away, keep myid, start it. It copies everything from them.
Else: ${whole === null ? 'add a sound snapshot from a backup or from another server' : '--repair-to NEW-FOLDER writes the last whole state as a copy that a server starts on'}.
`;
