import { expect, test } from 'vitest';
import { ConnectionLostError } from '#core/model/errors.ts';
import type { EnsembleProbe } from '#features/maintenance/service/ensemble-probe.ts';
import { describePlan, readNextStep } from '#features/maintenance/service/members/read-plan.ts';
import { createFakeClock } from '../../../app/shared/service/fake-clock.ts';
import { listLines, ModelEnsemble } from './model-ensemble.ts';

test('the removal of a server that is no member and has no address does not mention its clients', async () => {
  const change = { kind: 'remove', id: 9n } as const;
  const step = new ModelEnsemble(listLines(3), true).plan(change);
  const probe = { servers: [], ask: () => Promise.resolve('') } as unknown as EnsembleProbe;
  const plan = await describePlan(probe, change, step, new AbortController().signal);
  expect(plan).toMatchObject({ next: { kind: 'done' }, clients: null });
});

test('with one known address, the client port of a new member does not hide the other members', async () => {
  const queried = new Set<string>();
  const probe: EnsembleProbe = {
    clock: createFakeClock(),
    servers: [{ host: 'zk1', port: 2181 }],
    usesTls: false,
    fallbackConfig: [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888:participant`).join('\n'),
    ask({ host, port }) {
      queried.add(`${host}:${port}`);
      return Promise.reject(new ConnectionLostError('connection refused', false));
    },
    openSession: () => expect.unreachable(),
  };
  const change = { kind: 'add', line: 'server.4=zk4:2888:3888;2184' } as const;
  await readNextStep(probe, { change, useRestarts: false }, new AbortController().signal);
  expect([...queried].sort()).toEqual(['zk1:2181', 'zk2:2181', 'zk3:2181', 'zk4:2184']);
});
