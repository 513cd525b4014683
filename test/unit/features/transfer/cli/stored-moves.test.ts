/** Tests that the stored records of a move's undo, and the start of an unfinished move, still open. */

import { cpSync, readdirSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findChange } from '#app/history/core/changes.ts';
import { createArchivedChanges } from '#app/history/node/archived-changes.ts';
import { openMoveStartFile } from '#features/transfer/cli/move-start.ts';
import type { TransferCommand } from '#features/transfer/cli/parsed-command.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../../../support/process-guard.ts';

const SAMPLES = join(import.meta.dirname, '../../../../vectors/stored');

test('the undo records of 8ba91d99 link both halves of a move, target first', async () => {
  const operations = await createArchivedChanges(join(SAMPLES, '8ba91d99')).findChange('be1d2b1f');

  const route = { paths: [{ from: '/b', to: '/a' }] };
  expect(findChange(operations, 'be1d2b1f')).toMatchObject([
    { path: '/b', route, jobSide: { name: 'TO' }, undoes: 'eb12c729-1' },
    { path: '/a', route, jobSide: { name: 'FROM' }, undoes: 'eb12c729' },
  ]);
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
