/** What was asked for, as the job engine takes it: sessions, files, rules. */

import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { UsageError } from '../../../core/model/errors.ts';
import { fileExportInput } from '../../../platform/transfer/export-input.ts';
import { fileExportOutput } from '../../../platform/transfer/export-output.ts';
import { pipedExportInput, STANDARD_STREAM, streamExportOutput } from '../../../platform/transfer/standard-streams.ts';
import { anew } from '../../../core/transfer/anew.ts';
import type { FileSide, JobOptions, LiveSide, Side, Work } from '../../../core/transfer/api.ts';
import type { FilesParts } from '../../data-dir/cli/open-files.ts';
import { checkPipedInput, findPipePeer } from '../../../app/cli/windows-pipes.ts';
import type { PastSide } from './read-past.ts';
import type { FileText, LiveText, SideText, TransferSettings } from './typed-command.ts';
import type { ExportInput } from '../../../core/transfer/ports.ts';
import { kindsOnDisk } from './kinds-on-disk.ts';
import type { Sides } from './sides.ts';

/** What every job is told besides its work. */
export function jobOptionsOf({ dryRun, ephemerals, acl, inheritAcl, rate }: TransferSettings): JobOptions {
  return { dryRun, ephemerals, acl, nodesPerSecondMax: rate, ...(acl || inheritAcl ? {} : { openAcl: true }) };
}

/**
 * The work of a command.
 *
 * @param goesOn whether an interrupted run is gone on with: then what is left of its file counts
 */
export async function workOf(sides: Sides, goesOn: boolean, parts: FilesParts): Promise<Work> {
  const { task, settings } = sides.command;
  const kinds = settings.dataDir === null ? null : await kindsOnDisk(settings.dataDir);
  const past = async (side: LiveText): Promise<PastSide | null> =>
    side.past === undefined ? null : (await import('./read-past.ts')).readPastSide(side, task.verb !== 'diff', parts);
  const from = async (side: LiveText): Promise<LiveSide> =>
    (await past(side))?.side ?? { kind: 'live', path: side.path, source: await sides.source(side, 'FROM'), kinds };
  const to = async (side: LiveText): Promise<LiveSide> =>
    (await past(side))?.side ?? { kind: 'live', path: side.path, source: await sides.source(side, 'TO') };
  const either = (side: SideText, ofLive: (side: LiveText) => Promise<LiveSide>): Promise<Side> =>
    side.kind === 'file' ? fileSide(side) : ofLive(side);
  switch (task.verb) {
    case 'export': {
      const { file, compression } = task;
      if (settings.dryRun && !task.overwriteFile && file !== STANDARD_STREAM) await refuseExistingFile(file);
      const output =
        file === STANDARD_STREAM
          ? { ...streamExportOutput(process.stdout, compression), prefersAscii: findPipePeer(process.stdout) !== null }
          : fileExportOutput({ file, compression, overwrite: task.overwriteFile });
      return { kind: 'export', from: await from(task.from), to: goesOn ? output : anew(output), format: task.format };
    }
    case 'import':
      return {
        kind: 'write',
        from: await fileSide(task.from),
        to: await to(task.to),
        policy: task.policy,
        removeExtra: task.removeExtra,
        only: null,
      };
    case 'copy': {
      const { side, only } = (await past(task.from)) ?? { side: await from(task.from), only: null };
      return {
        kind: 'write',
        from: side,
        to: await to(task.to),
        policy: task.policy,
        removeExtra: task.removeExtra,
        only,
      };
    }
    case 'move':
      return { kind: 'move', from: await from(task.from), to: await to(task.to), policy: task.policy };
    case 'delete':
      return { kind: 'delete', at: await to(task.at) };
    case 'diff':
      return { kind: 'compare', a: await either(task.a, from), b: await either(task.b, to) };
  }
}

/** A dry run never opens its output, so it would not notice that the real run is refused. */
async function refuseExistingFile(file: string): Promise<void> {
  if ((await stat(file).catch(() => null))?.isFile() !== true) return;
  throw new UsageError('FileExists', `${file} is there already; --overwrite-file replaces it`);
}

async function fileSide({ file, part, edited }: FileText): Promise<FileSide> {
  const input = await inputOf(file);
  return { kind: 'file', input: edited === true ? { ...input, edited } : input, below: part };
}

/** A shell may hand in a pipe by a name: `import <(ssh host cat app.jsonl)`. */
async function inputOf(file: string): Promise<ExportInput> {
  if (file === STANDARD_STREAM) return pipedExportInput(Readable.from(checkPipedInput(process.stdin, 'text')));
  const found = await stat(file).catch(() => null);
  return found?.isFIFO() === true || found?.isCharacterDevice() === true
    ? pipedExportInput(createReadStream(file))
    : fileExportInput(file);
}
