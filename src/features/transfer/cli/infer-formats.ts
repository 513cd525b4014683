/** Lets `import` and `diff` read a configuration file without `--format`. */

import { stat } from 'node:fs/promises';
import { inferConfigFormat } from '#core/transfer/format/open.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import type { SubtreeOrExportFileArgument, TransferCommand } from './parsed-command.ts';

async function inferFormat<Side extends SubtreeOrExportFileArgument>(side: Side): Promise<Side> {
  if (side.kind !== 'file' || side.config !== undefined) return side;
  // A pipe can be read only once.
  if ((await stat(side.file).catch(() => null))?.isFile() !== true) return side;
  const format = await inferConfigFormat(createFileExportInput(side.file));
  return format === null ? side : { ...side, config: { format } };
}

export async function inferConfigFormats(command: TransferCommand): Promise<TransferCommand> {
  const { task } = command;
  if (task.verb === 'import') return { ...command, task: { ...task, from: await inferFormat(task.from) } };
  if (task.verb !== 'diff') return command;
  return { ...command, task: { ...task, a: await inferFormat(task.a), b: await inferFormat(task.b) } };
}
