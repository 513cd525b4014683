/** Tests what a job writes to its log, and what is recovered from the log after a crash. */

import { describe, expect, test } from 'vitest';
import { OPEN_ACL } from '#core/model/acl.ts';
import type { JobNodeResult } from '#core/transfer/api.ts';
import { JobResumeLog, createWriteIntent, type JobCheckpoint } from '#core/transfer/job-log.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import {
  DeferredStack,
  restoreDeferredWrites,
  toCheckpointState,
  type DeferredWrite,
} from '#core/transfer/write/deferred-actions.ts';
import { createStep, MemoryAppendLog } from './engine-helpers.ts';

const createCheckpoint = (at: string | null, overrides: Partial<JobCheckpoint> = {}): JobCheckpoint => ({
  phase: 'running',
  at,
  nodes: 0,
  bytes: 0,
  zxidBefore: '0x10',
  postponed: [],
  fileBytes: null,
  counts: { create: 1, change: 0, remove: 0, same: 0, leave: 0, fail: 0 },
  leftOut: {},
  changed: 0,
  ...overrides,
});
const createItem = (path: string): JobNodeResult => ({
  path,
  action: 'fail',
  differences: [],
  reason: 'NoAuth',
  message: 'no',
  kind: 'persistent',
  dataLength: 0,
});

function createRecord(path: string, version: number, aversion: number, czxid = 5n): NodeRecord {
  const stat = {
    czxid,
    mzxid: 9n,
    pzxid: 9n,
    ctime: 0n,
    mtime: 0n,
    version,
    cversion: 0,
    aversion,
    ephemeralOwner: 0n,
    dataLength: 0,
    numChildren: 0,
  };
  return { path, kind: 'persistent', ttlMs: null, data: null, acl: OPEN_ACL, aclMasked: false, stat, changed: false };
}

describe('JobResumeLog', () => {
  test('recovers the items up to the last checkpoint, and none after it', async () => {
    const file = new MemoryAppendLog();
    const log = new JobResumeLog(file, 'work');
    expect(await log.open()).toEqual({ begun: false, checkpoint: null, items: [] });
    log.checkpoint(createCheckpoint('a'), [createItem('a')]);
    await log.flush();
    file.lines.push(JSON.stringify({ item: createItem('lost') }));
    const reopened = new JobResumeLog(new MemoryAppendLog(file.lines), 'work');
    expect(await reopened.open()).toEqual({ begun: true, checkpoint: createCheckpoint('a'), items: [createItem('a')] });
  });

  test('recovers the last checkpoint, with the items of all checkpoints', async () => {
    const file = new MemoryAppendLog();
    const log = new JobResumeLog(file, 'work');
    await log.open();
    for (const path of ['a', 'b', 'c']) log.checkpoint(createCheckpoint(path), [createItem(path)]);
    await log.flush();
    const { checkpoint: last, items } = await new JobResumeLog(new MemoryAppendLog(file.lines), 'work').open();
    expect(last?.at).toBe('c');
    expect(items.map(({ path }) => path)).toEqual(['a', 'b', 'c']);
  });

  test("recognizes the job's own pending writes, unless another client has changed the znode", async () => {
    const file = new MemoryAppendLog();
    const log = new JobResumeLog(file, 'work');
    await log.open();
    await log.recordIntents([
      createWriteIntent('before', createRecord('before', 3, 0)),
      createWriteIntent('x', createRecord('x', 3, 1)),
      createWriteIntent('y', null),
    ]);
    log.checkpoint(createCheckpoint('c'), []);
    await log.flush();
    const reopened = new JobResumeLog(new MemoryAppendLog(file.lines), 'work');
    await reopened.open();
    const desired = createRecord('', 0, 0);
    expect(reopened.isOwnChange('before', createRecord('before', 4, 0), desired)).toBe(false);
    expect(
      [
        [3, 1],
        [4, 1],
        [3, 2],
        [4, 2],
        [5, 1],
        [3, 3],
      ].map(([version, aversion]) =>
        reopened.isOwnChange('x', createRecord('x', version as number, aversion as number), desired),
      ),
    ).toEqual([true, true, true, true, false, false]);
    expect(reopened.isOwnChange('x', createRecord('x', 4, 1, 6n), desired)).toBe(false);
    expect(reopened.isOwnChange('y', createRecord('y', 0, 0), desired)).toBe(true);
    expect(reopened.isOwnChange('y', createRecord('y', 0, 1), desired)).toBe(false);
    expect(reopened.isOwnChange('y', createRecord('y', 1, 0), desired)).toBe(false);
    // A version that has increased by one does not prove that the job made the change. The data and the ACL must also
    // equal what the job was writing. Otherwise the change came from another client.
    const other = { data: new Uint8Array([1]) };
    expect(reopened.isOwnChange('x', { ...createRecord('x', 3, 1), ...other }, desired)).toBe(true);
    expect(reopened.isOwnChange('x', { ...createRecord('x', 4, 1), ...other }, desired)).toBe(false);
    expect(reopened.isOwnChange('x', { ...createRecord('x', 4, 2), acl: [] }, desired)).toBe(false);
    expect(reopened.isOwnChange('x', { ...createRecord('x', 3, 2), acl: null }, desired)).toBe(false);
  });

  test('stays bounded in size as the job grows', { tags: 'slow' }, async () => {
    const file = new MemoryAppendLog();
    const log = new JobResumeLog(file, 'work');
    await log.open();
    await log.recordArchive({ bytes: 7, isComplete: false });
    let maxSize = 0;
    for (let round = 0; round < 120; round++) {
      const name = (i: number): string => `${String(round).padStart(4, '0')}-${i}-${'n'.repeat(150)}`;
      await log.recordIntents(Array.from({ length: 500 }, (_, i) => createWriteIntent(name(i), null)));
      log.checkpoint(createCheckpoint(`${String(round).padStart(4, '0')}-9`), []);
      await log.flush();
      maxSize = Math.max(maxSize, await file.size());
    }
    expect(maxSize).toBeLessThan(5 * 1024 * 1024);
    const reopened = new JobResumeLog(new MemoryAppendLog(file.lines), 'work');
    expect([(await reopened.open()).checkpoint?.at, reopened.archive.bytes]).toEqual(['0119-9', 7]);
  });

  test('refuses the file of a newer release with an error that keeps the job', async () => {
    const file = new MemoryAppendLog(['{"job":9,"work":"work"}']);
    await expect(new JobResumeLog(file, 'work').open()).rejects.toMatchObject({ code: 'StoreFailed' });
    expect(file.lines).toEqual(['{"job":9,"work":"work"}']);
  });

  test.each([
    ['another work', ['{"job":1,"work":"other"}']],
    ['an invalid version', ['{"job":0,"work":"work"}']],
    ['no log', ['hello']],
  ])('rejects a file with %s', async (_name, lines) => {
    await expect(new JobResumeLog(new MemoryAppendLog(lines), 'work').open()).rejects.toMatchObject({
      code: 'LogMismatch',
    });
  });
});

