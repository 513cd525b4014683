/**
 * Tests that the app can still read undo history files in an older format (written by commit a7ec4b5). The files
 * contain entries for created znodes, checksums, `auth` ACLs, and znodes that an undo recreated.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { silentLogger } from '../../../../../src/core/base/logger.ts';
import { createSeededRandom } from '../../../../../src/core/base/random.ts';
import { nodeJsTransferPlatformUtils as tools } from '../../../../../src/platform/transfer/tools.ts';
import {
  HISTORY_INDEX_FILE,
  MAX_HISTORY_OPERATIONS,
  UndoJournal,
} from '../../../../../src/app/service/history/journal.ts';
import { recordCreatesInJournal } from '../../../../../src/app/service/history/record-creates.ts';
import { createFakeClock } from '../fake-clock.ts';
import { createInMemoryLogFolder } from '../memory-logs.ts';

const SAMPLE = join(import.meta.dirname, '../../../../vectors/stored/a7ec4b5/history');

const openJournal = (files: Map<string, string[]>): UndoJournal =>
  new UndoJournal({
    folder: createInMemoryLogFolder(files),
    base64: tools.base64,
    clock: createFakeClock(),
    random: createSeededRandom(1),
    logger: silentLogger,
    onChanged: () => undefined,
    onForgotten: () => undefined,
  });

test('the history stored by commit a7ec4b5 opens with all its entries', async () => {
  const readLines = (name: string): string[] => readFileSync(join(SAMPLE, name), 'utf8').trimEnd().split('\n');
  const journal = openJournal(new Map(readdirSync(SAMPLE).map((name) => [name, readLines(name)])));
  const operations = [];
  for (const { operationId, kind, state } of await journal.operations()) {
    const entries = [];
    for await (const entry of journal.entries(operationId)) entries.push(entry);
    operations.push({ kind, state, entries });
  }
  const created = { action: 'create' };
  expect(operations).toMatchObject([
    { kind: 'create', entries: [created, created, created] },
    { kind: 'undo', entries: [{ ...created, restores: String(operations[2]?.entries[0]?.stat.czxid) }] },
    { kind: 'delete', state: 'undone', entries: [{ path: '/s/a' }] },
    { kind: 'setAcl', entries: [{ after: 'auth:[[31,"auth",""]]' }] },
    { kind: 'transfer', entries: [created, created] },
  ]);
});

test('a full history drops old creates before the copies of deleted data', async () => {
  const index = Array.from({ length: MAX_HISTORY_OPERATIONS }, (_, number) => {
    const kind = number === 0 ? { kind: 'delete' } : { kind: 'transfer', job: 'create' };
    const info = { ensemble: 'e', profileId: 'p', path: '/a', atMs: 0, nodes: 1, bytes: 0, state: 'done' };
    return JSON.stringify({ op: { operationId: `id${number}`, ...kind, ...info } });
  });
  const journal = openJournal(new Map([[HISTORY_INDEX_FILE, index]]));
  await recordCreatesInJournal({ journal, tools }, { ensemble: 'e', profileId: 'p', path: '/b' }, async (recorder) => {
    recorder.add({ path: '/b', data: null, stat: null });
  });
  const oldest = (await journal.operations()).slice(-2);
  expect(oldest.map(({ operationId }) => operationId)).toEqual(['id2', 'id0']);
});
