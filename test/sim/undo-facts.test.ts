/** Tests that the history says what a change did, and that one set of rules undoes it by every route. */
// @module-tag slow

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { buildActivityEntries, findRestToUndo, isInCategory } from '#app/jobs/view/activity-entries.ts';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { createHome } from '../support/archived-undo.ts';
import { ALICE_DIGEST_ID, BOB_DIGEST_ID, OPEN_ACL_TEXT, parseAclList } from './undo/choices.ts';
import type { Action, Route } from './undo/mixed/actions.ts';
import { listChangesByCommand, runCommand } from './undo/mixed/command.ts';
import { formatTree } from './undo/mixed/ledger.ts';
import { Site, type Disturbance } from './undo/mixed/site.ts';

const JOB_ROUTES = ['window', 'command'] as const;
const NO_DELETE = 'world:anyone:crwa';
const DELETE = { verb: 'delete', path: '/t/a', isJob: true } as const;
const ALICE = ['--auth', 'digest:alice:secret'];

async function startSite(znodes: Readonly<Record<string, string>>) {
  const site = new Site(createHome());
  onTestFinished(() => site.close());
  await site.start();
  const { other, address } = site.getEnsemble('/t/a');
  for (const [path, value] of Object.entries(znodes)) await other.create(path, encodeUtf8(value));

  const findNewest = async () => (await listChangesByCommand())[0]!;
  return {
    site,
    other,
    address,
    findNewest,
    async run(action: Action, disturbance?: Disturbance): Promise<string> {
      await site.run(action, false, disturbance);
      return (await findNewest()).id;
    },
    undo: (id: string, route: Route = 'command', overwrites = false, disturbance?: Disturbance) =>
      site.run({ route, verb: 'undo', id, overwrites }, false, disturbance),
    set: (path: string, value: string) => other.setData(path, encodeUtf8(value), -1),
    setAcl: (path: string, acl: string) => other.setACL(path, parseAclList(acl), -1),
    read: (path: string) => site.readTree().get(path),
    readTree: () => formatTree(site.readTree()),
    async listEntries() {
      const operations = [...(await site.window.listChanges()).values()].flat();
      return buildActivityEntries(await site.window.call('jobs.list', {}), operations);
    },
  };
}

describe('a deletion that the server denies', () => {
  test('is listed as incomplete with the counts of its report, and without znodes', async () => {
    const { site, run, setAcl, findNewest, listEntries } = await startSite({ '/t/a': 'a', '/t/a/tok': 'secret' });
    await setAcl('/t/a', NO_DELETE);
    const id = await run({ ...DELETE, route: 'command' });

    expect(await findNewest()).toMatchObject({ state: 'done', exitCode: 1, isIncomplete: true, counts: { remove: 0 } });
    expect((await runCommand(['undo'])).out).toMatch(/delete +incomplete/);
    expect((await listEntries()).map((entry) => isInCategory(entry, 'failed'))).toEqual([true]);
    expect(await site.window.listSavedValues(id)).toEqual([]);
  });

  test.each([
    ['a subtree', ['--recursive']],
    ['matches', ['--where', 'name = tok']],
  ])('of %s recreates nothing that its owner has deleted since', async (_name, options) => {
    const { other, address, setAcl, undo, findNewest, readTree } = await startSite({
      '/t/a': 'a',
      '/t/a/tok': 'secret',
    });
    await setAcl('/t/a', NO_DELETE);
    expect((await runCommand(['delete', address, '/t/a', ...options, '--yes'])).code).toBe(1);
    await setAcl('/t/a', OPEN_ACL_TEXT);
    for (const path of ['/t/a/tok', '/t/a']) await other.delete(path, -1);

    expect(await undo((await findNewest()).id)).toMatchObject({ succeeded: true });
    expect(readTree()).toBe('');
  });

  test('in part recreates the deleted znode below its saved parent, and not the denied one', async () => {
    const { other, run, undo, readTree } = await startSite({ '/t/a': 'a', '/t/a/tok': 'secret', '/t/a/z': 'z' });
    const id = await run({ ...DELETE, route: 'command' }, { at: 0, denies: '/t/a/tok' });
    for (const path of ['/t/a/tok', '/t/a']) await other.delete(path, -1);

    expect(await undo(id)).toMatchObject({ succeeded: true });
    expect(readTree()).toBe('/t/a=a /t/a/z=z');
  });
});

