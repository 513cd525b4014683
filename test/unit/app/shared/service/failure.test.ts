import { describe, expect, test } from 'vitest';
import { InvariantError } from '#core/base/invariant.ts';
import { FAILURE_HINT_KEYS } from '#app/shared/contract/hints.ts';
import { FailureSchema } from '#app/shared/contract/shapes.ts';
import { ErrorCode, type ErrorCodeName } from '#core/model/error-code.ts';
import {
  AuthFailedError,
  CancelledError,
  ConnectionLostError,
  KeeperError,
  SessionExpiredError,
  UsageError,
  WireError,
} from '#core/model/errors.ts';
import { createFailure, registerFailures, toFailure } from '#app/shared/service/failure.ts';
import { dataDirFailures } from '#features/data-dir/contract.ts';
import * as v from 'valibot';

describe('toFailure', () => {
  test.each([
    [
      new KeeperError(ErrorCode.BadVersion, '/a'),
      { kind: 'server', code: 'BadVersion', layer: 'node', hint: 'hint.compare', path: '/a', retrySafe: true },
    ],
    [new KeeperError(ErrorCode.NoAuth, '/a'), { layer: 'permission', hint: 'hint.addAuth' }],
    [new KeeperError(-999), { code: 'Error-999', layer: 'request', hint: null, path: null }],
    [
      new ConnectionLostError('lost', true),
      { kind: 'transient', layer: 'socket', retrySafe: false, hint: 'hint.lookThenRetry' },
    ],
    [new ConnectionLostError('lost', false), { kind: 'transient', retrySafe: true }],
    [new SessionExpiredError('over'), { kind: 'transient', layer: 'session', hint: 'hint.reopen' }],
    [new AuthFailedError('no'), { kind: 'server', layer: 'auth', hint: 'hint.checkCredentials' }],
    [new WireError('nonsense'), { kind: 'transient', code: 'Malformed', hint: 'hint.checkServer' }],
    [new CancelledError(), { kind: 'cancelled', code: 'Cancelled', hint: null }],
    [new UsageError('RequestTooLarge', 'too large'), { kind: 'usage', hint: 'hint.tooBig' }],
    [
      new InvariantError('3 is not 4'),
      { kind: 'bug', code: 'Bug', message: 'InvariantError: 3 is not 4', hint: 'hint.report', retrySafe: false },
    ],
    [new TypeError('x is undefined'), { kind: 'bug', message: 'TypeError: x is undefined' }],
    ['thrown text', { kind: 'bug', message: 'Unknown: thrown text' }],
  ])('classifies %s', (error, expected) => {
    const failure = toFailure(error);
    expect(failure).toMatchObject(expected);
    expect(v.is(FailureSchema, failure)).toBe(true);
    expect(structuredClone(failure)).toEqual(failure);
  });

  test('keeps the structured reason, which translations need', () => {
    const reason = { key: 'reason.portChosen', params: { port: 2181 } };
    const failure = toFailure(new UsageError('PortTaken', 'port 2181 is taken', reason));
    expect(failure).toMatchObject({ message: 'port 2181 is taken', reason });
    expect(v.is(FailureSchema, failure)).toBe(true);
    expect(toFailure(new UsageError('PortTaken', 'port 2181 is taken'))).not.toHaveProperty('reason');
  });

  test("prefers the error's own path to the caller's", () => {
    expect(toFailure(new KeeperError(ErrorCode.NoNode, '/own'), '/given').path).toBe('/own');
    expect(toFailure(new ConnectionLostError('lost', true), '/given').path).toBe('/given');
  });

  test('returns only hints that the contract defines', () => {
    for (const name of Object.keys(ErrorCode) as ErrorCodeName[]) {
      const { hint } = toFailure(new KeeperError(ErrorCode[name]));
      if (hint !== null) expect(FAILURE_HINT_KEYS).toContain(hint);
    }
  });

  test('a registered code of a feature gets its layer and hint, and cannot replace another code', () => {
    registerFailures(dataDirFailures);
    registerFailures(dataDirFailures);
    expect(toFailure(new UsageError('BadPointInTime', 'no'))).toMatchObject({
      layer: 'request',
      hint: 'hint.otherMoment',
    });
    expect(() => registerFailures({ NoNode: { layer: 'app', hint: null } })).toThrow('already in use');
  });

  test('createFailure marks a denied call as safe to retry', () => {
    expect(createFailure('denied', 'ReadOnlyConnection', 'no', '/a')).toEqual({
      kind: 'denied',
      code: 'ReadOnlyConnection',
      message: 'no',
      layer: 'permission',
      hint: 'hint.readOnlyConnection',
      path: '/a',
      retrySafe: true,
    });
  });
});
