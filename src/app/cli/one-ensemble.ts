/**
 * Connects a command that works on a single ensemble. It opens a session, and can send four-letter commands to each
 * server over the same route, even if no session could be established. Nothing is saved.
 */

import { join } from 'node:path';
import { decodeUtf8 } from '../../core/base/text.ts';
import type { Logger } from '../../core/base/logger.ts';
import { onCancel, type CancelSignal } from '../../core/base/signal.ts';
import { adminCommand } from '../../core/client/admin-command.ts';
import type { ZooKeeper } from '../../core/client/api.ts';
import { parseConnectString } from '../../core/client/connect-string.ts';
import { fourLetterWord } from '../../core/client/four-letter.ts';
import { direct, type Access } from '../contract/access.ts';
import type { Profile } from '../contract/connections.ts';
import { isAnswer, ZooError } from '../../core/model/errors.ts';
import { oneLine } from '../../core/model/visible-text.ts';
import { nodeClock } from '../../platform/runtime/node-clock.ts';
import { nodeRandom } from '../../platform/runtime/node-random.ts';
import { nodeStore } from '../../platform/files/node-store.ts';
import { nodeWays } from '../../platform/routes/node-way.ts';
import { sshHost, sshTunnels } from '../../platform/routes/ssh/ssh-route.ts';
import { loginRefusal } from '../service/connection-test/server-clock.ts';
import type { Asking } from '../service/server-queries/asking.ts';
import { withTimeout } from '../../core/tasks/cancel.ts';
import { JUTE_MAX_BUFFER_DEFAULT } from '../../core/wire/framing.ts';
import { openAppSecrets } from '../node/app-secrets.ts';
import { openAccess } from './access/open-access.ts';
import { passwordsOf, type Environment } from './access/passwords.ts';
import { openedAt } from './access/saved-passwords.ts';
import { tellWaiting } from './access/waiting.ts';
import type { Terminal } from './terminal.ts';
import { ensembleSource, type EnsembleOptions } from './ensemble.ts';
import { terminalAsker } from './way-questions.ts';
import type { LookText } from './one-ensemble-options.ts';

const SESSION_TIMEOUT_MS = 30_000;
const FIRST_ANSWER_MS = 3_000;
const LOGIN_DEMANDED = 'the servers demand a login: say --sasl USER, --kerberos or --auth';
/** Matches the errors of a server that drops a client's connection. Such a server gives no reason. */
const TURNED_AWAY = /: the (?:server closed the connection|connection was (?:reset|closed while sending))$/;

export interface OneEnsemble {
  /** The connect string, from the command line or from the saved connection. */
  readonly connect: string;
  /** The saved connection, if the command named one. */
  readonly profile?: Profile | undefined;
  /** The route to the servers. Absent for a server's files. */
  readonly access?: Access;
  readonly client: ZooKeeper;
  /** Whether the session was established before the timeout. */
  readonly stands: boolean;
  /** Whether the servers require a login that the command did not provide. */
  readonly lacksLogin?: boolean;
  readonly asking: Asking;
  /** The servers' jute.maxbuffer as configured in the saved connection, or the default. */
  readonly requestBytesMax: number;
  /** Returns one line that says why the ensemble is unreachable, or null if no reason is known. */
  trouble(): string | null;
  /** Opens another session with the same route and credentials. The caller must close it. */
  openSession(connect: string): Promise<ZooKeeper>;
  close(): Promise<void>;
}

export interface OpenParts {
  /** The app's data directory. */
  readonly dataDirectory: string;
  readonly env: Environment;
  readonly terminal: Terminal;
  readonly logger: Logger;
  /** Receives status messages while the command waits for the ensemble. */
  readonly stderr: (text: string) => void;
  readonly signal: CancelSignal;
}

/** Returns the message that all commands print when no session could be established. */
export function noSessionText(ensemble: OneEnsemble): string {
  const reason = ensemble.trouble() ?? 'no server answered';
  if (ensemble.lacksLogin === true) return reason;
  return ensemble.client.state === 'authFailed'
    ? `the login failed: ${reason}`
    : `${ensemble.connect} cannot be reached: ${reason}`;
}

/**
 * Connects to the ensemble and sends one probe request. Servers that require a login give every client a session but
 * reject its first request, which a command would otherwise mistake for an empty tree.
 *
 * @throws The same errors as `connectEnsemble`.
 */
export async function openEnsemble(at: LookText, parts: OpenParts): Promise<OneEnsemble> {
  const ensemble = await connectEnsemble(at, parts);
  if (!ensemble.stands) return ensemble;
  const lacksLogin = await withTimeout(
    nodeClock,
    FIRST_ANSWER_MS,
    parts.signal,
    (signal) => ensemble.client.exists('/', { signal }).then(() => false),
    false,
  ).catch((error: unknown) => isAnswer(error, 'SessionClosedRequireSaslAuth'));
  if (!lacksLogin) return ensemble;
  ensemble.client.abandon();
  return { ...ensemble, stands: false, lacksLogin, trouble: () => LOGIN_DEMANDED };
}