test('a move that leaves its source lists what it skipped, and a complete deletion is not incomplete', async () => {
  const { other, run, findNewest } = await startSite({ '/t/a': 'a' });
  await other.create('/t/a/live', null, { mode: CreateMode.EPHEMERAL });
  await run({ route: 'command', verb: 'move', from: '/t/a', path: '/t/b', policy: 'stop' });
  expect(await findNewest()).toMatchObject({
    kind: 'move',
    counts: { create: 1, remove: 0, leave: expect.toSatisfy((n: number) => n > 0) },
  });

  await run({ ...DELETE, path: '/t/b', route: 'command' });
  expect(await findNewest()).toMatchObject({ exitCode: 0, isIncomplete: false, counts: { remove: 1 } });
});

test('the undo of a move that restores the source but cannot delete the copy is listed as incomplete', async () => {
  const { run, undo, findNewest, listEntries } = await startSite({ '/t/a': 'a' });
  const id = await run({ route: 'command', verb: 'move', from: '/t/a', path: '/t/b', policy: 'stop' });
  await undo(id, 'command', false, { at: 0, denies: '/t/b' });

  expect(await findNewest()).toMatchObject({ kind: 'undo', isIncomplete: true });
  const entries = await listEntries();
  expect(findRestToUndo(entries[0]!, entries)?.path).toBe('/t/b');
  // The window may have last checked the move while this undo was running.
  const outdated = entries.slice(1).map((entry) => ({ ...entry, isCommandRunning: true as const }));
  expect(findRestToUndo(entries[0]!, outdated)?.path).toBe('/t/b');

  await undo(id);
  expect(await findNewest()).not.toHaveProperty('isIncomplete');
});

/** Gives the undo records the form of 1.0.0-rc.9. A killed job has no summary in its archive in any release. */
function rewriteAsRc9(home: string, address: string): void {
  for (const name of readdirSync(join(home, 'undo')).filter((each) => each.endsWith('.json'))) {
    const file = join(home, 'undo', name);
    const record = JSON.parse(readFileSync(file, 'utf8')) as { steps: object[] };
    const old = { connectOptions: undefined, connect: [address], options: ['--policy', 'unchanged', '--allow-edited'] };
    const steps = record.steps.map((step) => ({ ...step, ...old }));
    writeFileSync(file, JSON.stringify({ ...record, version: 1, outcome: undefined, steps }));
  }
}

describe.each([
  ['window', false],
  ['command', false],
  ['command', true],
] as const)('a killed deletion in the %s that runs again (records of rc.9: %s)', (route, isOld) => {
  const SEQUENCE = '/t/a/brokers/seqid';

  async function undoBothRuns(change: (fixture: Awaited<ReturnType<typeof startSite>>) => Promise<unknown>) {
    const fixture = await startSite({ '/t/a': 'a', '/t/a/brokers': 'b', [SEQUENCE]: '' });
    const { site, address, run, set, undo } = fixture;
    await set(SEQUENCE, 'old');
    const first = await run({ ...DELETE, route }, { at: 1, end: 'killBefore' });
    await change(fixture);
    // Another path makes it another job, with its own record.
    const second = await run({ ...DELETE, path: '/t/a/brokers', route });
    if (isOld) rewriteAsRc9(site.home, address);

    expect(await undo(first, route)).toMatchObject({ succeeded: true });
    return { ...fixture, second, outcome: await undo(second, route) };
  }

  test('keeps the newer value for an undo with Overwrite', async () => {
    const { outcome, undo, second, read } = await undoBothRuns(async ({ set }) => {
      for (const value of ['newer', 'newest', 'new']) await set(SEQUENCE, value);
    });
    expect(outcome).toMatchObject({ succeeded: false, output: expect.stringContaining('seqid') });
    if (route === 'command') expect(outcome.output).toContain('another undo has recreated it');

    await undo(second, route, true);
    expect(read(SEQUENCE)).toMatchObject({ value: 'new', version: 4 });
  });

  test('names the znode whose later ACL is not restored', async () => {
    const tightened = `world:anyone:ra,${ALICE_DIGEST_ID}:cdrwa`;
    const { outcome, undo, second, read } = await undoBothRuns(({ setAcl }) => setAcl(SEQUENCE, tightened));
    expect(outcome).toMatchObject({ succeeded: false, output: expect.stringContaining('seqid') });

    await undo(second, route, true);
    expect(read(SEQUENCE)?.acl).toBe(tightened);
  });

  test('is undone twice without a complaint if nothing has changed', async () => {
    expect((await undoBothRuns(() => Promise.resolve())).outcome).toMatchObject({ succeeded: true });
  });
});

