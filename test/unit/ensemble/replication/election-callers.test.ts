/** Tests connections to the election port that never identify themselves. */

import { expect, test } from 'vitest';
import { silentLogger } from '../../../../src/core/base/logger.ts';
import {
  QuorumCnxManager,
  STRANGERS_MAX,
  type QuorumCnxEffects,
} from '../../../../src/server/replication/election/quorum-cnx-manager.ts';
import { encodeGreeting } from '../../../../src/core/wire/quorum/election-greeting.ts';

const GREETING_MS = 1_000;
const AT = [{ host: 'h', port: 1 }];

function connections(): QuorumCnxManager {
  return new QuorumCnxManager({
    sid: 2n,
    ownAddresses: AT,
    multiAddress: false,
    logger: silentLogger,
    connectTimeoutMs: 1,
    greetingTimeoutMs: GREETING_MS,
    addressesOf: (sid) => (sid <= 3n ? AT : []),
  });
}

const closed = ({ network }: QuorumCnxEffects): number[] =>
  network.flatMap((effect) => (effect.kind === 'close' ? [effect.link] : []));

test('unidentified connections are evicted or time out, and never lock out a member', () => {
  const machine = connections();
  const gone: number[] = [];
  for (let link = 1; link <= 2 * STRANGERS_MAX; link++)
    gone.push(...closed(machine.step({ kind: 'accepted', link }, 0)));
  expect(gone).toEqual(Array.from({ length: STRANGERS_MAX }, (_, i) => i + 1));
  const member = 1_000;
  machine.step({ kind: 'accepted', link: member }, 1);
  machine.step({ kind: 'data', link: member, bytes: encodeGreeting({ version: 1, sid: 3n, addresses: AT }) }, 2);
  expect(machine.connectedTo(3n)).toBe(true);
  expect(closed(machine.tick(GREETING_MS)).length).toBe(STRANGERS_MAX - 1);
  expect(machine.deadlineMs).toBe(null);
});
