/** Tests that commands write to a long history without reading its index each time, and keep its rules. */

import { randomBytes } from 'node:crypto';
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { getUndoId } from '#app/history/contract/history.ts';
import { createHistoryLocks, openCommandHistory } from '#app/history/node/history-folders.ts';
import { UndoJournal } from '#app/history/service/journal.ts';
import { createPlaceholderBeforeImage, UNKNOWN_STAT } from '#app/history/service/read-before-image.ts';
import { MAX_HISTORY_OPERATIONS } from '#app/history/service/retention.ts';
import { silentLogger } from '#core/base/logger.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../../../support/process-guard.ts';
import { createFakeClock } from '../../shared/service/fake-clock.ts';

const FIELDS = { ensemble: 'orders', profileId: 'command', kind: 'setData', path: '/a' } as const;
const clock = createFakeClock();
const toId = (number: number): string => `${number}`.padStart(8, '0').repeat(2);

let home: string;
let indexFile: string;
let indexReads: number;
beforeEach(() => {
  home = createTemporaryDirectory('history');
  mkdirSync(join(home, 'console/history'), { recursive: true });
  indexFile = join(home, 'console/history/index.log');
  indexReads = 0;
});
afterEach(() => removeTemporaryDirectory(home));

function fillIndex(count: number, fileBytes = 100): void {
  const lines = Array.from({ length: count }, (_, number) => toId(number)).flatMap((operationId) => [
    { op: { ...FIELDS, operationId, atMs: clock.wallMs(), nodes: 0, bytes: 0, state: 'kept' }, clean: true },
    { end: { operationId, nodes: 1, bytes: 1, fileBytes } },
  ]);
  writeFileSync(indexFile, lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
}

function startCommand(bytesMax?: number): UndoJournal {
  const folder = openCommandHistory(home);
  const index = folder.log('index.log');
  const read = index.read.bind(index);
  index.read = () => {
    indexReads++;
    return read();
  };
  return new UndoJournal({
    folder: { ...folder, log: (name) => (name === 'index.log' ? index : folder.log(name)) },
    isShortLived: true,
    clock,
    random: cryptoRandomGenerator,
    logger: silentLogger,
    onChanged: () => undefined,
    onForgotten: () => undefined,
    bytesMax,
  });
}

/** Records an edit, and reads it back as a command does for its undo hint. */
async function recordEdit(journal = startCommand(), data = new Uint8Array(3)): Promise<string> {
  const writer = await journal.beginOperation(FIELDS);
  await writer.save([{ ...createPlaceholderBeforeImage('/a', 'setData', UNKNOWN_STAT), data, after: null }]);
  await writer.end();

  const paths = [];
  for await (const { path } of journal.entries(writer.operationId)) paths.push(path);
  expect(paths).toEqual(['/a']);
  return writer.operationId;
}

const listIds = async (): Promise<string[]> =>
  (await startCommand().operations()).map(({ operationId }) => operationId).reverse();

test(
  'commands read a full index once in many edits, and then evict the oldest entries that are not running',
  { tags: 'slow' },
  async () => {
    fillIndex(MAX_HISTORY_OPERATIONS);
    const lock = await createHistoryLocks(home).acquire(getUndoId({ operationId: toId(0) }));

    const added: string[] = [];
    while (indexReads < 2 && added.length < 100) added.push(await recordEdit());
    const ids = await listIds();
    await lock?.release();

    expect(added.length).toBeGreaterThan(50);
    expect(ids).toHaveLength(MAX_HISTORY_OPERATIONS);
    expect(ids.slice(0, 2)).toEqual([toId(0), toId(added.length + 1)]);
    expect(ids.slice(-added.length)).toEqual(added);
  },
);

test('the edit that exceeds the size limit evicts at once', async () => {
  const bytesMax = 200 * 10_000 + 1_000_000;
  fillIndex(200, 10_000);
  await recordEdit(startCommand(bytesMax));
  await recordEdit(startCommand(bytesMax));
  expect(indexReads).toBe(1);

  await recordEdit(startCommand(bytesMax), new Uint8Array(randomBytes(1_000_000)));

  expect(await startCommand().bytesOnDisk()).toBeLessThanOrEqual(bytesMax);
  expect(await listIds()).not.toContain(toId(0));
});

test.each([
  ['after the last check', ''],
  ['and many lines after it', '{"forget":[]}\n'.repeat(2_000)],
])('a newer version %s refuses the edit', async (_title, later) => {
  fillIndex(200);
  await recordEdit();
  appendFileSync(indexFile, `{"version":3}\n${later}`);

  await expect(recordEdit()).rejects.toMatchObject({ code: 'StoreFailed' });
});

test('an operation that may hold a password is cleaned by the next command', async () => {
  fillIndex(200);
  await recordEdit();
  const op = { ...FIELDS, operationId: toId(200), atMs: 0, nodes: 0, bytes: 0, state: 'kept' };
  appendFileSync(indexFile, `${JSON.stringify({ op })}\n`);

  await recordEdit();

  expect(readFileSync(indexFile, 'utf8')).toContain(`{"cleaned":["${toId(200)}"]}`);
});

test('a short index gets no check', async () => {
  await recordEdit();
  expect(readFileSync(indexFile, 'utf8')).not.toContain('checked');
});
