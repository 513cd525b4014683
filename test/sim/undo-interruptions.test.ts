/** Tests changes and undos that are cancelled, killed or resumed, with the window's backend and the CLI. */
// @module-tag slow

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { HistoryChange } from '#app/history/core/changes.ts';
import { silentLogger } from '#core/base/logger.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { openCommandLineJournal } from '#features/console/cli/journal.ts';
import { createHome } from '../support/archived-undo.ts';
import { parseAclList } from './undo/choices.ts';
import type { Action, Route } from './undo/mixed/actions.ts';
import { listChangesByCommand } from './undo/mixed/command.ts';
import { formatTree } from './undo/mixed/ledger.ts';
import { Site, type Disturbance } from './undo/mixed/site.ts';

async function startSite(znodes: Readonly<Record<string, string>>) {
  const site = new Site(createHome());
  onTestFinished(() => site.close());
  await site.start();
  const { other } = site.getEnsemble('/t/a');
  for (const [path, value] of Object.entries(znodes)) await other.create(path, encodeUtf8(value));

  async function run(action: Action, disturbance?: Disturbance): Promise<string> {
    await site.run(action, false, disturbance);
    return (await listChangesByCommand())[0]!.id;
  }
  const undo = (id: string, route: Route = 'window', disturbance?: Disturbance) =>
    site.run({ route, verb: 'undo', id, overwrites: false }, false, disturbance);
  const undoNewest = async () => undo((await listChangesByCommand())[0]!.id);
  const readState = async (id: string) => (await listChangesByCommand()).find((each) => each.id === id)?.state;
  return { site, other, run, undo, undoNewest, readState, readTree: () => formatTree(site.readTree()) };
}

const TWO_TREES = { '/t/a': 'a', '/t/a/z': 'az', '/t/b': 'b', '/t/b/z': 'bz' };
const COPY = { verb: 'copy', from: '/t/a', path: '/t/b', policy: 'overwrite' } as const;

test.each([
  ['a complete', 'undone', undefined],
  ['a killed', 'partly', { at: 2, end: 'killBefore' }],
] as const)('after the redo of %s undo is undone, the change is %s', async (_name, state, disturbance) => {
  const { other, run, undo, undoNewest, readState, readTree } = await startSite(TWO_TREES);
  // A copy that sets an ACL is written in steps, and so is its undo.
  await other.setACL('/t/a/z', parseAclList('world:anyone:crwa'), -1);
  const before = readTree();

  const id = await run({ ...COPY, route: 'command' });
  await undo(id, 'window', disturbance);
  await undoNewest();
  await undoNewest();
  expect(await readState(id)).toBe(state);

  if (state === 'partly') await undo(id);
  expect(readTree()).toBe(before);
});

test('a repeated undo creates a parent that it had restored before another client deleted it', async () => {
  const { other, run, undo, readTree } = await startSite({ '/t/a': 'a', '/t/a/z': 'az' });
  const id = await run({ route: 'window', verb: 'delete', path: '/t/a', isJob: true });
  await undo(id, 'sh', { at: 1, end: 'cancel' });
  await other.delete('/t/a', -1);

  expect(await undo(id)).toMatchObject({ succeeded: true });
  expect(readTree()).toBe('/t/a= /t/a/z=az');
});

describe.each(['window', 'command'] as const)('a job in the %s that overwrites a znode again when resumed', (route) => {
  async function resumeAfterOtherClient(znodes: Readonly<Record<string, string>>) {
    const fixture = await startSite(znodes);
    const { site, other } = fixture;
    const copy = { ...COPY, route, isStepwise: true };
    const readFirstEntry = async () => {
      const [[{ operationId }]] = [...(await site.window.listChanges()).values()] as [HistoryChange];
      return (await site.window.call('history.entries', { operationId, from: 0, count: 1 })).entries;
    };
    // A create is recorded after its reply.
    const meanwhile = () => vi.waitFor(async () => expect(await readFirstEntry()).toMatchObject([{ path: '/t/b' }]));
    const id = await fixture.run(copy, { at: 2, end: 'killBefore', meanwhile });
    await other.setData('/t/b', encodeUtf8('other'), -1);
    await site.run(copy, true);
    expect(site.readTree().get('/t/b')?.value).toBe('a');
    return { ...fixture, id };
  }

  test("is undone to the other client's value, and still shows the older one", async () => {
    const { site, id, undo, readTree } = await resumeAfterOtherClient(TWO_TREES);

    expect(await undo(id)).toMatchObject({ succeeded: true });
    expect(readTree()).toBe('/t/a=a /t/a/z=az /t/b=other /t/b/z=bz');
    expect(await site.window.listSavedValues(id)).toContain('b');
  });

  test('restores the older value if only its entry is selected', async () => {
    const { site, id } = await resumeAfterOtherClient(TWO_TREES);
    const { window } = site;
    const [{ operationId }] = (await window.listChanges()).get(id)!;
    const connectionId = window.getConnectionId(site.getAddress('/t/b'));

    await window.runJob(() =>
      window.call('history.undo', { connectionId, operationId, indexes: [0], conflicts: 'leave' }),
    );
    expect(site.readTree().get('/t/b')?.value).toBe('b');
  });

  test("keeps the other client's value in a znode that the job had created", async () => {
    const { id, undo, readTree } = await resumeAfterOtherClient({ '/t/a': 'a', '/t/a/z': 'az' });

    expect(await undo(id)).toMatchObject({ succeeded: true });
    expect(readTree()).toBe('/t/a=a /t/a/z=az /t/b=other');
  });
});

