import { describe, expect, test } from 'vitest';
import { buildConnectResponse, decideConnectReply } from '#server/processors/connect-decision.ts';
import { isValidSessionPassword, generateSessionPassword } from '#server/processors/session-password.ts';
import { SessionTracker, computeFirstSessionId } from '#server/processors/session-tracker.ts';

describe('session passwords', () => {
  test.each([
    [0x1n, '054cc74a37327db215e702e20c73f005'],
    [0x100000000000000n, 'f22acd4a97e69d6d20a49bb638eadb38'],
    [0x1000abcdef12345n, 'e7702c0c2452d662998db73ba0a4f013'],
    [0x10000113c830000n, 'dfee754a8040fc0c55425b47c9e471d1'],
  ])('match java.util.Random for the session id %s', (id, hex) => {
    expect(generateSessionPassword(id).toHex()).toBe(hex);
    expect(isValidSessionPassword(id, Uint8Array.fromHex(hex))).toBe(true);
    expect(isValidSessionPassword(id + 1n, Uint8Array.fromHex(hex))).toBe(false);
  });

  test('are invalid for session 0, and when missing or empty', () => {
    expect(isValidSessionPassword(0n, generateSessionPassword(0n))).toBe(false);
    expect(isValidSessionPassword(1n, null)).toBe(false);
    expect(isValidSessionPassword(1n, new Uint8Array(0))).toBe(false);
  });
});

describe('session ids', () => {
  test('have the server id in the top byte and count up from the start time', () => {
    const id = computeFirstSessionId(1, 0x1234_5678);
    expect(id).toBe((1n << 56n) | (0x1234_5678n << 16n));
    expect(computeFirstSessionId(0x80, 0)).toBe(-(1n << 63n) + 1n);
    expect(computeFirstSessionId(255, 0)).toBe(BigInt.asIntN(64, 255n << 56n));
    const tracker = new SessionTracker(100, id, 0);
    tracker.track(id + 1n, 100, 0);
    expect([tracker.newId(), tracker.newId()]).toEqual([id, id + 2n]);
  });
});

describe('the session tracker', () => {
  test('expires a session at the first tick after its timeout', () => {
    const tracker = new SessionTracker(1000, 1n, 500);
    tracker.track(1n, 3000, 500);
    tracker.track(2n, 3000, 1400);
    expect(tracker.buckets()).toEqual([
      { deadlineMs: 4000, sessions: [1n] },
      { deadlineMs: 5000, sessions: [2n] },
    ]);
    expect(tracker.nextDeadlineMs).toBe(1000);
    expect(tracker.expire(3999)).toEqual([]);
    expect(tracker.expire(4000)).toEqual([1n]);
    expect(tracker.expire(4999)).toEqual([]);
    expect(tracker.expire(9000)).toEqual([2n]);
    expect(tracker.nextDeadlineMs).toBe(10_000);
  });

  test('extends the deadline on a touch, unless the session is closing', () => {
    const tracker = new SessionTracker(1000, 1n, 0);
    tracker.track(1n, 2000, 0);
    expect(tracker.touch(1n, 2000, 1500)).toBe(true);
    expect(tracker.expire(3000)).toEqual([]);
    tracker.setClosing(1n);
    expect(tracker.touch(1n, 2000, 3000)).toBe(false);
    expect(tracker.expire(10_000)).toEqual([]);
    expect(tracker.touch(9n, 2000, 0)).toBe(false);
  });

  test('returns the right error codes for live, unknown, expired and removed sessions', () => {
    const tracker = new SessionTracker(1000, 1n, 0);
    tracker.track(1n, 2000, 0);
    expect([tracker.check(1n), tracker.check(2n), tracker.checkGlobal(1n), tracker.checkGlobal(2n)]).toEqual([
      0, -12, 0, -112,
    ]);
    tracker.expire(5000);
    expect(tracker.check(1n)).toBe(-112);
    tracker.remove(1n);
    expect(tracker.check(1n)).toBe(-12);
    expect(tracker.size).toBe(0);
  });
});

describe('a connect request', () => {
  const serverInfo = { readOnly: null, lastZxid: 7n, minTimeoutMs: 1000, maxTimeoutMs: 10_000 };
  const request = {
    protocolVersion: 0,
    lastZxidSeen: 0n,
    timeoutMs: 5000,
    sessionId: 0n,
    password: null,
    readOnly: null,
  };

  test.each([
    [5000, 5000],
    [1, 1000],
    [-1, 1000],
    [99_999, 10_000],
  ])('with timeout %i is granted %i', (requested, negotiated) => {
    expect(decideConnectReply({ ...request, timeoutMs: requested }, serverInfo)).toEqual({
      kind: 'create',
      timeoutMs: negotiated,
    });
  });

  test('is rejected if the client has seen a later zxid than the server', () => {
    expect(decideConnectReply({ ...request, lastZxidSeen: 8n }, serverInfo).kind).toBe('close');
    expect(decideConnectReply({ ...request, lastZxidSeen: 7n }, serverInfo).kind).toBe('create');
  });

  test('that resumes a session has its password checked', () => {
    const resume = { ...request, sessionId: 5n };
    expect(decideConnectReply({ ...resume, password: generateSessionPassword(5n) }, serverInfo)).toMatchObject({
      kind: 'attach',
      passwordFits: true,
    });
    expect(decideConnectReply({ ...resume, password: generateSessionPassword(6n) }, serverInfo)).toMatchObject({
      kind: 'attach',
      passwordFits: false,
    });
  });

  test('to a read-only server needs the read-only flag and must not resume a global session', () => {
    const readOnlyServer = { ...serverInfo, readOnly: { isEnsembleSession: (id: bigint) => id === 5n } };
    const kinds = [null, false, true].map(
      (readOnly) => decideConnectReply({ ...request, readOnly }, readOnlyServer).kind,
    );
    expect(kinds).toEqual(['close', 'close', 'create']);
    const resume = { ...request, readOnly: true };
    expect(
      decideConnectReply({ ...resume, sessionId: 5n, password: generateSessionPassword(5n) }, readOnlyServer).kind,
    ).toBe('close');
    expect(
      decideConnectReply({ ...resume, sessionId: 6n, password: generateSessionPassword(6n) }, readOnlyServer),
    ).toMatchObject({
      kind: 'attach',
      passwordFits: true,
    });
    expect(buildConnectResponse(null, true, true).readOnly).toBe(true);
  });

  test('is answered with the read-only byte only if it contained one', () => {
    expect(buildConnectResponse({ id: 5n, timeoutMs: 9 }, true)).toMatchObject({
      sessionId: 5n,
      timeoutMs: 9,
      readOnly: false,
    });
    expect(buildConnectResponse(null, false)).toEqual({
      protocolVersion: 0,
      timeoutMs: 0,
      sessionId: 0n,
      password: new Uint8Array(16),
      readOnly: null,
    });
  });
});
