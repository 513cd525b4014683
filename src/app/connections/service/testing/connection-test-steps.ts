/**
 * Implements the steps of a connection test. If a step fails, its function returns the failure instead of throwing. A
 * function throws only on cancellation or because of a bug.
 */

import { joinMessages, prefixMessage, toTextFields, type MessageText } from '#core/base/keyed-message.ts';
import { connectionTestMessages } from '#core/messages/connection-test.ts';
import { serviceMessages } from '#core/messages/service.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { isReadOnlyReply, sendFourLetterCommand } from '#core/client/four-letter.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { CancelledError, KeeperError, ZooError } from '#core/model/errors.ts';
import { LARGE_REPLY_BYTES } from '#core/model/read-cost.ts';
import type { FailureCode } from '#core/model/failure-codes.ts';
import { findSaslAclEvidence } from '#core/model/sasl-acl.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { parseIpAddress } from '#core/model/ip-address.ts';
import { createFailure, toFailure } from '#app/shared/service/failure.ts';
import type { PlatformAdapters } from '#app/shared/service/ports.ts';
import { toAuthInfo, type AuthCredentials } from '../profiles/credentials.ts';
import { withTimeout } from '#core/tasks/cancel.ts';
import type { ConnectionTestStepResult } from './connection-test-report.ts';

const TIMED_OUT = Symbol('late');
const MODE_QUERY_TIMEOUT_MS = 3_000;

function failed(code: FailureCode, message: MessageText): ConnectionTestStepResult {
  return { outcome: 'failed', detail: message, failure: createFailure('transient', code, message) };
}

/** Checks that the host name resolves to an address. */
export async function checkNameResolution(
  { resolver, clock }: PlatformAdapters,
  { host }: ServerAddress,
  timeoutMs: number,
  signal: CancelSignal,
): Promise<ConnectionTestStepResult> {
  if (parseIpAddress(host) !== null) return { outcome: 'ok', said: { key: 'address', values: {} } };
  const found = await withTimeout(clock, timeoutMs, signal, () => resolver.lookup(host), TIMED_OUT);
  if (found === TIMED_OUT) return failed('NameNotFound', connectionTestMessages.dnsTimedOut({ host, ms: timeoutMs }));
  if (!found.ok)
    return failed('NameNotFound', connectionTestMessages.dnsFailed({ host, cause: found.reason, code: found.code }));
  if (found.addresses.length === 0) return failed('NameNotFound', connectionTestMessages.noAddress({ host }));
  return { outcome: 'ok', detail: found.addresses.join(', ') };
}

/** A connection failure that retrying cannot fix, such as a TLS mismatch on the port or a rejected certificate. */
export interface PermanentConnectFailure {
  readonly code: FailureCode;
  readonly reason: MessageText;
}

/**
 * Asks the servers why they granted no session. One without a quorum closes the connection silently, as a TLS port does.
 *
 * @returns Null if a server is serving, or if none reports that it is outside the quorum.
 */
async function findQuorumFailure(
  { transport, clock }: PlatformAdapters,
  servers: readonly ServerAddress[],
  signal: CancelSignal,
): Promise<ConnectionTestStepResult | null> {
  const options = { signal, timeoutMs: MODE_QUERY_TIMEOUT_MS };
  const replies = await Promise.all(
    servers.map(async (address) => ({
      server: formatServer(address),
      text: await sendFourLetterCommand(transport, clock, address, 'srvr', options).catch(() => ''),
    })),
  );
  if (replies.some(({ text }) => /^Mode: /m.test(text) && !isReadOnlyReply(text))) return null;
  const readOnly = replies.find(({ text }) => isReadOnlyReply(text));
  if (readOnly) return failed('NotReadOnly', connectionTestMessages.readOnlyRefused({ server: readOnly.server }));
  const waiting = replies.find(({ text }) => text.includes('not currently serving'));
  return waiting ? failed('NotServing', prefixMessage(waiting.server, serviceMessages.notServing())) : null;
}

/**
 * Checks that the ensemble grants a session. The wait ends early if every server fails with an error that retrying
 * cannot fix.
 */
export async function checkSessionEstablished(
  client: ZooKeeper,
  ports: PlatformAdapters,
  {
    timeoutMs,
    misfit: permanentFailure,
    servers,
  }: {
    readonly timeoutMs: number;
    readonly misfit: Promise<PermanentConnectFailure>;
    readonly servers: readonly ServerAddress[];
  },
  signal: CancelSignal,
): Promise<ConnectionTestStepResult> {
  const reasons: MessageText[] = [];
  const stopListening = client.stateChanges.on(({ reason, reasonKeyed }) => {
    if (reason !== null) reasons.push(reasonKeyed ?? reason);
  });
  try {
    const ready = (timeoutSignal: CancelSignal): Promise<PermanentConnectFailure | null> =>
      Promise.race([client.ready({ signal: timeoutSignal }).then(() => null), permanentFailure]);
    const end = await withTimeout(ports.clock, timeoutMs, signal, ready, TIMED_OUT);
    if (end !== null && end !== TIMED_OUT) return failed(end.code, end.reason);
    if (end === TIMED_OUT)
      return (
        (await findQuorumFailure(ports, servers, signal)) ??
        failed(
          'NoSession',
          joinMessages('colon', [connectionTestMessages.sessionTimedOut({ ms: timeoutMs }), ...reasons.slice(-1)]),
        )
      );
  } catch (error) {
    return toFailedResult(error);
  } finally {
    stopListening();
  }
  const { server, sessionId, sessionTimeoutMs, state } = client;
  const values = {
    id: formatHexId(sessionId),
    server: server === null ? '' : formatServer(server),
    seconds: sessionTimeoutMs / 1_000,
  };
  if (state !== 'connectedReadOnly') return { outcome: 'ok', said: { key: 'session', values } };
  const problem = connectionTestMessages.readOnlyServer({ server: values.server });
  return { outcome: 'warning', detail: problem, failure: createFailure('transient', 'NotReadOnly', problem) };
}