describe('the stack of deferred actions', () => {
  const note = {
    action: 'remove',
    differences: [],
    reason: null,
    message: null,
    kind: 'persistent',
    dataLength: 0,
  } as const;
  const deferredRemove = (relative: string) =>
    ({
      relative,
      act: 'remove',
      version: 2,
      acl: null,
      before: createRecord(relative, 2, 1),
      note,
      second: false,
      blocked: false,
    }) as const;

  test('returns the actions for subtrees that the traversal has left, deepest first', () => {
    const stack = new DeferredStack<DeferredWrite>();
    for (const path of ['', 'a', 'a/b']) stack.push({ ...deferredRemove(path) });
    expect(stack.advanceTo(createStep('a/b/c', 'same')).map(({ relative }) => relative)).toEqual([]);
    expect(stack.advanceTo(createStep('a/c', 'same')).map(({ relative }) => relative)).toEqual(['a/b']);
    expect(stack.advanceTo(createStep('ab', 'same')).map(({ relative }) => relative)).toEqual(['a']);
    expect(stack.takeAll().map(({ relative }) => relative)).toEqual(['']);
  });

  test('blocks the ancestors of a znode that stays, but not its siblings', () => {
    const stack = new DeferredStack<DeferredWrite>();
    for (const path of ['', 'a']) stack.push({ ...deferredRemove(path) });
    stack.advanceTo(createStep('a/x', 'leave'));
    expect(stack.advanceTo(createStep('b', 'same')).map(({ blocked }) => blocked)).toEqual([true]);
    stack.push({ ...deferredRemove('b') });
    expect(stack.takeAll().map(({ relative, blocked }) => `${relative} ${String(blocked)}`)).toEqual([
      'b false',
      ' true',
    ]);
  });

  test('is restored from a checkpoint unchanged', () => {
    const stack = new DeferredStack<DeferredWrite>();
    for (const path of ['', 'a', 'a/b']) stack.push({ ...deferredRemove(path) });
    stack.advanceTo(createStep('a/b/c', 'leave'));
    const restored = restoreDeferredWrites(
      JSON.parse(JSON.stringify(toCheckpointState(stack))) as ReturnType<typeof toCheckpointState>,
      'a/b/c',
    );
    expect(toCheckpointState(restored)).toEqual(toCheckpointState(stack));
    expect(restored.takeAll().map(({ relative, version, blocked }) => [relative, version, blocked])).toEqual([
      ['a/b', 2, true],
      ['a', 2, true],
      ['', 2, true],
    ]);
  });
});
