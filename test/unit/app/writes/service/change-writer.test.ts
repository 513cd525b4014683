/** Tests what the write module sends, reports and records after lost replies, conflicts and unreadable znodes. */

import { describe, expect, test } from 'vitest';
import { findUndoObstacle } from '#app/history/service/read-before-image.ts';
import { UndoJournal } from '#app/history/service/journal.ts';
import { TaskManager } from '#app/shared/service/shell/tasks.ts';
import type { ChangeRecord } from '#app/writes/service/change-run.ts';
import { ChangeWriter, type ApplyOptions } from '#app/writes/service/change-writer.ts';
import { toCreateOperation, type ChangeOperation } from '#app/writes/service/change.ts';
import { Perms, type Acl } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { ConnectionLostError, KeeperError } from '#core/model/errors.ts';
import { hashNodeData } from '#core/transfer/hashes.ts';
import { MAX_FAKE_BULK_REQUESTS } from '#test/support/fake-scheduler.ts';
import { createServiceHarness, toUtf8Bytes } from '../../shared/service/service-harness.ts';

const grantAnyone = (perms: number): Acl[] => [{ perms, id: { scheme: 'world', id: 'anyone' } }];
const NEW_ACL = grantAnyone(Perms.READ | Perms.ADMIN);
const expected = { version: null };
const set = (path: string, text: string): ChangeOperation => ({
  action: 'setData',
  path,
  data: toUtf8Bytes(text),
  expected,
});
const setAcl = (path: string): ChangeOperation => ({ action: 'setAcl', path, acl: NEW_ACL, expected });
const remove = (path: string): ChangeOperation => ({ action: 'delete', path, expected });
const check = (path: string): ChangeOperation => ({ action: 'check', path, expected });
const create = (path: string) => toCreateOperation(path, toUtf8Bytes('new'));
const createLostError = (sent: boolean) => new ConnectionLostError('the connection was lost', sent);

/** Creates /a, /b and the unreadable /secret. The session has no connection, as on the command line. */
async function setUp() {
  const h = createServiceHarness();
  await h.open();
  const { client, ensemble, clock, transfer } = h;
  const { tools, history: folder } = transfer;
  for (const path of ['/a', '/b']) ensemble.put(path, 'old');
  ensemble.put('/secret', 'old', grantAnyone(Perms.WRITE));
  const ignore = (): void => undefined;
  const journal = new UndoJournal({ ...h.ports, folder, onChanged: ignore, onForgotten: ignore });
  const writer = new ChangeWriter({ journal, tools, clock, tasks: new TaskManager() });
  const session = { client, origin: { ensemble: 'orders', profileId: 'p1' } };
  const records: ChangeRecord[] = [];
  const options = { signal: new AbortController().signal, onWritten: (record: ChangeRecord) => records.push(record) };
  return {
    client,
    ensemble,
    folder,
    journal,
    records,
    hash: (text: string) => hashNodeData(tools, toUtf8Bytes(text)),
    read: (path: string) => new TextDecoder().decode(ensemble.node(path).data ?? undefined),
    apply: (operations: ChangeOperation[], more: Partial<ApplyOptions> = {}) =>
      writer.apply(session, { operations }, { ...options, ...more }),
    applyInParts: (operations: ChangeOperation[]) => writer.applyInParts(session, { operations }, options),
    /** Loses the next multi or its reply. Another client then writes `theirs`, which lists paths with their data. */
    loseNextMulti(lost: 'request' | 'reply', theirs: readonly (readonly [string, string])[] = []): void {
      const { multi } = client;
      client.multi = async (ops, callOptions) => {
        client.multi = multi;
        if (lost === 'reply') await multi(ops, callOptions);
        for (const [path, text] of theirs) ensemble.put(path, text);
        throw createLostError(true);
      };
    },
    async listEntries() {
      const entries = [];
      for (const { operationId } of await journal.operations())
        for await (const entry of journal.entries(operationId)) entries.push(entry);
      return entries;
    },
  };
}

