/**
 * Tests the settings in the connection dialog before they are saved. First, each server's host name is resolved and a
 * socket is opened. Then one session is opened, its credentials are checked, and the root znode is read.
 *
 * The progress of each step is reported as it runs. No session is left open afterwards.
 */

import type { ServerAddress } from '#core/client/transport.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ClientOptions, ZooKeeper } from '#core/client/api.ts';
import { formatConnectString, parseConnectString } from '#core/client/connect-string.ts';
import type { SaslLogin } from '#core/client/sasl.ts';
import type { ProfileDraft, ConnectionTestStep } from '../../contract/connections.ts';
import { toClientOptions } from '../sessions.ts';
import {
  watchForPermanentFailures,
  createRoutePromptCallbacks,
  requiresUserAction,
  openProfileRoute,
  createSaslLogin,
  type RoutePromptDeps,
} from '../route.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '#app/shared/service/context.ts';
import { createFailure } from '#app/shared/service/failure.ts';
import type { PlatformAdapters } from '#app/shared/service/ports.ts';
import { resolveDraftAccessSecrets, resolveDraftCredentials } from '../profiles/credentials.ts';
import type { ConnectionSecretsProvider } from '../profiles/required-secrets.ts';
import { ConnectionTestReport, type ConnectionTestStepResult } from './connection-test-report.ts';
import {
  checkCredentialsAccepted,
  checkDigestUsersAgainstRootAcl,
  checkRootReadable,
  checkSessionEstablished,
  type PermanentConnectFailure,
} from './connection-test-steps.ts';
import { findReachableServers } from './server-reachability.ts';
import type { RecentSshLogins } from './recent-ssh-logins.ts';
import { explainLoginFailure } from './clock-skew.ts';

/** The timeout for one request on an established session. */
const REQUEST_TIMEOUT_MS = 10_000;
const MAX_SESSION_WAIT_MS = 60_000;

export interface ConnectionTestDeps {
  readonly needs: Pick<ConnectionSecretsProvider, 'getProvided'>;
  readonly ports: PlatformAdapters;
  readonly openClient: (options: ClientOptions) => ZooKeeper;
  readonly helpers: RoutePromptDeps;
  readonly logins: RecentSshLogins;
}

/**
 * Tests a connection layer by layer, starting with the network.
 *
 * @throws UsageError BadConnectString if the connect string is invalid.
 * @throws CancelledError if the signal is aborted.
 */
async function testConnection(
  { ports, openClient, needs, helpers, logins }: ConnectionTestDeps,
  draft: ProfileDraft,
  signal: CancelSignal,
  emit: (index: number, step: ConnectionTestStep) => void,
): Promise<ConnectionTestStep[]> {
  const { name, access } = draft;
  const settings = {
    name,
    access,
    secrets: await resolveDraftAccessSecrets(ports.secrets, draft, needs.getProvided),
    ...createRoutePromptCallbacks(helpers, draft.id, name),
  };
  const route = openProfileRoute(ports, settings);
  const sasl = createSaslLogin(ports, settings);
  try {
    return await runTestSteps(
      { ports: { ...ports, transport: route.transport }, openClient, needs, sasl },
      draft,
      signal,
      emit,
    );
  } finally {
    if (access.ssh === null) route.close();
    else logins.keepOpen(route);
  }
}

interface WithLogin {
  readonly sasl: SaslLogin | undefined;
}

async function runTestSteps(
  { ports, openClient, needs, sasl }: Omit<ConnectionTestDeps, 'helpers' | 'logins'> & WithLogin,
  draft: ProfileDraft,
  signal: CancelSignal,
  emit: (index: number, step: ConnectionTestStep) => void,
): Promise<ConnectionTestStep[]> {
  const target = parseConnectString(draft.connectString);
  const credentials = await resolveDraftCredentials(ports.secrets, draft, needs.getProvided);
  const report = new ConnectionTestReport(ports.clock, emit);

  const reached = await findReachableServers(
    { ports, report, access: draft.access, timeoutMs: draft.connectTimeoutMs },
    target.servers,
    signal,
  );
  if (reached.length === 0) {
    for (const step of ['session', 'auth', 'root'] as const) report.skip(step, null, 'noServer');
    return report.steps;
  }

  // Connect without auth credentials first, to distinguish a rejected password from a failure to get a session.
  const connectString = formatConnectString({ ...target, servers: reached });
  const { transport, refusals } = watchForPermanentFailures(ports.transport, reached.length, (failure, reason) =>
    requiresUserAction(failure) ? { code: failure.code, reason } : null,
  );
  const permanentFailure = new Promise<PermanentConnectFailure>((resolve) => {
    void refusals.then((all) => all?.slice(-1).forEach(resolve));
  });
  // A server in read-only mode would otherwise close the connection without a reason, as a TLS port does.
  const settings = { ...draft, connectString, canBeReadOnly: true };
  const client = openClient({ ...toClientOptions({ ...ports, transport }, settings, []), sasl });

  try {
    const sessionMs = Math.min(
      MAX_SESSION_WAIT_MS,
      draft.connectTimeoutMs * (reached.length + 1) + (sasl?.extraMs ?? 0),
    );
    await runSessionSteps(
      { ports, report, client, misfit: permanentFailure, servers: reached },
      { ...credentials, sasl },
      sessionMs,
      signal,
    );
  } finally {
    await client.close();
  }
  return report.steps;
}

