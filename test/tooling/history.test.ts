/** Tests that the linearizability and ordering checkers accept valid histories and detect injected faults. */

import { describe, expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom, type Random } from '../../src/core/base/random.ts';
import {
  findLinearizabilityViolation,
  type RegisterReadOrWrite,
  type RegisterOperation,
  type VersionedRegisterValue,
} from '../support/history/linearise.ts';
import { findOrderViolations, type CompletedRequest } from '../support/history/orders.ts';
import { findEphemeralViolations, type ChildListingRecord } from '../support/history/presence.ts';

const INITIAL_REGISTER: VersionedRegisterValue = { version: 0, value: 'start' };

const op = (client: string, calledMs: number, answeredMs: number, action: RegisterReadOrWrite): RegisterOperation => ({
  client,
  calledMs,
  answeredMs,
  action,
});
const successfulWrite = (value: string, version: number, expects: number | null = null): RegisterReadOrWrite => ({
  kind: 'write',
  value,
  expects,
  outcome: { kind: 'written', version },
});
const rejectedWrite = (value: string, expects: number): RegisterReadOrWrite => ({
  kind: 'write',
  value,
  expects,
  outcome: { kind: 'badVersion' },
});
const indeterminateWrite = (value: string, expects: number | null = null): RegisterReadOrWrite => ({
  kind: 'write',
  value,
  expects,
  outcome: { kind: 'unknown' },
});
const readResult = (version: number, value: string): RegisterReadOrWrite => ({ kind: 'read', saw: { version, value } });

describe('the linearizability checker accepts', () => {
  test.each<readonly [string, readonly RegisterOperation[]]>([
    [
      'one after the other',
      [
        op('a', 0, 1, successfulWrite('x', 1)),
        op('b', 2, 3, readResult(1, 'x')),
        op('b', 4, 5, successfulWrite('y', 2, 1)),
        op('a', 6, 7, rejectedWrite('z', 1)),
      ],
    ],
    [
      'overlapping, with replies in reverse order',
      [
        op('a', 0, 10, successfulWrite('x', 2)),
        op('b', 1, 9, successfulWrite('y', 1)),
        op('c', 11, 12, readResult(2, 'x')),
      ],
    ],
    [
      'a read beside a write sees either',
      [
        op('a', 0, 10, successfulWrite('x', 1)),
        op('b', 1, 2, readResult(0, 'start')),
        op('b', 3, 4, readResult(1, 'x')),
      ],
    ],
    [
      'a lost connection: it took effect',
      [op('a', 0, Infinity, indeterminateWrite('x')), op('b', 5, 6, readResult(1, 'x'))],
    ],
    [
      'a lost connection: it did not',
      [op('a', 0, Infinity, indeterminateWrite('x')), op('b', 5, 6, readResult(0, 'start'))],
    ],
    [
      'a lost connection: it took effect late',
      [
        op('a', 0, Infinity, indeterminateWrite('x')),
        op('b', 5, 6, readResult(0, 'start')),
        op('b', 7, 8, readResult(1, 'x')),
      ],
    ],
    [
      'two unobserved writes, and a version that reveals one of them',
      [
        op('a', 0, Infinity, indeterminateWrite('x')),
        op('b', 1, Infinity, indeterminateWrite('y')),
        op('c', 5, 6, successfulWrite('z', 2)),
        op('c', 7, 8, readResult(2, 'z')),
      ],
    ],
  ])('%s', (_name, history) => {
    expect(findLinearizabilityViolation(INITIAL_REGISTER, history)).toBeNull();
  });
});