describe('a transaction whose request is lost', () => {
  test.each([
    ['a create', [set('/a', 'new'), create('/c')]],
    ['a second write to that znode', [set('/a', 'new'), set('/a', 'newer')]],
  ])('stays unconfirmed if another client writes the same data, but it also has %s', async (_, operations) => {
    const { apply, loseNextMulti } = await setUp();
    loseNextMulti('request', [['/a', 'new']]);
    await expect(apply(operations)).rejects.toMatchObject({ code: 'ConnectionLoss', retrySafe: false });
  });

  test('fails with NodeExists if the znode that it creates already existed', async () => {
    const { apply, loseNextMulti } = await setUp();
    loseNextMulti('request');
    await expect(apply([set('/a', 'new'), create('/b')])).rejects.toMatchObject({ code: 'NodeExists', path: '/b' });
  });

  test('is safe to retry if it has only checks', async () => {
    const { apply, loseNextMulti } = await setUp();
    loseNextMulti('request');
    await expect(apply([check('/a')])).rejects.toMatchObject({ retrySafe: true });
  });
});

describe('a transaction whose reply is lost', () => {
  test.each([
    ['it has a check', [check('/b'), set('/a', 'new'), create('/c')]],
    ['another client has overwritten one of its values', [set('/a', 'new'), set('/b', 'new')]],
  ])('is reported as applied although %s', async (_, operations) => {
    const { apply, loseNextMulti } = await setUp();
    loseNextMulti('reply', [['/b', 'theirs']]);
    expect(await apply(operations)).toMatchObject({ recovered: true, stat: null });
  });

  test('records the czxid of its created znode, and not a later zxid', async () => {
    const { apply, loseNextMulti, ensemble, listEntries } = await setUp();
    loseNextMulti('reply', [['/b', 'theirs']]);
    await apply([set('/a', 'new'), create('/c')]);
    const { czxid } = ensemble.node('/c').stat;
    expect(await listEntries()).toMatchObject([{ path: '/a' }, { path: '/c', stat: { czxid } }]);
  });

  test('does not record the prefix of a sequential znode as created, because undo would delete that znode', async () => {
    const { apply, loseNextMulti, listEntries } = await setUp();
    loseNextMulti('reply');
    const sequential = { ...create('/b'), mode: CreateMode.PERSISTENT_SEQUENTIAL };
    await expect(apply([sequential, check('/a')])).rejects.toMatchObject({ retrySafe: false });
    const entries = await listEntries();
    expect(entries.map((entry) => [entry.path, findUndoObstacle(entry)])).toEqual([['/b##########', 'notRecorded']]);
  });
});

describe('a setACL that loses its connection', () => {
  test('is sent at most three times', async () => {
    const { apply, client, ensemble } = await setUp();
    ensemble.before = (operation) => {
      if (operation === 'setACL' && client.count('setACL') < 10) throw createLostError(true);
    };
    await expect(apply([setAcl('/a')])).rejects.toMatchObject({ code: 'ConnectionLoss', retrySafe: true });
    expect(client.count('setACL')).toBe(3);
  });

  test('is a conflict, and is not recorded, if it was never sent and another client has set the same ACL', async () => {
    const { apply, client, journal } = await setUp();
    const { setACL } = client;
    client.setACL = async (...request) => {
      await setACL(...request);
      throw createLostError(false);
    };
    await expect(apply([setAcl('/a')])).rejects.toMatchObject({ code: 'BadVersion' });
    expect(await journal.operations()).toEqual([]);
  });
});

