import { expect, test } from 'vitest';
import { ConnectionLostError } from '../../../../src/core/model/errors.ts';
import type { AskServer } from '../../../../src/app/service/ports.ts';
import { askClients } from '../../../../src/features/sessions/service/ask-clients.ts';

test('a frozen server is waited for once in a round, and its clients count as not known', async () => {
  let nowMs = 0;
  const ask: AskServer = () => {
    nowMs += 3_000;
    return Promise.reject(new ConnectionLostError('no answer', false));
  };
  const clock = { monotonicMs: () => nowMs, wallMs: () => nowMs, after: () => () => undefined };
  const round = await askClients(
    {
      clock,
      servers: [{ host: 'zk1', port: 2181 }],
      ask,
      askAdmin: ask,
      config: () => Promise.resolve(''),
      refused: new Map(),
    },
    false,
  );
  expect(round).toMatchObject({ atMs: 3_000, gap: 'noList', servers: [{ toldBy: null }] });
});