describe('the linearizability checker rejects', () => {
  test.each<readonly [string, readonly RegisterOperation[]]>([
    ['a stale read behind a sync', [op('a', 0, 1, successfulWrite('x', 1)), op('b', 2, 3, readResult(0, 'start'))]],
    [
      'a read that goes back',
      [
        op('a', 0, 10, successfulWrite('x', 1)),
        op('b', 1, 2, readResult(1, 'x')),
        op('c', 3, 4, readResult(0, 'start')),
      ],
    ],
    ['a lost write', [op('a', 0, 1, successfulWrite('x', 1)), op('b', 2, 3, successfulWrite('y', 1))]],
    [
      'a lost write, revealed by a later read',
      [
        op('a', 0, 1, successfulWrite('x', 1)),
        op('b', 2, 3, successfulWrite('y', 2)),
        op('c', 4, 5, readResult(1, 'x')),
      ],
    ],
    [
      'writes in another order than the clock',
      [op('a', 0, 1, successfulWrite('x', 2)), op('b', 2, 3, successfulWrite('y', 1))],
    ],
    ['one write twice', [op('a', 0, 1, successfulWrite('x', 1)), op('b', 2, 3, readResult(2, 'x'))]],
    [
      'an unknown write twice',
      [
        op('a', 0, Infinity, indeterminateWrite('x')),
        op('b', 2, 3, readResult(1, 'x')),
        op('b', 4, 5, readResult(2, 'x')),
      ],
    ],
    ['a value that no client wrote', [op('b', 2, 3, readResult(1, 'ghost'))]],
    [
      'an unknown write before it was called',
      [op('b', 0, 1, readResult(1, 'x')), op('a', 2, Infinity, indeterminateWrite('x'))],
    ],
    [
      'a conditional write over another version',
      [op('a', 0, 1, successfulWrite('x', 1)), op('b', 2, 3, successfulWrite('y', 2, 0))],
    ],
    [
      'a refusal though the version was right',
      [op('a', 0, 1, successfulWrite('x', 1)), op('b', 2, 3, rejectedWrite('y', 1))],
    ],
    [
      'an unknown conditional write that could not take effect',
      [
        op('a', 0, 1, successfulWrite('x', 1)),
        op('b', 2, Infinity, indeterminateWrite('y', 0)),
        op('c', 4, 5, readResult(2, 'y')),
      ],
    ],
  ])('%s', (_name, history) => {
    expect(findLinearizabilityViolation(INITIAL_REGISTER, history)).toMatch(/none of these can be next/);
  });
});

/** Generates a random linearizable history. Replies are delayed, and some never arrive. */
function generateHistory(random: Random, length: number): RegisterOperation[] {
  const operations: RegisterOperation[] = [];
  let state = INITIAL_REGISTER;
  for (let step = 1; step <= length; step++) {
    const nowMs = step * 10;
    const randomLatency = (): number => randomIntBelow(random, 60);
    const calledMs = nowMs - randomLatency();
    const answeredMs = nowMs + randomLatency();
    const client = `c${step % 6}`;
    const value = `v${step}`;
    const roll = randomIntBelow(random, 10);
    if (roll < 4) {
      operations.push(op(client, calledMs, answeredMs, readResult(state.version, state.value)));
    } else if (roll === 4) {
      operations.push(op(client, calledMs, answeredMs, rejectedWrite(value, state.version + 1)));
    } else if (roll === 5) {
      operations.push(op(client, calledMs, Infinity, indeterminateWrite(value)));
      if (randomIntBelow(random, 2) === 0) state = { version: state.version + 1, value };
    } else {
      state = { version: state.version + 1, value };
      operations.push(
        op(
          client,
          calledMs,
          answeredMs,
          successfulWrite(value, state.version, randomIntBelow(random, 2) === 0 ? null : state.version - 1),
        ),
      );
    }
  }
  return operations;
}

test('long random histories are accepted, and rejected after one stale read is added', () => {
  for (let seed = 1; seed <= 40; seed++) {
    const operations = generateHistory(createSeededRandom(seed), 400);
    expect(findLinearizabilityViolation(INITIAL_REGISTER, operations), `seed ${seed}`).toBeNull();
    const early = operations.find(({ action }) => action.kind === 'read');
    if (early === undefined) throw new Error('no read');
    expect(
      findLinearizabilityViolation(INITIAL_REGISTER, [...operations, { ...early, calledMs: 4500, answeredMs: 4501 }]),
      `seed ${seed}`,
    ).not.toBeNull();
  }
});

function isLinearizableByBruteForce(state: VersionedRegisterValue, remaining: readonly RegisterOperation[]): boolean {
  if (remaining.every(({ answeredMs }) => answeredMs === Infinity)) return true;
  const deadlineMs = Math.min(...remaining.map(({ answeredMs }) => answeredMs));
  return remaining.some((one) => {
    if (one.calledMs > deadlineMs) return false;
    const next = applyAction(state, one.action);
    return (
      next !== null &&
      isLinearizableByBruteForce(
        next,
        remaining.filter((other) => other !== one),
      )
    );
  });
}

function applyAction(
  { version, value }: VersionedRegisterValue,
  action: RegisterReadOrWrite,
): VersionedRegisterValue | null {
  if (action.kind === 'read')
    return action.saw.version === version && action.saw.value === value ? { version, value } : null;
  const { expects, outcome } = action;
  const takesEffect = expects === null || expects === version;
  if (outcome.kind === 'badVersion') return takesEffect ? null : { version, value };
  const agrees = outcome.kind === 'unknown' || outcome.version === version + 1;
  return takesEffect && agrees ? { version: version + 1, value: action.value } : null;
}