describe('an unreadable znode', () => {
  test('is not overwritten unless the caller has warned that undo cannot restore it', async () => {
    const { apply, applyInParts, read } = await setUp();
    const operations = [set('/a', 'new'), set('/secret', 'new')];
    await expect(apply(operations)).rejects.toMatchObject({ code: 'NotUndoable' });
    await expect(apply([setAcl('/secret')])).rejects.toMatchObject({ code: 'NoAuth' });
    expect(await applyInParts(operations)).toMatchObject({ unexpected: ['/secret'], written: 0 });
    expect([read('/a'), read('/secret')]).toEqual(['old', 'old']);
  });

  test('is written at any version if its stat is unreadable too, and leaves nothing in History', async () => {
    const { apply, ensemble, journal, read, records } = await setUp();
    ensemble.existsNeedsRead = true;
    ensemble.put('/secret', 'second version');
    await apply([set('/secret', 'new')], { allowsUnrecorded: true });
    expect(read('/secret')).toBe('new');
    expect(await journal.operations()).toEqual([]);
    expect(records).toEqual([{ operationId: null, created: [] }]);
  });

  test('is marked as not recorded in a transaction, so that undo restores only the other znodes', async () => {
    const { apply, listEntries } = await setUp();
    await apply([set('/a', 'new'), set('/secret', 'new')], { allowsUnrecorded: true });
    expect((await listEntries()).map(findUndoObstacle)).toEqual([null, 'notRecorded']);
  });
});

describe('the journal', () => {
  test.each<[string, ChangeOperation[], string, string]>([
    ['a single create', [create('/c')], '/c', 'new'],
    ['two writes to a znode', [set('/a', 'new'), set('/a', 'newer')], '/a', 'newer'],
    ['a create and a write to that znode', [create('/c'), set('/c', 'newer')], '/c', 'newer'],
    ['a create and a check of that znode', [create('/c'), check('/c')], '/c', 'new'],
    ['a transaction that deletes its own znode', [create('/d'), create('/c'), remove('/d')], '/c', 'new'],
  ])('has one entry with the final data after %s', async (_, operations, path, text) => {
    const { apply, hash, listEntries, read } = await setUp();
    expect(await apply(operations)).toMatchObject({ recovered: false });
    expect(read(path)).toBe(text);
    expect(await listEntries()).toMatchObject([{ path, after: hash(text) }]);
  });

  test('marks a transaction as atomic', async () => {
    const { apply, journal } = await setUp();
    await apply([set('/a', 'new'), set('/b', 'new')]);
    expect(await journal.operations()).toMatchObject([{ atomic: true }]);
  });

  test('does not fail a create that is already applied when the disk fills up', async () => {
    const { apply, ensemble, folder, records } = await setUp();
    ensemble.before = (operation) => {
      if (operation === 'create') folder.failFrom = 0;
    };
    expect(await apply([create('/c')])).toMatchObject({ paths: ['/c'] });
    expect(records).toMatchObject([{ operationId: null, created: [{ path: '/c' }] }]);
  });
});

describe('a change of more ACLs than are sent concurrently', () => {
  const paths = Array.from({ length: MAX_FAKE_BULK_REQUESTS + 10 }, (_, index) => `/n${index}`);

  test('continues after the server has rejected one, and records only the others', async () => {
    const { applyInParts, ensemble, listEntries } = await setUp();
    ensemble.put('/locked', null, grantAnyone(Perms.READ));
    for (const path of paths) ensemble.put(path);
    const result = await applyInParts(['/locked', ...paths].map(setAcl));
    expect(result).toMatchObject({ written: paths.length, failures: [{ paths: ['/locked'] }] });
    expect((await listEntries()).map(({ path }) => path)).toEqual(paths);
  });

  test('continues after another client has changed one of the ACLs', async () => {
    const { applyInParts, ensemble } = await setUp();
    for (const path of paths) ensemble.put(path);
    ensemble.before = (operation, path) => {
      if (operation === 'setACL' && path === '/a') throw new KeeperError(ErrorCode.BadVersion, path);
    };
    const result = await applyInParts(['/a', ...paths].map(setAcl));
    expect(result).toMatchObject({ written: paths.length, failures: [{ paths: ['/a'] }] });
  });

  test('stops after the connection is lost', async () => {
    const { applyInParts, client, ensemble } = await setUp();
    for (const path of paths) ensemble.put(path);
    ensemble.before = () => {
      if (client.count('setACL') > 0) throw createLostError(true);
    };
    const { failures } = await applyInParts(paths.map(setAcl));
    expect(failures.flatMap((failure) => failure.paths)).not.toContain(paths.at(-1));
  });
});
