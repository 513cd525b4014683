/**
 * Implements the steps of a connection test. Each function returns a failure as its result. Only cancellation and bugs
 * are thrown.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import { CancelledError, KeeperError, ZooError } from '../../../core/model/errors.ts';
import type { FailureCode } from '../../../core/model/failure-codes.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { addressBytes } from '../../../core/model/ip-address.ts';
import { makeFailure, toFailure } from '../failure.ts';
import type { Ports } from '../ports.ts';
import { authInfoOf, type Credentials } from '../profiles/credentials.ts';
import { withTimeout } from '../../../core/tasks/cancel.ts';
import type { Ending } from './probe-report.ts';

const LATE = Symbol('late');

function failed(code: FailureCode, message: string): Ending {
  return { outcome: 'failed', detail: message, failure: makeFailure('weather', code, message) };
}

/** Checks that the host name resolves to an address. */
export async function checkName(
  { resolver, clock }: Ports,
  { host }: ServerAddress,
  timeoutMs: number,
  signal: CancelSignal,
): Promise<Ending> {
  if (addressBytes(host) !== null) return { outcome: 'ok', said: { key: 'address', values: {} } };
  const found = await withTimeout(clock, timeoutMs, signal, () => resolver.lookup(host), LATE);
  if (found === LATE) return failed('NameNotFound', `no answer for ${host} in ${timeoutMs} ms`);
  if (!found.ok) return failed('NameNotFound', `${host}: ${found.reason} (${found.code})`);
  if (found.addresses.length === 0) return failed('NameNotFound', `${host} has no address`);
  return { outcome: 'ok', detail: found.addresses.join(', ') };
}

/** A connection failure that retrying cannot fix, such as a TLS mismatch on the port or a rejected certificate. */
export interface Misfit {
  readonly code: FailureCode;
  readonly reason: string;
}

/**
 * Checks that the ensemble grants a session.
 *
 * @param misfit Resolves if every server has failed permanently, so that waiting longer is pointless.
 */
export async function checkSession(
  client: ZooKeeper,
  { clock }: Ports,
  { timeoutMs, misfit }: { readonly timeoutMs: number; readonly misfit: Promise<Misfit> },
  signal: CancelSignal,
): Promise<Ending> {
  const reasons: string[] = [];
  const stopListening = client.stateChanges.on(({ reason }) => {
    if (reason !== null) reasons.push(reason);
  });
  try {
    const ready = (own: CancelSignal): Promise<Misfit | null> =>
      Promise.race([client.ready({ signal: own }).then(() => null), misfit]);
    const end = await withTimeout(clock, timeoutMs, signal, ready, LATE);
    if (end !== null && end !== LATE) return failed(end.code, end.reason);
    if (end === LATE) return failed('NoSession', [`no session in ${timeoutMs} ms`, ...reasons.slice(-1)].join(': '));
  } catch (error) {
    return failureEnding(error);
  } finally {
    stopListening();
  }
  const { server, sessionId, sessionTimeoutMs, state } = client;
  const values = {
    id: formatId(sessionId),
    server: server === null ? '' : formatServer(server),
    seconds: sessionTimeoutMs / 1_000,
  };
  if (state !== 'connectedReadOnly') return { outcome: 'ok', said: { key: 'session', values } };
  const problem = 'the server has lost its quorum: it answers reads only';
  return { outcome: 'warning', detail: problem, failure: makeFailure('weather', 'NotReadOnly', problem) };
}

/**
 * Checks that the server accepts the credentials. A digest password is always accepted here, because servers only
 * compare it when an ACL requires it.
 */
export async function checkAuth(
  client: ZooKeeper,
  { clock }: Ports,
  { found: credentials, unknown }: { readonly found: readonly Credentials[]; readonly unknown: readonly string[] },
  timeoutMs: number,
  signal: CancelSignal,
): Promise<Ending> {
  for (const entry of credentials) {
    const { scheme, auth } = authInfoOf(entry);
    try {
      // A server that rejects credentials closes the connection. The session then cannot be closed and has to expire.
      const late = await withTimeout(
        clock,
        timeoutMs,
        signal,
        (own) => client.addAuth(scheme, auth, { signal: own }),
        LATE,
      );
      if (late === LATE)
        return failed('RequestTimeout', `no answer to the credentials of ${scheme} in ${timeoutMs} ms`);
    } catch (error) {
      return failureEnding(error);
    }
  }
  if (unknown.length > 0) {
    const detail = `no password is known for ${unknown.join(', ')}: the test went on without`;
    return { outcome: 'warning', detail, failure: makeFailure('usage', 'SecretsMissing', detail) };
  }
  const names = credentials.map(({ scheme, user }) => (user === '' ? scheme : `${scheme}:${user}`)).join(', ');
  const isDigest = credentials.some(({ scheme }) => scheme === 'digest');
  return { outcome: 'ok', said: { key: isDigest ? 'digest' : 'accepted', values: { names } } };
}

/**
 * Checks that the root znode can be read. Missing permission is only a warning, because other paths may still be
 * readable.
 */
export async function checkRoot(
  client: ZooKeeper,
  { clock }: Ports,
  timeoutMs: number,
  signal: CancelSignal,
): Promise<Ending> {
  try {
    const found = await withTimeout(clock, timeoutMs, signal, (own) => client.getData('/', { signal: own }), LATE);
    if (found === LATE) return failed('OperationTimeout', `no answer from the root in ${timeoutMs} ms`);
    return { outcome: 'ok', said: { key: 'children', values: { n: found.stat.numChildren } } };
  } catch (error) {
    if (!(error instanceof KeeperError)) return failureEnding(error);
    if (error.code === 'NoAuth') {
      const detail = 'the root cannot be read with these credentials; other paths may be';
      return { outcome: 'warning', detail, failure: { ...toFailure(error, '/'), hint: 'hint.openPath' } };
    }
    if (error.code === 'NoNode' && client.chroot !== '') {
      const detail = `the chroot ${client.chroot} does not exist`;
      return { outcome: 'failed', detail, failure: { ...toFailure(error, '/'), message: detail, hint: 'hint.chroot' } };
    }
    return failureEnding(error);
  }
}

function failureEnding(error: unknown): Ending {
  if (error instanceof CancelledError || !(error instanceof ZooError)) throw error;
  return { outcome: 'failed', detail: error.message, failure: toFailure(error) };
}
