/** Tests the UI of the connection test: when it starts automatically, and how its steps are summarized per server. */

import { describe, expect, test } from 'vitest';
import { PROFILE_DEFAULTS, type ConnectionTestStep } from '#app/connections/contract/connections.ts';
import { isConnectionSafeToAutoTest, isConnectStringComplete } from '#app/connections/view/auto-test-rules.ts';
import {
  listFailedServers,
  groupTestStepsByServer,
  getConnectionTestVerdict,
} from '#app/connections/view/connection-test-summary.ts';

const createStep = (
  server: string | null,
  name: ConnectionTestStep['step'],
  outcome: ConnectionTestStep['outcome'],
  code?: string,
): ConnectionTestStep => ({
  step: name,
  server,
  outcome,
  said: null,
  detail: '',
  tookMs: 2,
  failure:
    code === undefined
      ? null
      : { kind: 'transient', code, message: '', layer: 'socket', path: null, retrySafe: true, hint: null },
});

describe('the automatic connection test', () => {
  const { access } = PROFILE_DEFAULTS;
  const tls = { trustFile: null, certificateFile: null, keyFile: null, accepted: [] };

  test.each([
    ['nothing but servers', access, [], true],
    ['TLS', { ...access, tls }, [], true],
    ['a certificate of one’s own', { ...access, tls: { ...tls, certificateFile: '/me.p12' } }, [], false],
    ['SSH', { ...access, ssh: { destination: 'bastion', port: null } }, [], false],
    ['SASL', { ...access, sasl: { mechanism: 'DIGEST-MD5' as const, user: 'ann' } }, [], false],
    ['credentials', access, [{ id: null, scheme: 'digest', user: 'ann', secret: 'x' }], false],
  ])('runs only if it needs no credentials: %s', (_, settings, auth, expected) =>
    expect(isConnectionSafeToAutoTest({ access: settings, auth })).toBe(expected),
  );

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
  ])('waits while the address is incomplete: %j', (typed) => expect(isConnectStringComplete(typed)).toBe(false));
  test.each(['zk:2181', 'zk-1:2181, zk-2:2182/app', '[::1]:2181'])('starts for the complete address %j', (typed) =>
    expect(isConnectStringComplete(typed)).toBe(true),
  );
});

describe('the test summary', () => {
  test('shows one line per layer for a single server', () => {
    const [only] = groupTestStepsByServer([createStep('a', 'name', 'ok'), createStep('a', 'socket', 'ok')]);
    expect(only).toMatchObject({ server: 'a', brief: null });
  });

  test('collapses reachable servers and repeated failures to one line each when there are several servers', () => {
    const steps = [
      createStep(null, 'session', 'skipped'),
      createStep('a', 'socket', 'failed', 'SocketFailed'),
      createStep('b', 'socket', 'failed', 'SocketFailed'),
      createStep('c', 'name', 'ok'),
      createStep('c', 'socket', 'ok'),
      createStep('d', 'name', 'failed', 'UnknownHost'),
      createStep('e', 'name', 'running'),
    ];
    expect(groupTestStepsByServer(steps).map(({ server, brief }) => [server, brief])).toEqual([
      ['a', null],
      ['b', { outcome: 'failed', code: 'SocketFailed', tookMs: 2 }],
      ['c', { outcome: 'ok', code: null, tookMs: 4 }],
      ['d', null],
      ['e', null],
      [null, null],
    ]);
  });

  test('treats an unreachable server as a warning if the session was opened on another one', () => {
    const missing = createStep('a', 'socket', 'failed', 'SocketFailed');
    expect(getConnectionTestVerdict([missing, createStep(null, 'session', 'ok')])).toEqual({
      outcome: 'warning',
      step: null,
    });
    expect(listFailedServers([createStep('b', 'socket', 'ok'), missing, createStep(null, 'session', 'ok')])).toEqual([
      'a',
    ]);
    expect(getConnectionTestVerdict([missing, createStep(null, 'session', 'skipped')])).toEqual({
      outcome: 'failed',
      step: 'socket',
    });
    expect(
      getConnectionTestVerdict([createStep(null, 'session', 'ok'), createStep(null, 'auth', 'failed', 'AuthFailed')]),
    ).toEqual({
      outcome: 'failed',
      step: 'auth',
    });
    expect(
      getConnectionTestVerdict([
        missing,
        createStep(null, 'session', 'ok'),
        createStep(null, 'auth', 'failed', 'AuthFailed'),
      ]),
    ).toEqual({
      outcome: 'failed',
      step: 'auth',
    });
    const plaintextFailure = createStep(null, 'session', 'failed', 'SpeaksTls');
    expect(
      getConnectionTestVerdict([
        missing,
        { ...plaintextFailure, failure: { ...plaintextFailure.failure!, layer: 'tls' } },
      ]),
    ).toEqual({
      outcome: 'failed',
      step: 'tls',
    });
  });
});
