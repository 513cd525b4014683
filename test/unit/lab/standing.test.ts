/** Tests what the Lab derives from roles, zxids and cut network links. */

import { expect, test } from 'vitest';
import {
  awaitsFirstWrite,
  behindBy,
  isCutOff,
  mendingScript,
  obstacleOf,
  reachesQuorum,
  type Standing,
} from '../../../src/features/lab/core/standing.ts';

const servers = [
  { id: 1, observer: false, role: 'follower', epoch: 2, zxid: 0x2_0000_0002n },
  { id: 2, observer: false, role: 'follower', epoch: 2, zxid: 0x1_0000_0009n },
  { id: 3, observer: false, role: 'leader', epoch: 2, zxid: 0x2_0000_0005n },
  { id: 4, observer: true, role: 'observer', epoch: 2, zxid: 0x2_0000_0006n },
].map((server) => ({ ...server, state: 'running' }));
const cut = (...ends: [string, string][]): Standing => ({
  servers,
  lines: ends.map(([a, b]) => ({ a, b, cut: true })),
});

test('observers and clients do not count towards a leader\'s quorum', () => {
  const half = cut(['1', '3'], ['A', '3']);
  const alone = cut(['1', '3'], ['3', '2']);
  expect([reachesQuorum(half, 3), isCutOff(half, 3)]).toEqual([true, false]);
  expect([reachesQuorum(alone, 3), isCutOff(alone, 3), isCutOff(alone, 1)]).toEqual([false, true, false]);
});

test('a server\'s lag is counted only within the leader’s epoch', () => {
  expect(servers.map((server) => behindBy(cut(), server))).toEqual([3, 0, 0, 0]);
});

test('a server that serves an epoch without writes is not considered behind', () => {
  const fresh = {
    lines: [],
    servers: servers.map((server) => (server.id === 3 ? { ...server, zxid: 0x2_0000_0000n } : server)),
  };
  expect([fresh, cut()].map((standing) => awaitsFirstWrite(standing, servers[1]!))).toEqual([true, false]);
});

test('the obstacle to a quorum is identified, and the repair script removes it', () => {
  const without = (...ids: number[]): Standing => ({
    ...cut(['1', '2']),
    servers: servers.map((server) => (ids.includes(server.id) ? { ...server, state: 'killed' } : server)),
  });
  expect([without(), without(3), without(2, 3)].map(obstacleOf)).toEqual([null, 'unreached', 'tooFew']);
  expect([cut(), without(3)].map(mendingScript)).toEqual(['', 'heal\nstart 3']);
});
