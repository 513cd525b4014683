/** Tests local sessions on leaders and learners, and how a member upgrades them before it processes a request. */

import { describe, expect, test } from 'vitest';
import { LearnerRole } from '../../../../src/server/roles/learner-role.ts';
import { LeaderSessions } from '../../../../src/server/processors/leader-sessions.ts';
import { LearnerSessions } from '../../../../src/server/processors/learner-sessions.ts';
import { LocalSessions } from '../../../../src/server/processors/local-sessions.ts';
import type { Request } from '../../../../src/server/processors/request.ts';
import { SessionUpgrade } from '../../../../src/server/processors/session-upgrade.ts';
import { firstSessionId, SessionTracker } from '../../../../src/server/processors/session-tracker.ts';
import { jute } from '../../../support/raw-client.ts';
import { ask } from '../../../interop/server-conversation.ts';

const TICK_MS = 1000;
const EXPIRED = -112;
const MOVED = -118;
const SID = 7n;
const OWN = firstSessionId(Number(SID), 1);
const OTHERS = firstSessionId(8, 1);

const leader = (): LeaderSessions =>
  new LeaderSessions(new SessionTracker(TICK_MS, OWN, 0, EXPIRED), new LocalSessions(TICK_MS, 0), SID);
const learner = (known: readonly (readonly [bigint, number])[] = []): LearnerSessions =>
  new LearnerSessions(OWN, known, new LocalSessions(TICK_MS, 0));

describe('LeaderSessionTracker', () => {
  test('treats the local sessions of other servers as alive, and its own unknown sessions as expired', () => {
    const sessions = leader();
    expect(sessions.check(OTHERS, 3)).toBe(0);
    expect(sessions.check(OWN)).toBe(EXPIRED);
    expect(sessions.checkGlobal(OTHERS, 3)).toBe(EXPIRED);
    const without = new LeaderSessions(new SessionTracker(TICK_MS, OWN, 0, EXPIRED), null, SID);
    expect(without.check(OTHERS, 3)).toBe(EXPIRED);
  });

  test('lets a local session be resumed only on its own server', () => {
    const sessions = leader();
    sessions.local?.open(OWN, 4000, 0);
    expect(sessions.touchGlobal(OWN, 4000, 0)).toBe(false);
    expect(sessions.touch(OWN, 4000, 0)).toBe(true);
    sessions.track(OTHERS, 4000, 0);
    expect(sessions.touchGlobal(OTHERS, 4000, 0)).toBe(true);
  });

  test('uses the global state for a session that is both local and global', () => {
    const sessions = leader();
    sessions.local?.open(OWN, 4000, 0);
    expect(sessions.check(OWN)).toBe(0);
    sessions.track(OWN, 4000, 0);
    expect(sessions.check(OWN)).toBe(0);
    expect(sessions.check(OWN, 5)).toBe(MOVED);
    sessions.opened(OWN, 4000, 0);
    expect(sessions.local?.has(OWN)).toBe(false);
    sessions.setClosing(OWN);
    expect(sessions.check(OWN)).toBe(EXPIRED);
  });

  test('rejects a closed session even if its id could be a local session of another server', () => {
    const sessions = leader();
    sessions.track(OTHERS, 4000, 0);
    sessions.setClosing(OTHERS);
    sessions.remove(OTHERS);
    expect(sessions.check(OTHERS, 3)).toBe(EXPIRED);
    expect(sessions.check(OTHERS + 1n, 3)).toBe(0);
    // The session is valid again after it is tracked again.
    sessions.track(OTHERS, 4000, 0);
    expect(sessions.check(OTHERS, 3)).toBe(0);
  });

  test('never issues an id that is in use', () => {
    const sessions = leader();
    const first = sessions.newId();
    sessions.local?.open(first + 1n, 4000, 0);
    expect(sessions.newId()).toBe(first + 2n);
  });
});

