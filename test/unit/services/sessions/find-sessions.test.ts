import { expect, test } from 'vitest';
import type { ServerAddress } from '../../../../src/core/client/transport.ts';
import { ConnectionLostError } from '../../../../src/core/model/errors.ts';
import { parseCons } from '../../../../src/app/service/server-queries/parse-cons.ts';
import { findSessions } from '../../../../src/features/sessions/service/find-sessions.ts';
import { fakeClock } from '../fake-clock.ts';
import { answerOf } from './answers.ts';

const servers: ServerAddress[] = [
  { host: 'zk-1', port: 2181 },
  { host: 'zk-3', port: 2181 },
];
const REFUSAL = (word: string): string => `${word} is not executed because it is not in the whitelist.\n`;
const place = ({ host }: ServerAddress) => (host === 'zk-1' ? 'member-1' : 'member-3');
const [first, last] = (['member-1', 'member-3'] as const).map((member) =>
  parseCons(answerOf('apache-3.8.0', member, 'cons'))?.find(({ session }) => session !== null),
);

const MEMBERS = 'server.1=zk-1:2888:3888;2181\nserver.3=zk-3:2888:3888;2181';

function asking(allowed: readonly string[], config = MEMBERS) {
  const asked: string[] = [];
  return {
    asked,
    clock: fakeClock(),
    servers,
    refused: new Map<string, Set<string>>(),
    askAdmin: () => Promise.reject(new ConnectionLostError('nobody there', false)),
    config: () => Promise.resolve(config),
    ask(server: ServerAddress, word: string): Promise<string> {
      asked.push(`${server.host} ${word}`);
      if (word === 'srvr')
        return Promise.resolve(
          `Zookeeper version: 3.8.0-x, built on now\nConnections: 2\nMode: ${server.host === 'zk-3' ? 'leader' : 'follower'}\nNode count: 9\n`,
        );
      return Promise.resolve(allowed.includes(word) ? answerOf('apache-3.8.0', place(server), word) : REFUSAL(word));
    },
  };
}

test('the machine, the server and the end of each session, for one question to each server and one to the leader', async () => {
  const from = asking(['cons', 'dump']);
  const own = first?.session ?? 0n;
  const other = last?.session ?? 0n;
  const gone = 0x77n;
  const { at: found } = await findSessions(from, [own, other, gone]);
  expect(found.get(own)).toMatchObject({ address: first?.address, server: 'zk-1:2181', connected: true });
  expect(found.get(other)).toMatchObject({ address: last?.address, server: 'zk-3:2181', connected: true });
  expect(found.get(other)?.expiresAtMs).toBeTypeOf('number');
  expect(found.get(gone)).toEqual({ session: gone, address: null, server: null, connected: false, expiresAtMs: null });
  expect(from.asked.filter((each) => !/(srvr|wchs)$/.test(each)).toSorted()).toEqual([
    'zk-1 cons',
    'zk-3 cons',
    'zk-3 dump',
  ]);
});

test('where servers tell nothing, or one of them is not asked, nobody is said to be gone', async () => {
  const nothing = { session: 7n, address: null, server: null, connected: null, expiresAtMs: null };
  expect((await findSessions(asking([]), [7n])).at.get(7n)).toEqual(nothing);
  expect((await findSessions(asking([]), [7n])).setting).toMatch(/^4lw.commands.whitelist=.*cons,dump/);
  const more = 'server.1=zk-1:2888:3888;2181\nserver.2=zk-2:2888:3888;2181\nserver.3=zk-3:2888:3888;2181';
  expect((await findSessions(asking(['cons'], more), [7n])).at.get(7n)).toEqual(nothing);
});