type KnownCredentials = Awaited<ReturnType<typeof resolveDraftCredentials>> & WithLogin;

interface SessionTestDeps {
  readonly ports: PlatformAdapters;
  readonly report: ConnectionTestReport;
  readonly client: ZooKeeper;
  readonly misfit: Promise<PermanentConnectFailure>;
  readonly servers: readonly ServerAddress[];
}

async function runSessionSteps(
  { ports, report, client, misfit: permanentFailure, servers }: SessionTestDeps,
  credentials: KnownCredentials,
  sessionMs: number,
  signal: CancelSignal,
): Promise<void> {
  const { found, unknown, sasl } = credentials;
  const isKerberos = sasl?.mechanism === 'GSSAPI';
  const session = await report.run('session', null, () =>
    checkSessionEstablished(client, ports, { timeoutMs: sessionMs, misfit: permanentFailure, servers }, signal),
  );
  if (session.outcome === 'failed' && session.failure?.code === 'AuthFailed') {
    // The SASL login happens before the session is ready, so report this failure under the auth step.
    const skipReason = isKerberos ? 'noSession' : 'refused';
    report.replaceResult('session', { outcome: 'skipped', said: { key: skipReason, values: {} } });
    await report.run('auth', null, () =>
      isKerberos ? describeKerberosFailure(ports, client, signal) : Promise.resolve(session),
    );
    report.skip('root', null, skipReason);
    return;
  }
  if (session.outcome === 'failed') {
    report.skip('auth', null, 'noSession');
    report.skip('root', null, 'noSession');
    return;
  }
  if (found.length + unknown.length === 0) {
    // If SASL is configured, the established session already proves that the login succeeded.
    if (sasl === undefined) report.skip('auth', null, 'noCredentials');
    else
      await report.run('auth', null, () =>
        Promise.resolve({
          outcome: 'ok',
          said: { key: isKerberos ? 'kerberos' : 'sasl', values: { mechanism: sasl.mechanism, user: sasl.user } },
        }),
      );
  } else {
    const auth = await report.run('auth', null, () =>
      checkCredentialsAccepted(client, ports, credentials, REQUEST_TIMEOUT_MS, signal),
    );
    if (auth.outcome === 'failed') {
      report.skip('root', null, 'refused');
      return;
    }
  }
  const digestUsers = found.flatMap(({ scheme, user }) => (scheme === 'digest' && sasl === undefined ? [user] : []));
  await report.run('root', null, async () => {
    const [root, saslWarning] = await Promise.all([
      checkRootReadable(client, ports, REQUEST_TIMEOUT_MS, signal),
      checkDigestUsersAgainstRootAcl(client, ports, digestUsers, REQUEST_TIMEOUT_MS, signal),
    ]);
    return saslWarning ?? root;
  });
}

async function describeKerberosFailure(
  ports: PlatformAdapters,
  client: ZooKeeper,
  signal: CancelSignal,
): Promise<ConnectionTestStepResult> {
  const detail = await explainLoginFailure(ports, client, signal);
  return { outcome: 'failed', detail, failure: createFailure('usage', 'KerberosFailed', detail) };
}

/** Creates the handler for `profiles.test`. */
export function createConnectionTestHandlers(
  deps: ConnectionTestDeps,
  emit: ServiceEventEmitFn,
): CommandHandlersFor<'profiles.test'> {
  return {
    'profiles.test': ({ testId, draft }, { signal }) =>
      testConnection(deps, draft, signal, (index, step) => emit('profiles.testStep', { testId, index, step })),
  };
}