describe('LearnerSessionTracker', () => {
  test('accepts touches for local, upgrading and global sessions', () => {
    const sessions = learner([[OTHERS, 5000]]);
    sessions.local?.open(OWN, 4000, 0);
    expect([OWN, OTHERS, OWN + 1n].map((id) => sessions.touch(id, 4000, 0))).toEqual([true, true, false]);
    expect(sessions.takeTouched().map(({ id }) => id)).toEqual([OTHERS]);
    expect(sessions.local?.upgrade(OWN)).toBe(4000);
    expect(sessions.touch(OWN, 4000, 0)).toBe(false);
    sessions.upgrading(OWN);
    expect(sessions.touch(OWN, 4000, 0)).toBe(true);
    sessions.opened(OWN, 4000);
    expect(sessions.size).toBe(2);
    expect(sessions.local?.size).toBe(0);
    sessions.remove(OWN);
    expect(sessions.touch(OWN, 4000, 0)).toBe(false);
  });

  test('upgrades a session once, with its original timeout', () => {
    const { local } = learner();
    local?.open(OWN, 4000, 0);
    local?.touch(OWN, 9000, 0);
    expect(local?.upgrade(OWN)).toBe(4000);
    expect(local?.upgrade(OWN)).toBeNull();
  });

  test('expires its own local sessions', () => {
    const { local } = learner();
    local?.open(OWN, 4000, 0);
    expect(local?.expire(4000)).toEqual([]);
    expect(local?.expire(5000)).toEqual([OWN]);
    expect(local?.check(OWN, 0)).toBe(EXPIRED);
  });
});

describe('LocalSessionUpgrader', () => {
  const request = (type: number, body: Uint8Array): Request => ({
    connection: 1,
    sessionId: OWN,
    cxid: 3,
    type,
    body,
    identities: [],
    receivedMs: 0,
  });
  const screening = ({ upgrades = true, isLocal = true } = {}) => {
    const sessions = learner();
    if (isLocal) sessions.local?.open(OWN, 4000, 0);
    return new SessionUpgrade(sessions, upgrades);
  };
  const EPHEMERAL = ask.create('/e', null, 1);

  test('inserts createSession once, before the first ephemeral create', () => {
    const screen = screening();
    expect(screen.screen(request(1, EPHEMERAL)).map(({ type, connection }) => [type, connection])).toEqual([
      [-10, null],
      [1, 1],
    ]);
    expect(screen.screen(request(1, EPHEMERAL))).toHaveLength(1);
    expect(screening({ isLocal: false }).screen(request(1, EPHEMERAL))).toHaveLength(1);
  });

  test('marks an ephemeral create for rejection when upgrading is disabled', () => {
    const [only, ...more] = screening({ upgrades: false }).screen(request(1, EPHEMERAL));
    expect(only).toMatchObject({ type: 1, ephemeralRefusal: -120 });
    expect(more).toEqual([]);
  });

  test('marks closeSession as local only for a local session', () => {
    expect(screening().screen(request(-11, jute.int(0)))).toMatchObject([{ local: true }]);
    expect(screening({ isLocal: false }).screen(request(-11, jute.int(0)))[0]?.local).toBeUndefined();
  });
});

describe('LearnerRole', () => {
  const request = (cxid: number, more: Partial<Request> = {}): Request => ({
    connection: 1,
    sessionId: OWN,
    cxid,
    type: 5,
    body: ask.setData('/a', 'x'),
    identities: [],
    receivedMs: 0,
    ...more,
  });
  const forwarded: number[] = [];
  const role = new LearnerRole('follower');
  const step = (one: Request): readonly Request[] => {
    const { send, answer } = role.step({ kind: 'request', request: one, wallMs: 0, monotonicMs: 0 });
    for (const message of send) if (message.kind === 'forward') forwarded.push(message.request.cxid);
    return answer;
  };

  test('replies to an early rejection and to a local closeSession only after earlier requests', () => {
    expect(step(request(1))).toEqual([]);
    expect(step(request(2, { refusal: -102 }))).toEqual([]);
    expect(step(request(3, { type: -11, local: true }))).toEqual([]);
    expect(forwarded).toEqual([1]);
    const header = { sessionId: OWN, cxid: 1, zxid: 1n, timeMs: 0n, type: -1 };
    expect(
      role.committed({ header, body: { type: -1, err: -101 }, digest: null }).released.map(({ cxid }) => cxid),
    ).toEqual([2, 3]);
    expect(step(request(4, { refusal: -102 })).map(({ cxid }) => cxid)).toEqual([4]);
  });
});
