/** Which sides of a command are a server's files, and at which moment. */

import { InvalidArgumentError } from 'commander';
import { isFiles, needsFiles, type TypedMoment } from '../../../app/cli/server-files/words.ts';
import type { PastText, SideText, TransferTask } from './typed-command.ts';

export interface PastOptions {
  readonly at?: TypedMoment;
  readonly atTo?: TypedMoment;
  readonly undoSession?: bigint;
}

const connectOf = (side: SideText): string => (side.kind === 'live' ? side.connect : '');
const marked = <S extends SideText>(side: S, past: PastText): S =>
  isFiles(connectOf(side)) ? { ...side, past } : side;

/** @throws InvalidArgumentError for files that would be written, and for a moment without files */
export function withPastSides(task: TransferTask, { at, atTo, undoSession }: PastOptions): TransferTask {
  if (task.verb === 'diff') {
    const isFirst = isFiles(connectOf(task.a));
    needsFiles('--at', at, connectOf(isFirst ? task.a : task.b));
    needsFiles('--at-to', atTo, connectOf(task.b));
    return {
      ...task,
      a: marked(task.a, { moment: at }),
      b: marked(task.b, { moment: atTo ?? (isFirst ? undefined : at) }),
    };
  }
  const written =
    task.verb === 'export'
      ? []
      : task.verb === 'delete'
        ? [task.at]
        : task.verb === 'move'
          ? [task.from, task.to]
          : [task.to];
  const files = written.find(({ connect }) => isFiles(connect));
  if (files !== undefined)
    throw new InvalidArgumentError(
      `'${files.connect}' is no connect string, and a data directory is only read: export, copy and diff take from it.`,
    );
  if (task.verb !== 'export' && task.verb !== 'copy') return task;
  needsFiles('--at', at, task.from.connect);
  needsFiles('--undo-session', undoSession, task.from.connect);
  return { ...task, from: marked(task.from, { moment: at, undoSession }) };
}
