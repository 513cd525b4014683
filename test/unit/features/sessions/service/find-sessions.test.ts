import { expect, test } from 'vitest';
import type { ServerAddress } from '#core/client/transport.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import { parseCons } from '#app/ensemble/service/queries/parse-cons.ts';
import { lookUpSessions, lookUpSessionsUnlessRefused } from '#features/sessions/service/find-sessions.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { createFakeClock } from '#test/unit/app/shared/service/fake-clock.ts';
import { readRecordedReply } from './recorded-replies.ts';

const servers: ServerAddress[] = [
  { host: 'zk-1', port: 2181 },
  { host: 'zk-3', port: 2181 },
];
const refusalOf = (command: string): string => `${command} is not executed because it is not in the whitelist.\n`;
const memberOf = ({ host }: ServerAddress) => (host === 'zk-1' ? 'member-1' : 'member-3');
const [first, last] = (['member-1', 'member-3'] as const).map((member) =>
  parseCons(readRecordedReply('apache-3.8.0', member, 'cons'))?.find(({ session }) => session !== null),
);

const MEMBERS = 'server.1=zk-1:2888:3888;2181\nserver.3=zk-3:2888:3888;2181';

function createQueryContext(allowed: readonly string[], config = MEMBERS) {
  const sentCommands: string[] = [];
  return {
    sentCommands,
    clock: createFakeClock(),
    servers,
    refused: new Map<string, Set<string>>(),
    askAdmin: () => Promise.reject(new ConnectionLostError('connection refused', false)),
    config: () => Promise.resolve(config),
    ask(server: ServerAddress, command: string): Promise<string> {
      sentCommands.push(`${server.host} ${command}`);
      if (server.host === 'zk-2') return Promise.reject(new ConnectionLostError('no route to host', false));
      if (command === 'srvr')
        return Promise.resolve(
          `Zookeeper version: 3.8.0-x, built on now\nConnections: 2\nMode: ${server.host === 'zk-3' ? 'leader' : 'follower'}\nNode count: 9\n`,
        );
      return Promise.resolve(
        allowed.includes(command) ? readRecordedReply('apache-3.8.0', memberOf(server), command) : refusalOf(command),
      );
    },
  };
}

test('finds the address, server and expiry of each session with one cons per server and one dump on the leader', async () => {
  const context = createQueryContext(['cons', 'dump']);
  const own = first?.session ?? 0n;
  const other = last?.session ?? 0n;
  const disconnected = 0x77n;
  const { at: found } = await lookUpSessions(context, [own, other, disconnected]);
  expect(found.get(own)).toMatchObject({ address: first?.address, server: 'zk-1:2181', connected: true });
  expect(found.get(other)).toMatchObject({ address: last?.address, server: 'zk-3:2181', connected: true });
  expect(found.get(other)?.expiresAtMs).toBeTypeOf('number');
  expect(found.get(disconnected)).toEqual({
    session: disconnected,
    address: null,
    server: null,
    connected: false,
    expiresAtMs: null,
  });
  expect(context.sentCommands.filter((sent) => !/(srvr|wchs)$/.test(sent)).toSorted()).toEqual([
    'zk-1 cons',
    'zk-3 cons',
    'zk-3 dump',
  ]);
});

test('reports no session as disconnected if the servers refuse the commands or a member is not queried', async () => {
  const unknownLocation = { session: 7n, address: null, server: null, connected: null, expiresAtMs: null };
  expect((await lookUpSessions(createQueryContext([]), [7n])).at.get(7n)).toEqual(unknownLocation);
  expect((await lookUpSessions(createQueryContext([]), [7n])).setting).toMatch(/^4lw.commands.whitelist=.*cons,dump/);
  const threeMembers = 'server.1=zk-1:2888:3888;2181\nserver.2=zk-2:2888:3888;2181\nserver.3=zk-3:2888:3888;2181';
  expect((await lookUpSessions(createQueryContext(['cons'], threeMembers), [7n])).at.get(7n)).toEqual(unknownLocation);
});

test.each([
  [['cons'], [{ server: 'zk-3:2181', connected: true }]],
  [[], []],
])('a lookup that may give up, with the commands %j allowed, finds %j', async (allowed, expected) => {
  const context = createQueryContext(allowed);
  const found = await lookUpSessionsUnlessRefused(context, [last?.session ?? 0n], createCancelSource().signal);
  expect([...found.values()]).toMatchObject(expected);
  expect(context.sentCommands.includes('zk-3 dump')).toBe(allowed.length > 0);
});
