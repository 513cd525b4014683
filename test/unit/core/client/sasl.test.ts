/**
 * Tests that the client completes its SASL login before it sends other requests on a connection. The interop tests
 * cover logins to real servers.
 */

import { describe, expect, test } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { createDigestMd5Login, type SaslLogin, type SaslStep } from '#core/client/sasl.ts';
import { AuthFailedError } from '#core/model/errors.ts';
import { toFramePart } from '#core/wire/framing.ts';
import { SaslToken } from '#core/wire/operations/session.ts';
import { DigestMd5ServerExchange } from '#core/wire/sasl/digest-md5-server.ts';
import { nodeJsMessageDigests } from '#platform/runtime/node-digests.ts';
import { createClientFixture } from './client-fixture.ts';
import { flushPromises } from './fake-clock.ts';
import type { FakeServerConnection } from './fake-net.ts';
import { toFailure } from '#app/shared/service/failure.ts';

const SASL = 102;
const AUTH = 100;
const tools = { random: createSeededRandom(3), digests: nodeJsMessageDigests };
const sasl = createDigestMd5Login({ ...tools, user: 'bob', password: 'secret' });

/** Replies to the latest SASL request with the next step of the server's `exchange`. */
async function replyToSaslRequest(link: FakeServerConnection, exchange: DigestMd5ServerExchange): Promise<void> {
  const request = link.requests().at(-1)!;
  expect(request.type).toBe(SASL);
  const step = exchange.next(SaslToken.read(request.reader).token!);
  if (step.kind === 'refused') link.reply(request.xid, 0n, -115);
  else link.reply(request.xid, 0n, 0, toFramePart(SaslToken, { token: step.token }));
  await flushPromises();
}

const createServerExchange = (password: string): DigestMd5ServerExchange =>
  new DigestMd5ServerExchange({ ...tools, users: new Map([['bob', password]]) });

describe('an asynchronous SASL mechanism', () => {
  const NO_KDC: SaslStep = { kind: 'refused', reason: 'no KDC', retry: 'later' };

  function createSlowLoginFixture() {
    const resolvers: ((step: SaslStep) => void)[] = [];
    const slow: SaslLogin = {
      mechanism: 'GSSAPI',
      user: 'ann',
      begin: () => ({
        first: () => new Promise((resolve) => resolvers.push(resolve)),
        next: () => NO_KDC,
        denied: () => NO_KDC,
      }),
    };
    const resolveAttempt = (attempt: number, step: SaslStep): Promise<void> => {
      resolvers[attempt]?.(step);
      return flushPromises();
    };
    return { ...createClientFixture({ sasl: slow }), finds: resolveAttempt };
  }

  test('is ignored after its connection is lost, and a transient failure is fatal for a new session', async () => {
    const { zk, accept, clock, finds: resolveAttempt } = createSlowLoginFixture();
    (await accept()).drop('reset');
    await clock.advance(1_500);
    await accept();
    await resolveAttempt(0, { kind: 'done' });
    expect(zk.state).toBe('connecting');
    await resolveAttempt(1, NO_KDC);
    expect(zk.state).toBe('authFailed');
  });

  test('is retried after a transient failure if the session was already established', async () => {
    const { zk, accept, clock, finds: resolveAttempt } = createSlowLoginFixture();
    const link = await accept();
    await resolveAttempt(0, { kind: 'done' });
    link.drop('reset');
    for (const [attempt, step, state] of [
      [1, NO_KDC, 'connecting'],
      [2, { kind: 'done' }, 'connected'],
    ] as const) {
      await clock.advance(2_500);
      await accept();
      await resolveAttempt(attempt, step);
      expect(zk.state).toBe(state);
    }
  });
});

describe('a SASL login', () => {
  test('is sent before credentials and requests on each connection', async () => {
    const { clock, net, zk, accept, changes } = createClientFixture({
      sasl,
      auth: [{ scheme: 'digest', auth: new Uint8Array([1]) }],
    });
    const read = zk.getData('/a').catch(() => null);
    for (const round of [1, 2]) {
      const link = await accept();
      expect([link.requests().map(({ type }) => type), zk.state]).toEqual([[SASL], 'connecting']);
      const exchange = createServerExchange('secret');
      await replyToSaslRequest(link, exchange);
      expect(zk.state).toBe('connecting');
      await replyToSaslRequest(link, exchange);
      expect(zk.state).toBe('connected');
      expect(
        link
          .requests()
          .map(({ type }) => type)
          .slice(0, 3),
      ).toEqual([SASL, SASL, AUTH]);
      if (round === 1) {
        link.drop('reset');
        await clock.advance(1_500);
      }
    }
    await read;
    expect(changes.map(({ state }) => state)).toEqual(['connected', 'connecting', 'connected']);
    expect(net.links).toHaveLength(2);
  });

  test('ends the client with an error that names the user when it is rejected', async () => {
    const { zk, accept } = createClientFixture({ sasl });
    const ready = zk.ready().catch((error: unknown) => error);
    const link = await accept();
    const exchange = createServerExchange('another');
    await replyToSaslRequest(link, exchange);
    await replyToSaslRequest(link, exchange);
    expect(zk.state).toBe('authFailed');
    const error = await ready;
    expect(error).toBeInstanceOf(AuthFailedError);
    expect((error as Error).message).toMatch(/a:1: the server rejected the SASL user bob/);
    expect((error as Error).message).not.toContain('secret');
    expect(toFailure(error)).toMatchObject({
      message: expect.not.stringMatching(/fips/i),
      hint: 'hint.checkCredentials',
    });
  });

  test('times out, and the client tries the next server', async () => {
    const { clock, net, accept, changes } = createClientFixture({ sasl, connectTimeoutMs: 500 });
    await accept();
    await clock.advance(500);
    expect(net.links).toHaveLength(2);
    expect(changes.at(-1)?.reason).toBe('no response to the authentication request within 500 ms');
  });

  test('does not blame the password if it is rejected before any challenge', async () => {
    const { zk, accept } = createClientFixture({ sasl });
    const ready = zk.ready().catch((error: unknown) => error);
    (await accept()).reply(1, 0n, -115);
    const { message, hint } = toFailure(await ready);
    expect([message, hint]).toEqual([
      expect.stringMatching(/password was not checked.*zookeeper\.fips-mode=false/),
      null,
    ]);
  });

  test('fails with a hint about FIPS mode when the server does not support it', async () => {
    const { zk, accept } = createClientFixture({ sasl });
    const link = await accept();
    link.reply(1, 0n, 0, toFramePart(SaslToken, { token: null }));
    await flushPromises();
    await expect(zk.ready()).rejects.toThrow(/does not accept DIGEST-MD5.*FIPS/);
  });
});