test('a change that is being undone is refused by the preview and by a second undo', async () => {
  const { site, run, undo, readTree } = await startSite(TWO_TREES);
  const id = await run({ ...COPY, route: 'command' });
  const [{ operationId }] = (await site.window.listChanges()).get(id)!;
  const connectionId = site.window.getConnectionId(site.getAddress('/t/b'));

  let attempts: PromiseSettledResult<unknown>[] = [];
  const meanwhile = async (): Promise<void> => {
    attempts = await Promise.allSettled([
      site.window.call('history.previewUndo', { connectionId, operationId, indexes: null, conflicts: 'leave' }),
      openCommandLineJournal(site.home, { logger: silentLogger }).withPinned(operationId, () => Promise.resolve()),
    ]);
  };
  await undo(id, 'command', { at: 1, meanwhile });

  const refusal = { reason: { message: expect.stringContaining('is being undone') } };
  expect(attempts).toMatchObject([refusal, refusal]);
  expect(readTree()).toBe('/t/a=a /t/a/z=az /t/b=b /t/b/z=bz');
});

describe("a command's move that stopped before it deleted anything", () => {
  const MOVE = { route: 'command', verb: 'move', from: '/t/a', path: '/t/c', policy: 'stop' } as const;

  test.each(['window', 'command'] as const)('stays unfinished if the %s refuses its undo', async (route) => {
    const { site, other, run, undo, readState, readTree } = await startSite({ '/t/a': 'a' });
    const id = await run(MOVE, { at: 1, end: 'cancel' });
    await other.delete('/t/a', -1);

    expect((await undo(id, route)).output).toMatch(/only ?copy/i);
    expect(await readState(id)).toBe('unfinished');

    await other.create('/t/a', encodeUtf8('a'));
    expect(await site.run(MOVE, true)).toMatchObject({ succeeded: true });
    expect(readTree()).toBe('/t/c=a');
  });

  test.each([
    ['was cancelled halfway', false, [], { at: 1, end: 'cancel' }],
    ['has deleted only some copies', false, ['/t/c/y'], undefined],
    ['has written nothing', true, ['/t/c', '/t/c/y', '/t/c/y/z'], undefined],
  ] as const)('after an undo that %s, is resumable: %s', async (_title, isResumable, edited, disturbance) => {
    const { site, run, undo } = await startSite({ '/t/a': 'a', '/t/a/y': 'ay', '/t/a/y/z': 'ayz' });
    const id = await run(MOVE, { at: 3, end: 'cancel' });
    for (const path of edited) await site.getEnsemble(path).other.setData(path, encodeUtf8('theirs'), -1);

    await undo(id, 'window', disturbance);
    const { output } = await site.run(MOVE, true);
    expect(output.includes('no interrupted run'), output).toBe(!isResumable);
  });

  test('is undone and redone as a whole', async () => {
    const { run, undo, undoNewest, readState, readTree } = await startSite({ '/t/a': 'a' });
    const id = await run(MOVE, { at: 1, end: 'cancel' });

    await undo(id, 'command');
    expect([await readState(id), readTree()]).toEqual(['undone', '/t/a=a']);
    await undoNewest();
    expect([await readState(id), readTree()]).toEqual(['done', '/t/a=a /t/c=a']);
  });
});

test.each(['console', 'sh'] as const)(
  'a create that is cancelled after it was sent in %s can be undone',
  async (route) => {
    const { run, undo, readTree } = await startSite({});
    const id = await run({ route, verb: 'create', path: '/t/a', value: 'a' }, { at: 1, end: 'cancel' });

    expect(await undo(id, route)).toMatchObject({ succeeded: true });
    expect(readTree()).toBe('');
  },
);
