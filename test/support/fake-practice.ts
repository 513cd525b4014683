/** Two made-up clients of locks and their like: the first to ask has it, the other one waits. */

import type { CommandName } from '../../src/contract/contract.ts';
import type { PracticeClient } from '../../src/contract/practice.ts';
import type { FakeBackend, Handlers } from './fake-backend.ts';

type PracticeHandlers = Pick<Handlers, Extract<CommandName, `practice.${string}`>>;

export function fakePractice(backend: Pick<FakeBackend, 'tell'>): PracticeHandlers {
  let clients: readonly PracticeClient[] = [];
  const put = (connectionId: string, one: Pick<PracticeClient, 'recipe' | 'who'> & Partial<PracticeClient>): null => {
    const others = clients.filter(({ recipe, who }) => recipe !== one.recipe || who !== one.who);
    const blank = {
      path: '/locks/try',
      session: null,
      sessionTimeoutMs: 10_000,
      node: null,
      ahead: null,
      fence: null,
      entry: null,
      number: null,
      failure: null,
    };
    clients = [...others, { ...blank, state: 'idle', sinceMs: Date.now(), ...one }];
    backend.tell('practice.changed', { connectionId, clients: [...clients] });
    return null;
  };
  return {
    'practice.list': () => [...clients],
    'practice.begin': ({ connectionId, recipe, who, path }) => {
      const isTaken = clients.some((each) => each.recipe === recipe && each.state === 'has');
      const node = `${path}/_c_0a1b2c3d-0000-4000-8000-000000000001-lock-000000000${isTaken ? 1 : 0}`;
      return put(connectionId, {
        recipe,
        who,
        path,
        node,
        session: 0x1000a1f3c5e0041n,
        ...(isTaken ? { state: 'waits', ahead: 1 } : { state: 'has', fence: 0x1_0000_0007n }),
      });
    },
    'practice.end': ({ connectionId, recipe, who }) => put(connectionId, { recipe, who }),
    'practice.crash': ({ connectionId, recipe, who }) => put(connectionId, { recipe, who, state: 'crashed' }),
    'practice.put': () => null,
    'practice.count': ({ connectionId, who }) => put(connectionId, { recipe: 'counter', who, number: 5n }),
  };
}
