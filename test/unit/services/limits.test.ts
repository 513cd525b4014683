/** Limits hold also against calls that come at once, when none of them has ended yet. */

import { expect, test } from 'vitest';
import { CONNECTIONS_MAX } from '../../../src/app/service/connections/connections-service.ts';
import { LABS_MAX } from '../../../src/features/local-ensemble/service/local-ensembles.ts';
import { FILES_MAX } from '../../../src/app/service/sources/opened-files.ts';
import { WATCHES_MAX } from '../../../src/app/service/watches/watches-service.ts';
import { labOptions } from '../../support/lab-options.ts';
import { exportOf, record } from '../transfer/memory-export.ts';
import { createHarness, draftOf, text } from './harness.ts';

const TOO_MANY = 5;

/** Makes more calls than there is room for; only those are refused. */
async function expectRoomFor(room: number, call: (index: number) => Promise<unknown>): Promise<void> {
  const outcomes = await Promise.allSettled(Array.from({ length: room + TOO_MANY }, (_, index) => call(index)));
  const refusals = outcomes.flatMap((outcome) => (outcome.status === 'rejected' ? [String(outcome.reason)] : []));
  expect(refusals).toEqual(Array<unknown>(TOO_MANY).fill(expect.stringContaining('TooMany')));
}

test('connections', async () => {
  const h = createHarness();
  const profiles = await Promise.all(
    Array.from({ length: CONNECTIONS_MAX + TOO_MANY }, (_, index) =>
      h.call('profiles.save', draftOf({ name: `p${index}` })),
    ),
  );
  await expectRoomFor(CONNECTIONS_MAX, (index) => h.call('connections.open', { profileId: profiles[index]!.id }));
});

test('opened files', async () => {
  const h = createHarness();
  await expectRoomFor(FILES_MAX, (index) => {
    const file = `/exports/${index}.jsonl`;
    h.transfer.files.contents.set(file, text(exportOf([record('')]).text));
    return h.call('connections.openFile', { file });
  });
});

test('watches', async () => {
  const h = createHarness();
  const connectionId = await h.open();
  const add = (path: string) => h.call('watches.add', { connectionId, path, kind: 'persistent' });
  for (let index = 0; index < WATCHES_MAX - 10; index++) await add(`/early-${index}`);
  await expectRoomFor(10, (index) => add(`/late-${index}`));
});

test('local ensembles; nothing is left of those that are refused', async () => {
  const h = createHarness();
  await expectRoomFor(LABS_MAX, () => h.call('localEnsemble.create', labOptions()));
  expect(h.localServers.dirs.size).toBe(LABS_MAX);
  expect(await h.call('profiles.list', {})).toHaveLength(LABS_MAX);
});
