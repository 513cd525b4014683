/** The connection test as the window has it: when it begins by itself, and which servers are worth their lines. */

import { describe, expect, test } from 'vitest';
import { PROFILE_DEFAULTS, type TestStep } from '../../../src/app/contract/connections.ts';
import { isHarmless, isTypedWhole } from '../../../src/app/view/components/connection/harmless-test.ts';
import { failedServers, serversOf, verdictOf } from '../../../src/app/view/components/connection/test-lines.ts';

const step = (
  server: string | null,
  name: TestStep['step'],
  outcome: TestStep['outcome'],
  code?: string,
): TestStep => ({
  step: name,
  server,
  outcome,
  said: null,
  detail: '',
  tookMs: 2,
  failure:
    code === undefined
      ? null
      : { kind: 'weather', code, message: '', layer: 'socket', path: null, retrySafe: true, hint: null },
});

describe('a test that begins by itself', () => {
  const { access } = PROFILE_DEFAULTS;
  const tls = { trustFile: null, certificateFile: null, keyFile: null, accepted: [] };

  test.each([
    ['nothing but servers', access, [], true],
    ['TLS', { ...access, tls }, [], true],
    ['a certificate of one’s own', { ...access, tls: { ...tls, certificateFile: '/me.p12' } }, [], false],
    ['SSH', { ...access, ssh: { destination: 'bastion', port: null } }, [], false],
    ['SASL', { ...access, sasl: { mechanism: 'DIGEST-MD5' as const, user: 'ann' } }, [], false],
    ['credentials', access, [{ id: null, scheme: 'digest', user: 'ann', secret: 'x' }], false],
  ])('with %s', (_, settings, auth, harmless) => expect(isHarmless({ access: settings, auth })).toBe(harmless));

  test.each([
    'zk',
    'zk:',
    'zk:21',
    'zk:218',
    '10.0.0.1',
    'zk-1:2181,zk-2',
    'zk-1:2181,',
    'zk-1;zk-2:2181',
    'zk-1.internal zk-2.internal:2181',
    '/app',
    '',
  ])('waits at %j', (typed) => expect(isTypedWhole(typed)).toBe(false));
  test.each(['zk:2181', 'zk-1:2181, zk-2:2182/app', '[::1]:2181'])('goes to %j', (typed) =>
    expect(isTypedWhole(typed)).toBe(true),
  );
});

describe('the lines of a test', () => {
  test('a server alone has a line for each layer', () => {
    const [only] = serversOf([step('a', 'name', 'ok'), step('a', 'socket', 'ok')]);
    expect(only).toMatchObject({ server: 'a', brief: null });
  });

  test('of several, one that can be reached and one that fails as another did take one line', () => {
    const steps = [
      step(null, 'session', 'skipped'),
      step('a', 'socket', 'failed', 'SocketFailed'),
      step('b', 'socket', 'failed', 'SocketFailed'),
      step('c', 'name', 'ok'),
      step('c', 'socket', 'ok'),
      step('d', 'name', 'failed', 'UnknownHost'),
      step('e', 'name', 'running'),
    ];
    expect(serversOf(steps).map(({ server, brief }) => [server, brief])).toEqual([
      ['a', null],
      ['b', { outcome: 'failed', code: 'SocketFailed', tookMs: 2 }],
      ['c', { outcome: 'ok', code: null, tookMs: 4 }],
      ['d', null],
      ['e', null],
      [null, null],
    ]);
  });

  test('a server that is missing is a warning where the session was opened on another', () => {
    const missing = step('a', 'socket', 'failed', 'SocketFailed');
    expect(verdictOf([missing, step(null, 'session', 'ok')])).toEqual({ tone: 'warning', step: null });
    expect(failedServers([step('b', 'socket', 'ok'), missing, step(null, 'session', 'ok')])).toEqual(['a']);
    expect(verdictOf([missing, step(null, 'session', 'skipped')])).toEqual({ tone: 'failed', step: 'socket' });
    expect(verdictOf([step(null, 'session', 'ok'), step(null, 'auth', 'failed', 'AuthFailed')])).toEqual({
      tone: 'failed',
      step: 'auth',
    });
    expect(verdictOf([missing, step(null, 'session', 'ok'), step(null, 'auth', 'failed', 'AuthFailed')])).toEqual({
      tone: 'failed',
      step: 'auth',
    });
    const plain = step(null, 'session', 'failed', 'SpeaksTls');
    expect(verdictOf([missing, { ...plain, failure: { ...plain.failure!, layer: 'tls' } }])).toEqual({
      tone: 'failed',
      step: 'tls',
    });
  });
});