/**
 * Connects to the ensemble without sending a request, because a console session may start with `addauth`.
 *
 * @throws UsageError if the options cannot be used.
 * @throws CancelledError if the signal is aborted.
 */
export async function connectEnsemble(at: LookText, parts: OpenParts): Promise<OneEnsemble> {
  const { logger, stderr, signal } = parts;
  const { connect, profile, options } = await resolveTarget(at, parts);
  const { way, settings, requestBytesMax } = options;
  const source = await ensembleSource({ ...options, connect }, logger);
  const openSession = async (to: string): Promise<ZooKeeper> =>
    (await ensembleSource({ ...options, connect: to }, logger)).open();
  const client = await source.open();
  const stopTelling = tellWaiting(
    client,
    () => source.trouble(),
    nodeClock,
    (line) => stderr(`zooscope: ${oneLine(line)}\n`),
  );
  // Closing the session on cancellation rejects all outstanding requests, even if the server never replies.
  const stopHearing = onCancel(signal, () => void client.close());
  const close = async (): Promise<void> => {
    stopTelling();
    stopHearing();
    await client.close();
    way.close();
  };
  try {
    const stands = await withTimeout(
      nodeClock,
      at.timeoutMs,
      signal,
      (own) => client.ready({ signal: own }).then(() => true),
      false,
    ).catch((error: unknown) => {
      // Continue without a session. A rejected login is explained later, and the servers may still reply to four-letter
      // commands.
      if (error instanceof ZooError && error.code !== 'Cancelled') return false;
      throw error;
    });
    const refusal =
      client.state === 'authFailed'
        ? await loginRefusal({ transport: way.transport, clock: nodeClock, random: nodeRandom }, client, signal)
        : null;
    return {
      connect,
      profile,
      access: settings.access,
      client,
      stands,
      requestBytesMax,
      asking: askingBy(way.transport, connect, client, stands),
      trouble: () => source.misfit() ?? refusal ?? client.failure?.message ?? withLikelyCause(source.trouble()),
      openSession,
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

interface Target {
  readonly connect: string;
  readonly profile: Profile | undefined;
  readonly options: Omit<EnsembleOptions, 'connect'>;
}

/** Combines the command's options with the saved connection, if any. The caller must close `options.way`. */
async function resolveTarget(at: LookText, { dataDirectory, env, terminal, logger }: OpenParts): Promise<Target> {
  const side =
    at.access === null
      ? null
      : await openAccess(at.access, at.connect, {
          store: nodeStore(join(dataDirectory, 'profiles.json')),
          secrets: openedAt(terminal, openAppSecrets({ dataDirectory, logger })),
          passwords: passwordsOf(env, terminal)('FROM'),
          hasAuth: at.auth.length > 0,
        });
  const connect = side?.profile?.connectString ?? at.connect;
  const ask = terminalAsker(terminal);
  const settings = {
    ...(side?.way ?? { name: connect, access: direct(), secrets: {} }),
    ...(ask === undefined ? {} : { ask }),
  };
  const way = nodeWays({ random: nodeRandom, openTunnel: sshTunnels(sshHost(dataDirectory)) })(settings);
  const limits = {
    sessionTimeoutMs: SESSION_TIMEOUT_MS,
    waitMs: at.timeoutMs,
    requestBytesMax: side?.profile?.juteMaxBuffer ?? JUTE_MAX_BUFFER_DEFAULT,
  };
  const options = { auth: [...(side?.auth ?? []), ...at.auth], ...limits, way, settings, typed: side?.profile == null };
  return { connect, profile: side?.profile ?? undefined, options };
}

const withLikelyCause = (trouble: string | null): string | null =>
  trouble !== null && TURNED_AWAY.test(trouble)
    ? `${trouble} (a server does so while it has no leader, and when this machine has used up maxClientCnxns)`
    : trouble;

function askingBy(
  transport: Parameters<typeof fourLetterWord>[0],
  connect: string,
  client: ZooKeeper,
  stands: boolean,
): Asking {
  return {
    clock: nodeClock,
    servers: parseConnectString(connect).servers,
    ask: (server, word, options) => fourLetterWord(transport, nodeClock, server, word, options),
    askAdmin: (server, command, options) => adminCommand(transport, nodeClock, server, command, options),
    refused: new Map(),
    async config() {
      if (!stands) return '';
      try {
        const { data } = await client.getConfig();
        return data === null ? '' : decodeUtf8(data);
      } catch (error) {
        if (error instanceof ZooError) return '';
        throw error;
      }
    },
  };
}
