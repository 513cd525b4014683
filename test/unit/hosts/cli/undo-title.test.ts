/** Tests how `zooscope undo` names the change that it reverts. */

import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import type { CliRunContext } from '#app/shared/cli/run-context.ts';
import { listLinkedHalves } from '#features/transfer/cli/move-halves.ts';
import { transferCli } from '#features/transfer/cli/register.ts';
import { findArchivedJob, type ArchivedJob } from '#features/transfer/cli/undo-records.ts';
import type { ParsedUndoCommand } from '../../../../src/hosts/cli/undo/parsed-command.ts';
import { undoArchivedJob } from '../../../../src/hosts/cli/undo/undo-archived-job.ts';

vi.mock('#features/transfer/cli/move-halves.ts');
vi.mock(import('#features/transfer/cli/undo-records.ts'), async (importOriginal) => ({
  ...(await importOriginal()),
  trackUndo: (_job, run) => run({} as Parameters<typeof run>[0]),
}));

const SAMPLE = join(import.meta.dirname, '../../../vectors/stored/8ba91d99');

async function loadJob(id: string): Promise<ArchivedJob> {
  const job = (await findArchivedJob(SAMPLE, id))!;
  return { ...job, file: 'archive.jsonl.gz', record: { ...job.record, state: 'done', redoneBy: undefined } };
}

test.each([
  ['undo move eb12c729', ['eb12c729']],
  ['redo what 3d1a76ec undid', ['3d1a76ec', 'be1d2b1f']],
])('both sides of a move have the title "%s"', async (title, ids) => {
  const halves = await Promise.all(ids.map(loadJob));
  vi.mocked(listLinkedHalves).mockResolvedValue(halves);
  const run = vi.spyOn(transferCli, 'run').mockClear().mockResolvedValue(0);

  const command = { auth: [], dryRun: true } as Partial<ParsedUndoCommand> as ParsedUndoCommand;
  await undoArchivedJob(halves[0]!, [], command, { env: {} } as CliRunContext);
  expect(run.mock.calls.map(([{ undoes }]) => undoes?.title)).toEqual([title, title]);
});