describe.each([
  ['window', 'a subtree'],
  ['command', 'a subtree'],
  ['command', 'matches'],
] as const)('the version in use of a znode that exists again, in an undo of the %s for %s', (route, deleted) => {
  const SEQUENCE = '/t/a/brokers/seqid';

  async function deleteSequence() {
    const started = await startSite({ '/t/a': 'a', '/t/a/brokers': 'b', [SEQUENCE]: 'id' });
    for (let step = 0; step < 3; step++) await started.set(SEQUENCE, 'id');
    if (deleted === 'a subtree') return { ...started, id: await started.run({ ...DELETE, route, path: SEQUENCE }) };

    await runCommand(['delete', started.address, '/t/a', '--where', 'name = seqid', '--yes']);
    return { ...started, id: (await started.findNewest()).id };
  }

  test('is restored if a killed undo has created it without a record', async () => {
    const { id, undo, read } = await deleteSequence();
    await undo(id, route, false, { at: 1, end: 'killAfter' });
    expect(read(SEQUENCE)?.version).toBe(0);

    expect([(await undo(id, route)).succeeded, read(SEQUENCE)?.version]).toEqual([true, 3]);
  });

  test('stays if the application has created it', async () => {
    const { id, other, undo, read } = await deleteSequence();
    await other.create(SEQUENCE, encodeUtf8('id'));

    expect([(await undo(id, route)).succeeded, read(SEQUENCE)?.version]).toEqual([true, 0]);
  });

  test('stays if the application has created it with another value after a killed undo', async () => {
    const { id, other, undo, read } = await deleteSequence();
    await undo(id, route, false, { at: 1, end: 'killAfter' });
    await other.delete(SEQUENCE, -1);
    await other.create(SEQUENCE, encodeUtf8('later'));

    expect((await undo(id, route)).succeeded).toBe(false);
    expect(read(SEQUENCE)).toMatchObject({ value: 'later', version: 0 });
  });
});

describe.each(JOB_ROUTES)('one set of rules for a change of the %s', (route) => {
  test('Overwrite recreates a vanished znode', async () => {
    const { other, run, undo, readTree } = await startSite({ '/t/a': 'old' });
    const id = await run({ route, verb: 'set', path: '/t/a', value: 'new' });
    await other.delete('/t/a', -1);

    expect([(await undo(id, route)).succeeded, readTree()]).toEqual([false, '']);
    expect([(await undo(id, route, true)).succeeded, readTree()]).toEqual([true, '/t/a=old']);
  });

  test('created znodes stay until the old values are restored, and the rest can be tried again', async () => {
    const znodes = { '/t/a': 'a', '/t/a/y': 'ay', '/t/a/z': 'az', '/t/b': 'b', '/t/b/z': 'bz' };
    const { run, undo, read, listEntries } = await startSite(znodes);
    const id = await run({ route, verb: 'copy', from: '/t/a', path: '/t/b', policy: 'overwrite' });
    const findRest = async () => {
      const entries = await listEntries();
      return findRestToUndo(entries[0]!, entries)?.operationId.slice(0, id.length);
    };

    await undo(id, route, true, { at: 0, denies: '/t/b/z' });
    expect([read('/t/b/y')?.value, await findRest()]).toEqual(['ay', id]);

    await undo(id, route);
    expect([read('/t/b/y'), read('/t/b/z')?.value, await findRest()]).toEqual([undefined, 'bz', undefined]);
  });
});