/** Randomly shifts the version or the start time of one operation, which may make the history invalid. */
function mutateHistory(random: Random, operations: readonly RegisterOperation[]): RegisterOperation[] {
  const step = randomIntBelow(random, operations.length);
  return operations.map((one, index) => {
    if (index !== step) return one;
    const { action } = one;
    const shift = randomIntBelow(random, 3) - 1;
    if (action.kind === 'read')
      return { ...one, action: { kind: 'read', saw: { ...action.saw, version: action.saw.version + shift } } };
    if (action.outcome.kind === 'written')
      return { ...one, action: { ...action, outcome: { kind: 'written', version: action.outcome.version + shift } } };
    return { ...one, calledMs: one.calledMs + 30 * shift };
  });
}

test('the checker agrees with brute force on short valid and invalid histories', { tags: 'slow' }, () => {
  const verdicts = { sound: 0, spoilt: 0 };
  for (let seed = 1; seed <= 3000; seed++) {
    const random = createSeededRandom(seed);
    const operations = mutateHistory(random, generateHistory(random, 7));
    const isValid = isLinearizableByBruteForce(INITIAL_REGISTER, operations);
    expect(findLinearizabilityViolation(INITIAL_REGISTER, operations) === null, `seed ${seed}`).toBe(isValid);
    verdicts[isValid ? 'sound' : 'spoilt']++;
  }
  expect(Math.min(verdicts.sound, verdicts.spoilt)).toBeGreaterThan(300);
});

describe('the checker of the order across znodes', () => {
  const createReply = (
    client: string,
    calledMs: number,
    answeredMs: number,
    zxid: bigint,
    kind: CompletedRequest['kind'],
    version: number,
    path = '/a',
  ): CompletedRequest => ({ client, calledMs, answeredMs, zxid, kind, version, path });

  test('accepts a valid history', () => {
    expect(
      findOrderViolations([
        createReply('a', 0, 1, 1n, 'write', 1),
        createReply('b', 2, 3, 2n, 'write', 1, '/b'),
        createReply('a', 4, 5, 2n, 'syncedRead', 1),
        createReply('c', 4, 5, 0n, 'read', 0),
      ]),
    ).toEqual([]);
  });

  test.each<readonly [string, RegExp, readonly CompletedRequest[]]>([
    [
      'a read behind a sync from before an acknowledged write of another node',
      /called after/,
      [createReply('a', 0, 1, 5n, 'write', 1, '/b'), createReply('b', 2, 3, 4n, 'syncedRead', 0)],
    ],
    [
      'a write that is ordered before one that was acknowledged',
      /called after/,
      [createReply('a', 0, 1, 5n, 'write', 1, '/b'), createReply('b', 2, 3, 4n, 'write', 1)],
    ],
    [
      'one transaction acknowledged to two',
      /are the same/,
      [createReply('a', 0, 5, 4n, 'write', 1, '/b'), createReply('b', 2, 3, 4n, 'write', 1)],
    ],
    [
      'one version made twice',
      /are the same/,
      [createReply('a', 0, 5, 4n, 'write', 1), createReply('b', 2, 3, 5n, 'write', 1)],
    ],
    [
      'a client that goes back in time',
      /an older state/,
      [createReply('a', 0, 1, 4n, 'read', 0), createReply('a', 2, 3, 3n, 'read', 0, '/b')],
    ],
    [
      'a client that does not see its own write',
      /an older version/,
      [createReply('a', 0, 1, 4n, 'write', 3), createReply('a', 2, 3, 4n, 'read', 2)],
    ],
  ])('rejects %s', (_name, expectedProblem, replies) => {
    expect(findOrderViolations(replies).join()).toMatch(expectedProblem);
  });
});

describe('the checker of ephemeral znodes', () => {
  const listing = (step: number, ...names: string[]): ChildListingRecord => ({
    calledMs: step,
    answeredMs: step + 1,
    names: new Set(names),
  });

  test('requires a znode to exist while its session is alive, and never to reappear', () => {
    const one = { name: 'e', createdMs: 5, aliveMs: 20 };
    expect(
      findEphemeralViolations(
        [one],
        [listing(0), listing(6, 'e'), listing(18, 'e'), listing(30, 'e'), listing(40), listing(50)],
      ),
    ).toEqual([]);
    expect(findEphemeralViolations([one], [listing(6, 'e'), listing(30), listing(40, 'e')])).toEqual([
      expect.stringContaining('is there again'),
    ]);
    expect(findEphemeralViolations([one], [listing(6, 'e'), listing(12), listing(30)])).toEqual([
      expect.stringContaining('its session lives'),
    ]);
  });
});
