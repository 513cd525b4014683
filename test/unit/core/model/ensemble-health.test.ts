import { describe, expect, test } from 'vitest';
import type {
  MemberState,
  ConfiguredEnsembleMember,
  EnsemblePollResult,
  ServerProbeResult,
} from '#core/model/ensemble-poll.ts';
import { assessEnsembleHealth } from '#core/model/ensemble-health.ts';

const ROLES = { L: 'leader', F: 'follower', O: 'observer', S: 'standalone', R: 'read-only' } as const;
const STATES: Readonly<Record<string, MemberState>> = {
  R: 'readOnly',
  '-': 'noQuorum',
  m: 'unknown',
  h: 'unresponsive',
  c: 'closing',
  r: 'down',
  x: 'unreachable',
  '?': 'pending',
};

/**
 * Builds probe results from a text such as `L3 F xo`, with one token per server. A token's first character is a key of
 * ROLES or STATES. An optional second character is either a digit or `o`. A digit is the number of servers that
 * the leader reports as in sync. An `o` marks an observer.
 */
function buildProbeResults(text: string): ServerProbeResult[] {
  return text.split(' ').map((token, index) => {
    const [letter = '', more] = token;
    const count = more === 'o' ? undefined : more;
    const role = ROLES[letter as keyof typeof ROLES] ?? null;
    return {
      server: `zk${index + 1}`,
      state: STATES[letter] ?? 'up',
      role,
      isObserver: more === 'o',
      inSync: count === undefined ? null : Number(count),
    };
  });
}

/** Builds a member list with the voters first, then the observers. Member N has the address `zkN`. */
const members = (voters: number, observers = 0): ConfiguredEnsembleMember[] =>
  Array.from({ length: voters + observers }, (_, index) => ({
    id: BigInt(index + 1),
    votes: index < voters,
    server: `zk${index + 1}`,
  }));

function assess(text: string, more: Partial<EnsemblePollResult> = {}): string {
  const { verdict, severity, up, all, notes } = assessEnsembleHealth({
    servers: buildProbeResults(text),
    members: null,
    grouping: null,
    takesWrites: false,
    isLocal: false,
    ...more,
  });
  return [
    `${verdict} ${up}/${all} ${severity}`,
    ...notes.map(({ kind, servers: names }) => `${kind} ${names.join()}`),
  ].join('; ');
}

