/**
 * Tests that ensemble memberships are parsed and formatted as in Apache ZooKeeper. Also tests which sets of servers
 * form a quorum.
 */

import { describe, expect, test } from 'vitest';
import { ConfigError } from '#server/config/config-error.ts';
import {
  formatMembership,
  parseMembership,
  parseMembershipText,
  isSameMembership,
  withMembershipVersion,
} from '#server/replication/quorum/membership.ts';
import { createHierarchicalVerifier, createMajorityVerifier } from '#core/model/quorum.ts';
import { formatServerSpec, parseServerSpec } from '#server/replication/quorum/server-spec.ts';
import { VoteTracker } from '#server/replication/quorum/vote-tracker.ts';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';

const THREE_SERVERS = [
  'server.1=a:1:2:participant;0.0.0.0:10',
  'server.2=b:1:2:participant',
  'server.3=c:1:2:observer',
  'version=1f',
].join('\n');
const toSids = (...sids: number[]): Set<bigint> => new Set(sids.map(BigInt));

describe('a server line', () => {
  test.each([
    ['h:1:2', 'h:1:2:participant'],
    ['h:1:2:observer', 'h:1:2:observer'],
    ['h:1:2: Participant ', 'h:1:2:participant'],
    ['h:1:2;2181', 'h:1:2:participant;0.0.0.0:2181'],
    ['h:1:2:participant;c:2181', 'h:1:2:participant;c:2181'],
    ['[fe80::1]:1:2;[::]:2181', '[fe80::1]:1:2:participant;[::]:2181'],
    ['h:1:2;', 'h:1:2:participant'],
    ['h:1:2;2181;2281', 'h:1:2:participant;0.0.0.0:2181;0.0.0.0:2281'],
    ['h:1:2:observer;;[::1]:2281', 'h:1:2:observer;;[::1]:2281'],
    ['h:1:2;c:2181;', 'h:1:2:participant;c:2181'],
  ])('%s is formatted as %s', (text, printed) => {
    expect(formatServerSpec(parseServerSpec(1n, text))).toBe(printed);
    expect(formatServerSpec(parseServerSpec(1n, printed))).toBe(printed);
  });

  test('with multiple addresses requires multiAddress, and is formatted in host order', () => {
    expect(formatServerSpec(parseServerSpec(1n, 'z:1:2|a:3:4', { multiAddress: true }))).toBe(
      'a:3:4|z:1:2:participant',
    );
    expect(() => parseServerSpec(1n, 'z:1:2|a:3:4')).toThrow(ConfigError);
    expect(() => parseServerSpec(1n, 'z:1:2:observer|a:3:4:participant', { multiAddress: true })).toThrow(
      'must have the same role',
    );
  });

  test.each([
    'h',
    'h:1',
    'h:1:2:chief',
    'h:1:1',
    'h:x:2',
    'h:1:70000',
    'h:1:2:participant:9',
    'h:1:2;a:b:c',
    'h:1:2;1;2;3',
    'h:1:2;1;x',
    '[::1:1:2',
    '',
    'h:1:2;x',
  ])('%j is rejected', (text) => expect(() => parseServerSpec(7n, text)).toThrow(/^server\.7=/));
});

describe('a membership', () => {
  test('round-trips through parsing and formatting', () => {
    const membership = parseMembershipText(THREE_SERVERS);
    expect(formatMembership(membership)).toBe(THREE_SERVERS);
    expect(membership.version).toBe(0x1fn);
    expect([...membership.verifier.voters]).toEqual([1n, 2n]);
  });

  test('lists large ids in the order of a Java HashMap', () => {
    const text = [100, 5, 17, 1].map((sid) => `server.${sid}=h${sid}:1:2`).join('\n');
    const order = [...parseMembershipText(text).members.keys()];
    // A Java HashMap starts with 16 buckets. The ids 1 and 17 share bucket 1, so they come before 100 (bucket 4) and 5.
    expect(order.slice(2)).toEqual([100n, 5n]);
    expect(new Set(order.slice(0, 2))).toEqual(new Set([1n, 17n]));
  });

  test('is formatted with all its groups and weights', () => {
    const text = ['server.1=a:1:2', 'server.2=b:1:2', 'server.3=c:1:2', 'group.1=1:2', 'group.2=3', 'weight.1=5'].join(
      '\n',
    );
    expect(formatMembership(parseMembershipText(text))).toBe(
      [
        'server.1=a:1:2:participant',
        'server.2=b:1:2:participant',
        'server.3=c:1:2:participant',
        'group.1=1:2',
        'group.2=3',
        'weight.1=5',
        'weight.2=1',
        'weight.3=1',
        'version=0',
      ].join('\n'),
    );
  });

  test('ignores other keys in zoo.cfg, but rejects them in a membership text', () => {
    const entries = new Map([
      ['dataDir', '/x'],
      ['server.1', 'a:1:2'],
      ['server.2', 'b:1:2'],
    ]);
    expect(parseMembership(entries).members.size).toBe(2);
    expect(() => parseMembershipText('server.1=a:1:2\ndataDir=/x')).toThrow('dataDir');
  });

  test.each([
    ['server.x=a:1:2', 'not an integer'],
    ['server.1=a:1:2\nversion=zz', 'hexadecimal'],
    ['server.1=a:1:2:observer', 'observers without participants'],
    ['server.1=a:1:2\nserver.2=b:1:2:observer', 'standaloneEnabled'],
    ['server.1=a:1:2\nserver.2=b:1:2\ngroup.1=1', 'not in any group'],
    ['server.1=a:1:2\nserver.2=b:1:2\ngroup.1=1:2\ngroup.2=2', 'more than one group'],
    ['server.1=a:1:2\nserver.2=b:1:2\ngroup.1=1:2:9', 'no weight'],
  ])('%j is rejected with "%s"', (text, message) => {
    expect(() => parseMembershipText(text)).toThrow(message);
  });

  test('equals another with the same version or the same members', () => {
    const membership = parseMembershipText(THREE_SERVERS);
    expect(isSameMembership(membership, withMembershipVersion(membership, 5n))).toBe(true);
    expect(
      isSameMembership(membership, parseMembershipText(THREE_SERVERS.replace('1f', '20').replace('b:1:2', 'd:1:2'))),
    ).toBe(false);
    expect(isSameMembership(membership, parseMembershipText(THREE_SERVERS.replace('b:1:2', 'd:1:2')))).toBe(true);
  });
});