/**
 * Checks that the server accepts the credentials. This check cannot detect a wrong digest password. A server accepts
 * any digest password in `addAuth`, and compares it only later, when it checks an ACL.
 */
export async function checkCredentialsAccepted(
  client: ZooKeeper,
  { clock }: PlatformAdapters,
  { found: credentials, unknown }: { readonly found: readonly AuthCredentials[]; readonly unknown: readonly string[] },
  timeoutMs: number,
  signal: CancelSignal,
): Promise<ConnectionTestStepResult> {
  for (const entry of credentials) {
    const { scheme, auth } = toAuthInfo(entry);
    try {
      // If the server rejects the credentials, it closes the connection. The test then cannot close its session, which
      // stays on the server until it expires.
      const outcome = await withTimeout(
        clock,
        timeoutMs,
        signal,
        (timeoutSignal) => client.addAuth(scheme, auth, { signal: timeoutSignal }),
        TIMED_OUT,
      );
      if (outcome === TIMED_OUT)
        return failed('RequestTimeout', connectionTestMessages.authTimedOut({ scheme, ms: timeoutMs }));
    } catch (error) {
      return toFailedResult(error);
    }
  }
  if (unknown.length > 0) {
    const detail = connectionTestMessages.passwordsMissing({ names: unknown.join(', ') });
    return { outcome: 'warning', detail, failure: createFailure('usage', 'SecretsMissing', detail) };
  }
  const names = credentials.map(({ scheme, user }) => (user === '' ? scheme : `${scheme}:${user}`)).join(', ');
  const isDigest = credentials.some(({ scheme }) => scheme === 'digest');
  return { outcome: 'ok', said: { key: isDigest ? 'digest' : 'accepted', values: { names } } };
}

/** Before ZooKeeper 3.8.4, only a read proves the permission. A large value must not stay in the server's cache. */
async function readRoot(client: ZooKeeper, signal: CancelSignal): ReturnType<ZooKeeper['getData']> {
  const stat = (await client.exists('/', { signal })).stat ?? undefined;
  const isLarge = (stat?.dataLength ?? 0) >= LARGE_REPLY_BYTES;
  return client.forPurpose(isLarge ? 'job' : 'interactive').getData('/', { signal, stat });
}

/**
 * Checks that the root znode can be read. Missing permission is only a warning, because other paths may still be
 * readable.
 */
export async function checkRootReadable(
  client: ZooKeeper,
  { clock }: PlatformAdapters,
  timeoutMs: number,
  signal: CancelSignal,
): Promise<ConnectionTestStepResult> {
  try {
    const found = await withTimeout(
      clock,
      timeoutMs,
      signal,
      (timeoutSignal) => readRoot(client, timeoutSignal),
      TIMED_OUT,
    );
    if (found === TIMED_OUT) return failed('OperationTimeout', connectionTestMessages.rootTimedOut({ ms: timeoutMs }));
    return { outcome: 'ok', said: { key: 'children', values: { n: found.stat.numChildren } } };
  } catch (error) {
    if (!(error instanceof KeeperError)) return toFailedResult(error);
    if (error.code === 'NoAuth') {
      const detail = connectionTestMessages.rootDenied();
      return { outcome: 'warning', detail, failure: { ...toFailure(error, '/'), hint: 'hint.openPath' } };
    }
    if (error.code === 'NoNode' && client.chroot !== '') {
      const detail = connectionTestMessages.chrootMissing({ path: client.chroot });
      return {
        outcome: 'failed',
        detail,
        failure: { ...toFailure(error, '/'), ...toTextFields('message', detail), hint: 'hint.chroot' },
      };
    }
    return toFailedResult(error);
  }
}

/** Returns a warning if the root's ACL names one of the digest users as a SASL user, and otherwise null. */
export async function checkDigestUsersAgainstRootAcl(
  client: ZooKeeper,
  { clock }: PlatformAdapters,
  digestUsers: readonly string[],
  timeoutMs: number,
  signal: CancelSignal,
): Promise<ConnectionTestStepResult | null> {
  const evidence = await withTimeout(
    clock,
    timeoutMs,
    signal,
    (timeoutSignal) => findSaslAclEvidence((path) => client.getACL(path, { signal: timeoutSignal }), '/', digestUsers),
    null,
  );
  if (evidence === null || !digestUsers.includes(evidence.saslUser)) return null;
  const detail = connectionTestMessages.rootNamesSaslUser({ user: evidence.saslUser });
  return { outcome: 'warning', detail, failure: createFailure('usage', 'DigestForSaslUser', detail) };
}

function toFailedResult(error: unknown): ConnectionTestStepResult {
  if (error instanceof CancelledError || !(error instanceof ZooError)) throw error;
  return { outcome: 'failed', detail: error.text, failure: toFailure(error) };
}
