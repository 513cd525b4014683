import { expect, test } from 'vitest';
import { ConnectionLostError } from '#core/model/errors.ts';
import type { MonitoringCommandSender } from '#app/shared/service/ports.ts';
import { queryEnsembleClients } from '#features/sessions/service/query-clients.ts';

test('a frozen server causes only one timeout per poll, and its clients count as unknown', async () => {
  let nowMs = 0;
  const ask: MonitoringCommandSender = () => {
    nowMs += 3_000;
    return Promise.reject(new ConnectionLostError('no answer', false));
  };
  const clock = { monotonicMs: () => nowMs, wallMs: () => nowMs, after: () => () => undefined };
  const result = await queryEnsembleClients(
    {
      clock,
      servers: [{ host: 'zk1', port: 2181 }],
      ask,
      askAdmin: ask,
      config: () => Promise.resolve(''),
      refused: new Map(),
    },
    'requested',
  );
  expect(result).toMatchObject({ atMs: 3_000, gap: 'noList', servers: [{ listSource: null }] });
});