describe('a quorum', () => {
  test('is a majority of the voters, ignoring other servers', () => {
    const verifier = createMajorityVerifier(toSids(1, 2, 3, 4));
    expect(verifier.hasQuorum(toSids(1, 2))).toBe(false);
    expect(verifier.hasQuorum(toSids(1, 2, 9, 10))).toBe(false);
    expect(verifier.hasQuorum(toSids(1, 2, 3))).toBe(true);
    expect(createMajorityVerifier(toSids(1)).hasQuorum(toSids(1))).toBe(true);
    expect(createMajorityVerifier(toSids(1)).hasQuorum(toSids())).toBe(false);
  });

  test('with groups needs a weight majority in a majority of the groups', () => {
    const groups = new Map([
      [1n, [1n, 2n, 3n]],
      [2n, [4n, 5n, 6n]],
      [3n, [7n, 8n, 9n]],
    ]);
    const weights = new Map(Array.from({ length: 9 }, (_, i) => [BigInt(i + 1), 1n]));
    const verifier = createHierarchicalVerifier(toSids(1, 2, 3, 4, 5, 6, 7, 8, 9), { groups, weights });
    expect(verifier.hasQuorum(toSids(1, 2, 4, 5))).toBe(true);
    expect(verifier.hasQuorum(toSids(1, 2, 3, 4, 7))).toBe(false);
    expect(verifier.weightOf(1n)).toBe(1n);
    expect(verifier.weightOf(99n)).toBe(0n);
  });

  test('with groups ignores a group without weight', () => {
    const groups = new Map([
      [1n, [1n]],
      [2n, [2n]],
    ]);
    const verifier = createHierarchicalVerifier(toSids(1, 2), {
      groups,
      weights: new Map([
        [1n, 3n],
        [2n, 0n],
      ]),
    });
    expect(verifier.hasQuorum(toSids(1))).toBe(true);
    expect(verifier.hasQuorum(toSids(2))).toBe(false);
  });

  test('always intersects every other quorum, for any groups and weights', { tags: 'slow' }, () => {
    for (let seed = 1; seed <= 200; seed++) {
      const random = createSeededRandom(seed);
      const sids = Array.from({ length: 3 + randomIntBelow(random, 5) }, (_, i) => BigInt(i + 1));
      const groups = new Map<bigint, bigint[]>([
        [1n, []],
        [2n, []],
        [3n, []],
      ]);
      for (const sid of sids) groups.get(BigInt(1 + randomIntBelow(random, 3)))?.push(sid);
      const weights = new Map(sids.map((sid) => [sid, BigInt(randomIntBelow(random, 4))]));
      const verifier = createHierarchicalVerifier(new Set(sids), { groups, weights });
      for (let bits = 0; bits < 1 << sids.length; bits++) {
        const part = new Set(sids.filter((_, i) => (bits >> i) & 1));
        const rest = new Set(sids.filter((sid) => !part.has(sid)));
        expect(verifier.hasQuorum(part) && verifier.hasQuorum(rest), `seed ${seed}`).toBe(false);
      }
    }
  });

  test('is needed in both configurations during a reconfiguration', () => {
    const tracker = new VoteTracker([createMajorityVerifier(toSids(1, 2, 3)), createMajorityVerifier(toSids(3, 4, 5))]);
    expect(tracker.add(9n)).toBe(false);
    for (const sid of [1n, 2n]) expect(tracker.add(sid)).toBe(true);
    expect(tracker.hasAllQuorums()).toBe(false);
    tracker.add(4n);
    tracker.add(5n);
    expect(tracker.hasAllQuorums()).toBe(true);
  });
});