test('an undo that can overwrite a value only after restoring the ACL keeps that value for a redo', async () => {
  const { address, set, setAcl, undo, findNewest, read } = await startSite({ '/t/a': 'copied', '/t/b': 'old' });
  await setAcl('/t/a', 'world:anyone:ra');
  const copy = ['copy', address, '/t/a', address, '/t/b', '--policy', 'overwrite', '--accept-acl', '--yes'];
  expect(await runCommand(copy)).toMatchObject({ code: 0 });
  const { id } = await findNewest();
  await setAcl('/t/b', OPEN_ACL_TEXT);
  await set('/t/b', 'later');
  await setAcl('/t/b', 'world:anyone:ra');

  expect([(await undo(id, 'command', true)).succeeded, read('/t/b')?.value]).toEqual([true, 'old']);
  await undo((await findNewest()).id);
  expect(read('/t/b')).toMatchObject({ value: 'later', acl: 'world:anyone:ra' });
});

test.each([
  ['stay if an old value is denied', true, 'added'],
  ['are removed if that ACL permits the old value', false, undefined],
])('the created znodes of an undo that restores an ACL last %s', async (_name, isDenied, added) => {
  const source = { '/t/a': '', '/t/a/added': 'added', '/t/a/locked': 'new', '/t/a/x': 'new' };
  const target = { '/t/b': '', '/t/b/locked': 'old', '/t/b/x': 'old' };
  const { address, setAcl, undo, findNewest, read } = await startSite({ ...source, ...target });
  await setAcl('/t/a/locked', 'world:anyone:ra');
  const copy = ['copy', address, '/t/a', address, '/t/b', '--policy', 'overwrite', '--accept-acl', '--yes'];
  expect(await runCommand(copy)).toMatchObject({ code: 0 });
  if (isDenied) await setAcl('/t/b/x', 'world:anyone:ra');

  expect((await undo((await findNewest()).id)).succeeded).toBe(!isDenied);
  expect([read('/t/b/locked')?.value, read('/t/b/added')?.value]).toEqual(['old', added]);
});

test('an undo removes the created znodes after a retried write, and before an ACL that forbids that', async () => {
  const source = { '/t/a': '', '/t/a/added': 'added', '/t/a/locked': 'new' };
  const { address, setAcl, undo, findNewest, readTree } = await startSite({
    ...source,
    '/t/b': '',
    '/t/b/locked': 'old',
  });
  await setAcl('/t/a/locked', 'world:anyone:ra');
  await setAcl('/t/b', NO_DELETE);
  const before = readTree();
  const copy = ['copy', address, '/t/a', address, '/t/b', '--policy', 'overwrite', '--accept-acl', '--yes'];
  expect(await runCommand(copy)).toMatchObject({ code: 0 });

  expect((await undo((await findNewest()).id)).succeeded).toBe(true);
  expect(readTree()).toEqual(before);
});

test('a znode that the console has deleted with a hidden ACL gets a substitute only on request', async () => {
  const { address, setAcl, findNewest, read } = await startSite({ '/t/a': 'a' });
  await setAcl('/t/a', `world:anyone:r,${BOB_DIGEST_ID}:cdrwa`);
  await runCommand(['sh', address, '--yes', '-c', 'delete /t/a']);
  const undo = ['undo', (await findNewest()).id, ...ALICE];

  expect(await runCommand(undo)).toMatchObject({ code: 1, err: expect.stringContaining('--accept-acl') });
  expect(await runCommand([...undo, '--accept-acl'])).toMatchObject({ err: expect.stringContaining('substitute ACL') });
  expect(read('/t/a')).toMatchObject({ value: 'a', acl: `world:anyone:r,${ALICE_DIGEST_ID}:cdrwa` });
});

