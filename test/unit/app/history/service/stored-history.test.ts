/**
 * Tests that the app can still read undo history files that older commits wrote. The files of commit a7ec4b5
 * contain entries for created znodes, checksums, `auth` ACLs, and znodes that an undo recreated.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { createSeededRandom } from '#core/base/random.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import { UndoJournal } from '#app/history/service/journal.ts';
import { HISTORY_INDEX_FILE } from '#app/history/service/journal-index.ts';
import { createNewZnodeJournalEntry } from '#core/transfer/write/before-images.ts';
import { createFakeClock } from '../../shared/service/fake-clock.ts';
import { createInMemoryLogFolder } from '../../shared/service/memory-logs.ts';
import { MAX_HISTORY_OPERATIONS } from '#app/history/service/retention.ts';

function readSample(commit: string): Map<string, string[]> {
  const folder = join(import.meta.dirname, '../../../../vectors/stored', commit, 'history');
  const readLines = (name: string): string[] => readFileSync(join(folder, name), 'utf8').trimEnd().split('\n');
  return new Map(readdirSync(folder).map((name) => [name, readLines(name)]));
}

const openJournal = (files: Map<string, string[]>): UndoJournal =>
  new UndoJournal({
    folder: createInMemoryLogFolder(files),
    clock: createFakeClock(),
    random: createSeededRandom(1),
    logger: silentLogger,
    onChanged: () => undefined,
    onForgotten: () => undefined,
  });

test('the history stored by commit a7ec4b5 opens with all its entries', async () => {
  const journal = openJournal(readSample('a7ec4b5'));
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

test('the history stored by commit d9a99a5e keeps the target of each operation', async () => {
  const operations = await openJournal(readSample('d9a99a5e')).operations();
  expect(operations.map(({ target }) => target?.servers)).toEqual([['127.0.0.1:17161'], ['127.0.0.1:17161']]);
});

test('the history stored by commit c5ef2939 links a copy to its job, and an undo to the copy', async () => {
  expect(await openJournal(readSample('c5ef2939')).operations()).toMatchObject([
    { kind: 'undo', jobId: 'c4833b83ae900cc3', undoes: '0cefd9fe3a5b6950', nodes: 3 },
    { operationId: '0cefd9fe3a5b6950', job: 'copy', jobId: '11bf2f459cf987f2', state: 'undone', nodes: 3 },
  ]);
});

test('the history stored by commit 796f6956 keeps the paths of a small move', async () => {
  expect(await openJournal(readSample('796f6956')).operations()).toMatchObject([
    { job: 'move', path: '/w', moved: [{ from: '/w/src/cancelled', to: '/w/dst/cancelled' }] },
  ]);
});

test('a full history drops old creates before the copies of deleted data', async () => {
  const index = Array.from({ length: MAX_HISTORY_OPERATIONS }, (_, number) => {
    const kind = number === 0 ? { kind: 'delete' } : { kind: 'transfer', job: 'create' };
    const info = { ensemble: 'e', profileId: 'p', path: '/a', atMs: 0, nodes: 1, bytes: 0, state: 'done' };
    return JSON.stringify({ op: { operationId: `id${number}`, ...kind, ...info } });
  });
  const files = new Map([[HISTORY_INDEX_FILE, index]]);
  const journal = openJournal(files);
  const operation = await journal.beginOperation({ ensemble: 'e', profileId: 'p', kind: 'create', path: '/b' });
  await operation.save([
    createNewZnodeJournalEntry(tools, '/b', { data: null, acl: null, kind: 'persistent', ttlMs: null }, null),
  ]);
  await operation.end();
  const oldest = (await journal.operations()).slice(-2);
  expect(oldest.map(({ operationId }) => operationId)).toEqual(['id2', 'id0']);
  expect(files.get(HISTORY_INDEX_FILE)).toContainEqual(expect.stringContaining('"kind":"create"'));
});

test('the history stored by commit 8ba91d99 keeps the route of a move between connections', async () => {
  const [source, target] = await openJournal(readSample('8ba91d99')).operations();
  const route = {
    paths: [{ from: '/t/a', to: '/t/b' }],
    ends: { from: { profileId: source?.profileId }, to: { profileId: target?.profileId } },
    sourceZxid: expect.stringMatching(/^\d+$/),
  };
  expect([source, target]).toMatchObject([{ route }, { route }]);
});
