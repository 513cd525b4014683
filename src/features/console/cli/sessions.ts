/**
 * Opens the ZooKeeper sessions of `zooscope sh`. The credentials and the route given at start-up are never used for a
 * different ensemble.
 */

import { createHash } from 'node:crypto';
import type { CancelSignal } from '#core/base/signal.ts';
import { normalizeConnectString, tryParseConnectString } from '#core/model/connect-string.ts';
import { isLoopback, type HostPort } from '#core/model/server-address.ts';
import { areHostsInEnsemble, createProviderForExistingSession } from '../service/session-source.ts';
import type { ConsolePlatformDeps } from '../service/ports.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { omitRepeatedAddresses } from '#app/connections/cli/access/connection-failures.ts';
import { checkIfEnsembleIsProduction, isTreatedAsProduction } from '#app/connections/cli/access/production-warning.ts';
import { toTransferEndpoint } from '#app/ensemble/cli/session-endpoint.ts';
import type { CliEnsembleConnection, OpenEnsembleDeps } from '#app/ensemble/cli/ensemble-connection.ts';
import { computeDigestIdentities } from '#app/connections/cli/ensemble-source.ts';
import { SAVED_CONNECTION_PLACEHOLDER } from '#app/shared/cli/arguments.ts';
import type { EnsembleConnectionArguments } from '#app/connections/cli/one-ensemble-options.ts';
import { connectEnsembleOrDataDir, type EnsembleOrDataDir } from '../../data-dir/cli/ensemble-or-files.ts';
import type { ParsedConsoleCommand } from './command.ts';
import { disconnectOnSuspend } from './suspend.ts';
import { parseConnectionCliOptions, toConnectOptions } from '#app/connections/cli/access/access-options.ts';
import { formatProxyUrl, type ProxyAddress } from '#core/model/proxy-url.ts';
import { createTarget } from '#app/connections/service/target.ts';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import { readEnsembleFingerprint } from '#core/client/ensemble-fingerprint.ts';

/** Returns an ID for the ensemble and chroot. Undo records store it, so the hashed text must never change. */
function computeEnsembleId({ serverQueries, client }: CliEnsembleConnection): string {
  const servers = serverQueries.servers
    .map(({ host, port }) => `${isLoopback(host) ? 'localhost' : host.toLowerCase()}:${port}`)
    .sort();
  return createHash('sha256')
    .update(servers.join() + client.chroot)
    .digest('hex')
    .slice(0, 16);
}

/** Another ensemble gets none of the credentials. It keeps the proxy, so that no connection bypasses that. */
const keepOnlyProxy = (proxy: ProxyAddress | undefined): Pick<EnsembleConnectionArguments, 'access' | 'auth'> => ({
  access: parseConnectionCliOptions(proxy === undefined ? {} : { proxy: formatProxyUrl(proxy) }, ''),
  auth: [],
});

function describeConnectError(ensemble: CliEnsembleConnection): string | null {
  const { sessionId, state } = ensemble.client;
  if (ensemble.isSessionEstablished || (sessionId !== 0n && state !== 'authFailed')) return null;
  const name = ensemble.profile?.name ?? ensemble.connect;
  return omitRepeatedAddresses(name, ensemble.describeFailure() ?? 'no server responded');
}

interface ResolvedHosts {
  /** Whether the hosts belong to the ensemble that the console was started with. Only that gets the credentials. */
  readonly isInitialEnsemble: boolean;
  readonly connection: EnsembleConnectionArguments;
  /** The servers that are already known to belong to the same ensemble. */
  readonly knownServers: readonly HostPort[];
}

export function createConsoleSessionOpener(
  command: ParsedConsoleCommand,
  deps: Omit<OpenEnsembleDeps, 'signal'>,
): ConsolePlatformDeps['open'] {
  const { at, readOnly, texts, words, file } = command;
  // Only an interactive console asks the user to confirm writes to a production ensemble. A script gets a warning
  // instead, so that its exit code is not affected.
  const isInteractive = texts.length + words.length === 0 && file === null && deps.terminal.isTty;
  let first: CliEnsembleConnection | undefined;

  /**
   * Connects to an ensemble. While it is connecting, Ctrl+C cancels the attempt. Later, Ctrl+C cancels only the running
   * command and the session stays open.
   */
  async function open(text: EnsembleConnectionArguments, signal: CancelSignal): Promise<EnsembleOrDataDir> {
    const opening = createCancelSource(signal);
    return connectEnsembleOrDataDir(text, { ...deps, signal: opening.signal }).finally(opening.release);
  }

  /** @param hosts The argument of `connect`, or null for the ensemble that the console was started with. */
  function resolveHosts(hosts: string | null): ResolvedHosts {
    const parsed = tryParseConnectString(first?.connect ?? at.connect);
    const initialServers = parsed.ok ? parsed.target.servers : [];
    const isInitialEnsemble = hosts === null || (parsed.ok && areHostsInEnsemble(hosts, initialServers));

    // The undo history stores this text, and a registry URL may have a password among its parameters.
    const connect = hosts === null ? at.connect : normalizeConnectString(hosts);
    if (isInitialEnsemble) return { isInitialEnsemble, connection: { ...at, connect }, knownServers: initialServers };

    const proxy = first?.access?.proxy ?? (at.access?.connection === null ? at.access.proxy : undefined);
    return { isInitialEnsemble, connection: { ...at, connect, ...keepOnlyProxy(proxy) }, knownServers: [] };
  }

  return async (hosts, signal) => {
    // The console was started with a saved connection. Open it briefly, because only then are its servers and its
    // read-only setting known.
    if (hosts !== null && first === undefined && at.connect === SAVED_CONNECTION_PLACEHOLDER) {
      first = await open(at, signal);
      await first.close();
    }

    const { isInitialEnsemble, connection, knownServers } = resolveHosts(hosts);
    const ensemble = await open(connection, signal);
    if (hosts === null) first ??= ensemble;

    const { client, serverQueries, profile, connect } = ensemble;
    const source = createProviderForExistingSession(client, {
      ...toTransferEndpoint(ensemble, signal).source,
      ...(ensemble.past && ensemble.past.jobSourceInfo),
      identities: isInitialEnsemble ? await computeDigestIdentities(at.auth) : [],
    });
    const check = await checkIfEnsembleIsProduction(deps.dataDirectory, ensemble, deps.stderr);

    const servers = [...serverQueries.servers, ...knownServers];
    let target = createTarget({ servers, chroot: client.chroot }, ensemble.access ?? createPlainTcpAccessSettings());
    const original = isInitialEnsemble && first?.client.chroot === client.chroot ? first : null;
    const recorded = original === null ? connection : at;
    const restoreSuspend = disconnectOnSuspend(client);

    return {
      client,
      get target() {
        return target;
      },
      serverQueries,
      source,
      close: () => ensemble.close().finally(restoreSuspend),
      name: profile?.name ?? connect,
      usesSasl: (ensemble.access?.sasl ?? ensemble.access?.kerberos) !== undefined,
      profileId: profile?.id ?? computeEnsembleId(original ?? ensemble),
      connectOptions: toConnectOptions(recorded.connect, recorded.access),
      readOnly: readOnly || ensemble.past !== undefined || first?.profile?.readOnly === true,
      production: isTreatedAsProduction(ensemble) || (isInteractive && check.isProduction),
      requireComplete: ensemble.requireComplete,
      async beforeWrite() {
        check.warn();
        if (!('fingerprint' in target)) target = { ...target, fingerprint: await readEnsembleFingerprint(client) };
      },
      getConnectError: () => describeConnectError(ensemble),
    };
  };
}
