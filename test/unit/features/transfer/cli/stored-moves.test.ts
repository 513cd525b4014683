/** Tests that the stored records of a move's undo, and the start of an unfinished move, still open. */

import { cpSync, readdirSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findMoveHalf, listLinkedHalves } from '#features/transfer/cli/move-halves.ts';
import { openMoveStartFile } from '#features/transfer/cli/move-start.ts';
import type { TransferCommand } from '#features/transfer/cli/parsed-command.ts';
import { findArchivedJob } from '#features/transfer/cli/undo-records.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../../../support/process-guard.ts';

const SAMPLES = join(import.meta.dirname, '../../../../vectors/stored');

test('the undo records of 8ba91d99 link both halves of a move, target first', async () => {
  const source = (await findArchivedJob(join(SAMPLES, '8ba91d99'), 'be1d2b1f'))!;

  expect((await listLinkedHalves(source)).map(({ record }) => record.path)).toEqual(['/b', '/a']);
  expect(await findMoveHalf(source, 0)).toMatchObject({ side: 'FROM', hasCopies: true, otherSide: { path: '/b' } });
  expect(source.record.undoneBy).toBe('3d1a76ec');
});

test('a second run finds the start of the unfinished move that bbae73f4 has stored', async () => {
  const home = createTemporaryDirectory('stored-move');
  onTestFinished(() => removeTemporaryDirectory(home));
  cpSync(join(SAMPLES, 'bbae73f4'), home, { recursive: true });
  const folder = join(home, 'unfinished-moves');
  for (const name of readdirSync(folder)) utimesSync(join(folder, name), new Date(), new Date());

  const at = (path: string) => ({ kind: 'live', connect: '127.0.0.1:28129', path });
  const command = {
    task: { verb: 'move', from: at('/c'), to: at('/d') },
    networks: [undefined, undefined],
  } as unknown as TransferCommand;
  expect((await openMoveStartFile(home, command))?.zxid).toBe(0x23n);
});
