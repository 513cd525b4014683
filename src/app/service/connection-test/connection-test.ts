/**
 * Tests the unsaved settings of the connection dialog. It checks the name and socket of every server, then one session,
 * its credentials and the root znode. Each step is reported while it runs, and no session is left open.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ClientOptions, ZooKeeper } from '../../../core/client/api.ts';
import { formatConnectString, parseConnectString } from '../../../core/client/connect-string.ts';
import type { SaslLogin } from '../../../core/client/sasl.ts';
import type { ProfileDraft, TestStep } from '../../contract/connections.ts';
import { clientOptionsOf } from '../connections/connections-service.ts';
import { hearRefusals, helpOf, needsPerson, openWay, saslLoginOf, type WayHelpers } from '../connections/way.ts';
import type { HandlersOf, Tell } from '../context.ts';
import { makeFailure } from '../failure.ts';
import type { Ports } from '../ports.ts';
import { accessSecretsOfDraft, credentialsOfDraft } from '../profiles/credentials.ts';
import type { Needs } from '../profiles/needs.ts';
import { ProbeReport, type Ending } from './probe-report.ts';
import { checkAuth, checkRoot, checkSession, type Misfit } from './probe-steps.ts';
import { reachServers } from './reach-servers.ts';
import type { RecentLogins } from './recent-logins.ts';
import { loginRefusal } from './server-clock.ts';

/** The timeout for one request on an established session. */
const ANSWER_TIMEOUT_MS = 10_000;
const SESSION_TIMEOUT_MAX_MS = 60_000;

export interface ConnectionTestParts {
  readonly needs: Pick<Needs, 'given'>;
  readonly ports: Ports;
  readonly openClient: (options: ClientOptions) => ZooKeeper;
  readonly helpers: WayHelpers;
  readonly logins: RecentLogins;
}

/**
 * Tests a connection layer by layer, starting with the network.
 *
 * @throws UsageError BadConnectString if the connect string is invalid.
 * @throws CancelledError if the signal is aborted.
 */
async function testConnection(
  { ports, openClient, needs, helpers, logins }: ConnectionTestParts,
  draft: ProfileDraft,
  signal: CancelSignal,
  tell: (index: number, step: TestStep) => void,
): Promise<TestStep[]> {
  const { name, access } = draft;
  const settings = {
    name,
    access,
    secrets: await accessSecretsOfDraft(ports.secrets, draft, needs.given),
    ...helpOf(helpers, draft.id, name),
  };
  const way = openWay(ports, settings);
  const sasl = saslLoginOf(ports, settings);
  try {
    return await walk({ ports: { ...ports, transport: way.transport }, openClient, needs, sasl }, draft, signal, tell);
  } finally {
    if (access.ssh === null) way.close();
    else logins.keep(way);
  }
}

interface WithLogin {
  readonly sasl: SaslLogin | undefined;
}

async function walk(
  { ports, openClient, needs, sasl }: Omit<ConnectionTestParts, 'helpers' | 'logins'> & WithLogin,
  draft: ProfileDraft,
  signal: CancelSignal,
  tell: (index: number, step: TestStep) => void,
): Promise<TestStep[]> {
  const target = parseConnectString(draft.connectString);
  const credentials = await credentialsOfDraft(ports.secrets, draft, needs.given);
  const report = new ProbeReport(ports.clock, tell);
  const reached = await reachServers(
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
  const { transport, refusals } = hearRefusals(ports.transport, reached.length, (failure, reason) =>
    needsPerson(failure) ? { code: failure.code, reason } : null,
  );
  const misfit = new Promise<Misfit>((resolve) => {
    void refusals.then((all) => all?.slice(-1).forEach(resolve));
  });
  const client = openClient({ ...clientOptionsOf({ ...ports, transport }, { ...draft, connectString }, []), sasl });
  try {
    const sessionMs = Math.min(
      SESSION_TIMEOUT_MAX_MS,
      draft.connectTimeoutMs * (reached.length + 1) + (sasl?.extraMs ?? 0),
    );
    await walkSession({ ports, report, client, misfit }, { ...credentials, sasl }, sessionMs, signal);
  } finally {
    await client.close();
  }
  return report.steps;
}

type KnownCredentials = Awaited<ReturnType<typeof credentialsOfDraft>> & WithLogin;

interface SessionParts {
  readonly ports: Ports;
  readonly report: ProbeReport;
  readonly client: ZooKeeper;
  readonly misfit: Promise<Misfit>;
}

async function walkSession(
  { ports, report, client, misfit }: SessionParts,
  credentials: KnownCredentials,
  sessionMs: number,
  signal: CancelSignal,
): Promise<void> {
  const { found, unknown, sasl } = credentials;
  const isKerberos = sasl?.mechanism === 'GSSAPI';
  const session = await report.run('session', null, () =>
    checkSession(client, ports, { timeoutMs: sessionMs, misfit }, signal),
  );
  if (session.outcome === 'failed' && session.failure?.code === 'AuthFailed') {
    // The SASL login happens before the session is ready, so report this failure under the auth step.
    const why = isKerberos ? 'noSession' : 'refused';
    report.correct('session', { outcome: 'skipped', said: { key: why, values: {} } });
    await report.run('auth', null, () =>
      isKerberos ? kerberosRefusal(ports, client, signal) : Promise.resolve(session),
    );
    report.skip('root', null, why);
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
    const auth = await report.run('auth', null, () => checkAuth(client, ports, credentials, ANSWER_TIMEOUT_MS, signal));
    if (auth.outcome === 'failed') {
      report.skip('root', null, 'refused');
      return;
    }
  }
  await report.run('root', null, () => checkRoot(client, ports, ANSWER_TIMEOUT_MS, signal));
}

async function kerberosRefusal(ports: Ports, client: ZooKeeper, signal: CancelSignal): Promise<Ending> {
  const detail = await loginRefusal(ports, client, signal);
  return { outcome: 'failed', detail, failure: makeFailure('usage', 'KerberosFailed', detail) };
}

/** Creates the handler for `profiles.test`. */
export function connectionTestHandlers(parts: ConnectionTestParts, tell: Tell): HandlersOf<'profiles.test'> {
  return {
    'profiles.test': ({ testId, draft }, { signal }) =>
      testConnection(parts, draft, signal, (index, step) => tell('profiles.testStep', { testId, index, step })),
  };
}
