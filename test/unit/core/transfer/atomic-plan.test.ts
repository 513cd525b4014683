/** Tests how a planned import or copy that is one transaction handles other clients and a refusing server. */

import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { JobOptions } from '#core/transfer/api.ts';
import {
  AS_COMMAND,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  runTransferJob,
} from './engine-helpers.ts';

function createEnsemble(): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/s', '/t', '/t/extra']) ensemble.put(path, '');
  for (const name of ['a', 'b', 'c']) ensemble.put(`/s/${name}`, 'new');
  for (const name of ['b', 'c']) ensemble.put(`/t/${name}`, 'old');
  return ensemble;
}

const describeTarget = (ensemble: FakeTransferEnsemble): string =>
  [...ensemble.nodes]
    .filter(([path]) => path.startsWith('/t/'))
    .map(([path, { data }]) => `${path.slice(3)}=${decodeUtf8(data ?? new Uint8Array())}`)
    .sort()
    .join(' ');

/** @param interfere Runs each time that the job has saved znodes for its undo, and so just before it writes. */
function mirror(ensemble: FakeTransferEnsemble, interfere: (time: number) => void, options: Partial<JobOptions> = {}) {
  const source = ensemble.source();
  const sides = { from: createLiveEnsembleSubtreeRef(source, '/s'), to: createLiveEnsembleSubtreeRef(source, '/t') };
  let times = 0;
  const save = async (images: readonly { path: string; action: string }[]): Promise<void> => {
    if (images.some(({ path, action }) => path === '/t/b' && action === 'setData')) interfere(++times);
  };
  const spec = { kind: 'write', ...sides, only: null, policy: 'overwrite', removeExtra: true } as const;
  return runTransferJob(spec, { ...AS_COMMAND, accepts: [], ...options }, { before: { save } });
}

function rejectWritesTo(ensemble: FakeTransferEnsemble, rejected: string): void {
  const set = ensemble.set.bind(ensemble);
  ensemble.set = (path, ...rest) => {
    if (path === rejected) throw new KeeperError(ErrorCode.QuotaExceeded, path);
    return set(path, ...rest);
  };
}

test.each([
  [0, 'atomic'],
  [2, 'atomic'],
  [3, 'conflicts'],
])('after %i conflicts with another client, the job is complete and reports %s', async (conflicts, atomicity) => {
  const ensemble = createEnsemble();
  const { end } = await mirror(ensemble, (time) => {
    if (time <= conflicts) ensemble.set('/t/b', encodeUtf8(`theirs ${time}`));
  });
  expect([end.state, end.atomicity, describeTarget(ensemble)]).toEqual(['done', atomicity, 'a=new b=new c=new']);
  expect(end.progress.counts).toMatchObject({ create: 1, change: 2, remove: 1, same: 1, fail: 0, leave: 0 });
});

test('a write that another client has already made is left out of the transaction', async () => {
  const ensemble = createEnsemble();
  const { end } = await mirror(ensemble, (time) => void (time === 1 && ensemble.set('/t/b', encodeUtf8('new'))));
  expect([end.atomicity, end.progress.counts.change, ensemble.node('/t/b').version]).toEqual(['atomic', 1, 1]);
});

test('a rejected transaction writes nothing', async () => {
  const ensemble = createEnsemble();
  rejectWritesTo(ensemble, '/t/b');
  const { end } = await mirror(ensemble, () => undefined);
  expect([end.failure?.code, describeTarget(ensemble)]).toEqual(['NothingWritten', 'b=old c=old extra=']);
});

test('a job that keeps going writes the rest of a rejected transaction, but deletes no extra znode', async () => {
  const ensemble = createEnsemble();
  rejectWritesTo(ensemble, '/t/b');
  const { end } = await mirror(ensemble, () => undefined, { accepts: ['writeFails'] });
  expect([end.atomicity, describeTarget(ensemble)]).toEqual(['rejected', 'a=new b=old c=new extra=']);
  expect([end.progress.counts.fail, end.progress.leftOut]).toEqual([1, { writesFailed: 1 }]);
});

test('a write that has become impossible since the plan ends the job before the transaction', async () => {
  const ensemble = createEnsemble();
  const { end } = await mirror(ensemble, () => {
    ensemble.node('/t/b').owner = 7n;
    ensemble.set('/t/b', null);
  });
  expect([end.failure?.code, describeTarget(ensemble)]).toEqual(['PlanIncomplete', 'b= c=old extra=']);
});