test('an undo with another login removes the temporary ACL of a killed one, and ends its job', async () => {
  const { site, run, undo, setAcl, read } = await startSite({ '/t/a': 'a', '/t/a/z': 'z' });
  await setAcl('/t/a', 'world:anyone:dra');
  const id = await run({ ...DELETE, route: 'window' });
  await undo(id, 'window', false, { at: 1, end: 'killAfter' });
  expect(read('/t/a')?.acl).toMatch(/,ip:/);

  expect(await runCommand(['undo', id, ...ALICE])).toMatchObject({ code: 0 });
  expect([read('/t/a')?.acl, read('/t/a/z')?.value]).toEqual(['world:anyone:dra', 'z']);
  expect((await site.window.call('jobs.list', {})).map(({ state }) => state)).not.toContain('interrupted');
});

test.each([{ verb: 'set', path: '/t/a', value: 'new' }, DELETE] as const)(
  "a znode's History has the value from before a command's $verb",
  async (edit) => {
    const { site, address, run } = await startSite({ '/t/a': 'old', '/t/b': 'b' });
    const id = await run({ ...edit, route: 'command' });
    const query = { connectionId: site.window.getConnectionId(address), path: '/t/a', source: 'journal' } as const;

    const [write, state] = (await site.window.call('history.readZnodeRecords', query)).records;
    expect(write).toMatchObject({ kind: 'write', operationId: expect.stringContaining(id) });
    expect(state?.kind === 'state' && decodeUtf8(state.data!)).toBe('old');
  },
);

test('a rename is listed as one', async () => {
  const { site, address, findNewest } = await startSite({ '/t/a': 'a' });
  await site.window.call('node.rename', {
    connectionId: site.window.getConnectionId(address),
    path: '/t/a',
    to: '/t/b',
  });
  expect((await findNewest()).kind).toBe('rename');
});

describe('the undo of an overwritten ClickHouse table', () => {
  const VERSION = 'replicas/ch1/metadata_version';

  /** The source has had one ALTER more, so the overwrite itself leaves the versions equal. */
  async function overwriteTable(route: Route, replicaPath = VERSION) {
    const table = (root: string, version: string) => ({
      [root]: '',
      [`${root}/metadata`]: 'v0',
      [`${root}/replicas`]: '',
      [`${root}/replicas/ch1`]: '',
      [`${root}/${replicaPath}`]: version,
    });
    const fixture = await startSite({ ...table('/t/a', '1'), ...table('/t/b', '0') });
    await fixture.set('/t/a/metadata', 'v1');
    return {
      ...fixture,
      id: await fixture.run({ route, verb: 'copy', from: '/t/a', path: '/t/b', policy: 'overwrite' }),
    };
  }

  test.each(JOB_ROUTES)('by the %s needs --accept-table-version', async (route) => {
    const { id, undo, read } = await overwriteTable(route);
    expect((await undo(id, 'window')).succeeded).toBe(false);
    expect(await runCommand(['undo', id, '--yes'])).toMatchObject({
      err: expect.stringContaining('--accept-table-version'),
    });
    expect(read('/t/b/metadata')).toMatchObject({ value: 'v1', version: 1 });

    const accepted = await runCommand(['undo', id, '--accept-table-version']);
    expect(accepted).toMatchObject({ code: 0, err: expect.stringContaining('ClickHouse cannot alter') });
    expect(read('/t/b/metadata')?.value).toBe('v0');
  });

  test('asks nothing for a znode that is only called metadata', async () => {
    const { id, undo } = await overwriteTable('command', 'replicas/ch1/host');
    expect(await undo(id)).toMatchObject({ succeeded: true });
  });
});