describe('ensemble health', () => {
  test.each([
    ['L F F', 'all 3/3 ok'],
    ['L F x', 'last 2/3 warning; unreachable zk3'],
    ['L F h', 'last 2/3 warning; hangs zk3'],
    ['- x x', 'stopped 1/3 error; unreachable zk2,zk3'],
    ['- - x', 'electing 2/3 error; unreachable zk3'],
    ['R x x', 'stopped 1/3 error; unreachable zk2,zk3; readOnly zk1'],
    ['x x x', 'none 0/3 error; unreachable zk1,zk2,zk3'],
    ['? ? ?', 'unknown 0/0 unknown'],
    ['L F F F x', 'stands 4/5 warning; unreachable zk5'],
    ['L F F x x', 'last 3/5 warning; unreachable zk4,zk5'],
    ['L F', 'brittle 2/2 ok'],
  ])('for %s is "%s"', (text, expected) => {
    expect(assess(text)).toBe(expected);
    expect(assess(text, { members: members(text.split(' ').length) })).toBe(expected);
  });

  test('reports how many more servers may fail', () => {
    const more = (text: string): number =>
      assessEnsembleHealth({
        servers: buildProbeResults(text),
        members: null,
        grouping: null,
        takesWrites: false,
        isLocal: false,
      }).more;
    expect([more('L F F'), more('L F x'), more('L F F F F F x'), more('L F F F F F F')]).toEqual([1, 0, 2, 3]);
  });

  test('counts an unreachable server as up if its leader counts it as in sync', () => {
    expect(assess('L3 F x')).toBe('all 3/3 warning; unseen zk3');
    expect(assess('L2 F x')).toBe('last 2/3 warning; unreachable zk3');
    expect(assess('L1 x x')).toBe('stopped 1/3 error; unreachable zk2,zk3');
  });

  test('counts a hung server as down, although its leader counts it until syncLimit', () => {
    expect(assess('L3 F h')).toBe('last 2/3 warning; hangs zk3');
    // A server that closes connections may still be healthy, because it may have reached maxClientCnxns.
    expect(assess('L3 F c')).toBe('all 3/3 warning; unseen zk3');
    expect(assess('L2 F c')).toBe('last 2/3 warning; closes zk3');
  });

  test('detects an incomplete connect string from the leader when there is no member list', () => {
    expect(assess('L3 F')).toBe('all 3/3 ok');
    expect(assess('F F')).toBe('atLeast 2/3 ok');
  });

  test.each([
    ['L F F', true, 'confirmed'],
    ['L F F', false, 'inferred'],
    ['L F r', true, 'confirmed'],
    ['L F x', true, 'inferred'],
    ['L2 F x', true, 'confirmed'],
    ['L3 F h', true, 'inferred'],
    ['- r r', true, 'confirmed'],
    ['- x x', true, 'inferred'],
    ['-', false, 'inferred'],
    ['m m m', true, 'unknown'],
    ['S', false, 'confirmed'],
  ])('for %s (member list: %s) has the confidence %s', (text, hasMembers, expected) => {
    const pollResult = { servers: buildProbeResults(text), grouping: null, takesWrites: false, isLocal: false };
    expect(assessEnsembleHealth({ ...pollResult, members: hasMembers ? members(3) : null }).confidence).toBe(expected);
  });

  test('does not claim that unreachable servers are down while a reachable one is serving', () => {
    expect(assess('F x x')).toBe('seen 1/3 warning; unreachable zk2,zk3');
    // A local ensemble runs on this machine, so an unreachable server is certainly down.
    expect(assess('F x x', { isLocal: true })).toBe('stopped 1/3 error; unreachable zk2,zk3');
  });

  test('treats a refused four-letter command only as proof that the server runs', () => {
    expect(assess('m m m', { takesWrites: true })).toBe('mute 3/3 unknown');
    expect(assess('m m x', { takesWrites: true })).toBe('mute 2/3 warning; unreachable zk3');
    expect(assess('m m m')).toBe('mute 3/3 unknown');
    expect(assess('L3 m m')).toBe('all 3/3 ok');
  });

  test('has separate verdicts for a single or standalone server', () => {
    expect(assess('S')).toBe('single 1/1 ok');
    expect(assess('x')).toBe('singleDown 0/1 error');
    expect(assess('h')).toBe('singleHangs 0/1 error');
    expect(assess('m', { takesWrites: true })).toBe('singleMute 0/1 unknown');
    expect(assess('-')).toBe('singleLeaderless 0/1 error');
    expect(assess('S x')).toBe('single 1/2 warning; unreachable zk2');
    expect(assess('S S S')).toBe('apart 3/3 error');
  });

  test('does not count observers towards the quorum', () => {
    const withObserver = { members: members(3, 1) };
    expect(assess('L F F O', withObserver)).toBe('all 3/3 ok');
    expect(assess('L F F x', withObserver)).toBe('all 3/3 warning; observers zk4');
    expect(assess('L F F xo')).toBe('all 3/3 warning; observers zk4');
    expect(assess('L3 F x -o', withObserver)).toBe('all 3/3 warning; unseen zk3; outside zk4');
    // Observers cannot replace a voter. When the voters lose their quorum, the observers have no leader either.
    expect(assess('- x x -o')).toBe('stopped 1/3 error; unreachable zk2,zk3');
    expect(assess('L F x O', withObserver)).toBe('last 2/3 warning; unreachable zk3');
    expect(assess('L F x xo', withObserver)).toBe('last 2/3 warning; observers zk4; unreachable zk3');
    expect(assess('L F x O')).toBe('last 2/3 warning; unreachable zk3');
    // The member list has no addresses here. All three voters have replied, so the unreachable server must be the
    // observer.
    const unmatched = members(3, 1).map((member) => ({ ...member, server: null }));
    expect(assess('L x F F', { members: unmatched })).toBe('all 3/3 warning; observers zk2');
  });

  test('reports a server that responds but is outside the quorum', () => {
    expect(assess('L F -')).toBe('last 2/3 warning; outside zk3');
    expect(assess('L F R')).toBe('last 2/3 warning; readOnly zk3');
    expect(assess('L F S', { members: members(3) })).toBe('last 2/3 warning; outside zk3');
    // The leader counts a follower as in sync shortly before the follower starts serving clients. Until it serves, the
    // follower must still be reported as outside the quorum.
    expect(assess('L3 F -')).toBe('last 2/3 warning; outside zk3');
  });

  test('accounts for members that are not in the connect string', () => {
    expect(assess('F', { members: members(3) })).toBe('atLeast 2/3 ok');
    expect(assess('L3', { members: members(3) })).toBe('all 3/3 ok');
    expect(assess('L2', { members: members(3) })).toBe('last 2/3 warning');
    expect(assess('-', { members: members(3) })).toBe('adrift 1/3 warning');
    expect(assess('F')).toBe('member 1/1 unknown');
  });

  test('uses weights and groups when the configuration has them', () => {
    const weights = (...all: number[]) => new Map(all.map((weight, index) => [BigInt(index + 1), BigInt(weight)]));
    const one = { members: members(3), grouping: { groups: new Map([[1n, [1n, 2n, 3n]]]), weights: weights(3, 1, 1) } };
    expect(assess('L F F', one)).toBe('brittle 3/3 ok');
    expect(assess('L x x', one)).toBe('last 1/3 warning; unreachable zk2,zk3');
    expect(assess('x - -', one)).toBe('stopped 2/3 error; unreachable zk1');
    const unmatched = { ...one, members: members(3).map((member) => ({ ...member, server: null })) };
    expect(assess('L F x', unmatched)).toBe('uneven 2/3 warning; unreachable zk3');
    // This hierarchical quorum has three groups of three servers. It survives the failure of one whole group, plus one
    // server in each of the other two groups.
    const nine = {
      members: members(9),
      grouping: {
        groups: new Map([
          [1n, [1n, 2n, 3n]],
          [2n, [4n, 5n, 6n]],
          [3n, [7n, 8n, 9n]],
        ]),
        weights: weights(...Array.from({ length: 9 }, () => 1)),
      },
    };
    expect(assess('L F x F F x x x x', nine)).toBe('last 4/9 warning; unreachable zk3,zk6,zk7,zk8,zk9');
    expect(assess('- - - - x x - x x', nine)).toBe('stopped 5/9 error; unreachable zk5,zk6,zk8,zk9');
  });
});

test.each([
  ['h h -', 'adrift 1/3 warning'],
  ['x x -', 'adrift 1/3 warning'],
  ['h -', 'adrift 1/3 warning'],
  ['r r -', 'stopped 1/3 error'],
  ['h - -', 'electing 2/3 error'],
  ['x x F', 'seen 1/3 warning'],
  ['-', 'atLeast 2/3 warning'],
])('a session that has not yet timed out proves service only on a server that may be up: %s', (text, expected) => {
  expect(assess(text, { takesWrites: true, members: members(3) }).split(';')[0]).toBe(expected);
});
