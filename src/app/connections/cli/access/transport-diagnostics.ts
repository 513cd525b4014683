/**
 * Observes a command's connection attempts. It detects failures that retrying cannot fix, and suggests the option that
 * would fix them.
 */

import { toEnglish } from '#core/base/keyed-message.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type {
  Connection,
  ConnectionEvents,
  ServerAddress,
  Transport,
  ConnectAttemptFailure,
} from '#core/client/transport.ts';
import { connectionTestMessages } from '#core/messages/connection-test.ts';
import { isConnectionRefused, networkMessages } from '#core/messages/network.ts';
import type { FailureCode } from '#core/model/failure-codes.ts';
import { formatProxyUrl, type ProxyAddress } from '#core/model/proxy-url.ts';
import { isLoopback } from '#core/model/server-address.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { watchForPermanentFailures, requiresUserAction } from '../../service/route.ts';
import { createConnectionFailureTracker, type ConnectionFailureTracker } from './connection-failures.ts';
import { isDataDirOrArchive } from '#app/shared/cli/server-files/data-dir-arguments.ts';

/**
 * A server that has sent nothing within this time is reported as unresponsive. A healthy server replies sooner, unless
 * it is overloaded.
 */
const NO_RESPONSE_AFTER_MS = 1_000;

const TLS_FILE_ADVICE = 'check --ca, --cert and --key';
/** The failures that retrying cannot fix. The advice is null if the failure's own message already gives it. */
const ADVICE_BY_FAILURE_CODE: Readonly<Partial<Record<FailureCode, string | null>>> = {
  SpeaksTls: 'use --tls',
  SpeaksPlain: 'omit --tls, --ca, --cert and --key to disable TLS',
  SpeaksHttp: 'use the client port, which is usually 2181',
  CertificateUntrusted: 'use --ca FILE to trust the CA',
  CertificateSelfSigned: 'use --ca FILE to trust the certificate',
  CertificateName: 'only the app can accept a certificate; use --connection NAME afterwards',
  CertificateExpired: null,
  CertificateNotYetValid: null,
  CertificateWeak: null,
  CertificateRefused: 'use --ca FILE to specify the trusted CAs',
  ClientCertificateNeeded: 'use --cert FILE',
  ClientCertificateRefused: 'use --cert FILE to specify another certificate',
  ProxyForbidden: null,
  PortTaken: null,
  TlsFile: TLS_FILE_ADVICE,
  TlsFilePassword: TLS_FILE_ADVICE,
};

/**
 * Describes a failure that retrying cannot fix. Returns null for a transient failure. If the connection settings came
 * from command-line options, the text also names the option that can fix the failure.
 */
function describePermanentFailure(
  failure: ConnectAttemptFailure,
  reason: string,
  server: ServerAddress,
  usesOptions: boolean,
): string | null {
  if (failure.layer === 'tunnel') return requiresUserAction(failure) ? reason : null;
  const advice = ADVICE_BY_FAILURE_CODE[failure.code];
  return advice === undefined
    ? null
    : `${formatServer(server)}: ${reason}${usesOptions && advice !== null ? ` (${advice})` : ''}`;
}

const NAME_FAILURES = [networkMessages.hostNotFound, networkMessages.dnsNoResponse, networkMessages.hostHasNoAddress];

/**
 * Explains an unknown host name that is also the name of a backup archive or a data directory, or returns null. The
 * folder is not read in its place: an archive is often named after its ensemble, and a DNS failure must not make a
 * script read old data.
 */
function describeFolderTakenAsHost({ host }: ServerAddress, reason: string): string | null {
  return NAME_FAILURES.some((create) => create().text === reason) && isDataDirOrArchive(host)
    ? `${reason}. To read the folder ${host} instead of a host, write ./${host}`
    : null;
}

function formatProxyAdvice(proxy: ProxyAddress): string {
  const password = proxy.user === null ? '' : ' and set ZOOSCOPE_PROXY_PASSWORD';
  return ` (ALL_PROXY is set, but Zooscope does not apply it. To use that proxy, add --proxy ${formatProxyUrl(proxy)}${password})`;
}

/** Reports why the connection attempts to an ensemble fail, mainly before any of its servers has responded. */
export interface TransportDiagnostics {
  /** A wrapper around the original transport that records connection failures. Connect through this wrapper. */
  readonly transport: Transport;
  /**
   * Resolves with a description once every server has failed because of a wrong setting, or with null once a server
   * sends data.
   */
  readonly permanentFailure: Promise<string | null>;
  /**
   * Resolves when no more SSH prompts are expected, because the first connection attempt has opened its tunnel or has
   * ended.
   */
  readonly promptsDone: Promise<void>;
  /**
   * Returns the latest failure reasons as one line. Returns null if there are none, or while a server is responding.
   */
  describeFailure(): string | null;
}

/**
 * Wraps a transport so that its connection failures can be reported.
 *
 * @param serverCount The number of servers in the ensemble.
 * @param usesOptions Whether the access settings come from options, not from a saved connection.
 * @param suggestedProxy A proxy to suggest for as long as no server has accepted a connection.
 * @param isLoopbackContainer Whether a loopback address leads to the container in which Zooscope runs.
 */
export function createTransportDiagnostics(
  transport: Transport,
  serverCount: number,
  usesOptions: boolean,
  suggestedProxy?: ProxyAddress,
  isLoopbackContainer = false,
): TransportDiagnostics {
  const proxyAdvice = suggestedProxy === undefined ? '' : formatProxyAdvice(suggestedProxy);
  let containerAdvice = '';
  let hasConnected = false;
  const failures = createConnectionFailureTracker();
  const tracker = watchForPermanentFailures(transport, serverCount, (failure, reason, server) =>
    describePermanentFailure(failure, toEnglish(reason), server, usesOptions),
  );
  let resolvePromptsDone: () => void = () => undefined;
  const promptsDone = new Promise<void>((resolve) => (resolvePromptsDone = resolve));
  let settle: (failure: string | null) => void = () => undefined;
  const permanentFailure = new Promise<string | null>((resolve) => (settle = resolve));
  void tracker.refusals.then((all) => settle(all === null ? null : [...new Set(all)].join('; ')));
  return {
    permanentFailure,
    promptsDone,
    describeFailure: () => failures.describe()?.concat(hasConnected ? '' : proxyAdvice + containerAdvice) ?? null,
    transport: {
      connect: (server, events) =>
        connectAndTrack(tracker.transport, failures, server, {
          onStep(step) {
            if (step.layer !== 'tunnel' || step.waits !== true) resolvePromptsDone();
            events.onStep?.(step);
          },
          onOpen() {
            hasConnected = true;
            resolvePromptsDone();
            events.onOpen();
          },
          onData: (chunk) => events.onData(chunk),
          onClose(reason, failure) {
            resolvePromptsDone();
            if (isLoopbackContainer && isLoopback(server.host) && isConnectionRefused(toEnglish(reason ?? '')))
              containerAdvice = `. ${connectionTestMessages.localhostInContainer().text}`;
            const advice =
              usesOptions && serverCount === 1 && describeFolderTakenAsHost(server, toEnglish(reason ?? ''));
            if (typeof advice === 'string') settle(advice);
            events.onClose(reason, failure);
          },
        }),
    },
  };
}

/** Connects to a server and records any failure of the connection in `failures`. */
function connectAndTrack(
  transport: Transport,
  failures: ConnectionFailureTracker,
  server: ServerAddress,
  events: ConnectionEvents,
): Connection {
  let hasReceivedData = false;
  let opened = false;
  const startTimer = (): (() => void) =>
    nodeJsClock.after(NO_RESPONSE_AFTER_MS, () =>
      failures.recordFailure(
        formatServer(server),
        opened ? 'connected, but no response yet' : 'not connected yet',
        false,
      ),
    );
  let cancelTimer = startTimer();
  const end = (): void => {
    cancelTimer();
    if (hasReceivedData) failures.markDisconnected();
    hasReceivedData = false;
  };
  const connection = transport.connect(server, {
    ...events,
    onStep(step) {
      if (step.layer === 'tunnel') {
        // Restart the timer at each tunnel step. Leave the timer stopped if the step may wait for the user to answer a
        // prompt.
        cancelTimer();
        cancelTimer = step.waits === true ? () => undefined : startTimer();
      }
      events.onStep?.(step);
    },
    onOpen() {
      opened = true;
      events.onOpen();
    },
    onData(chunk) {
      cancelTimer();
      if (!hasReceivedData) failures.markResponding();
      hasReceivedData = true;
      events.onData(chunk);
    },
    onClose(reason, failure) {
      // It is normal for a server that has already sent data to close the connection without a reason.
      const isFailure = reason !== null || !hasReceivedData;
      end();
      if (isFailure)
        failures.recordFailure(
          formatServer(server),
          toEnglish(reason ?? networkMessages.closedByServer()),
          failure?.layer === 'tunnel',
        );
      events.onClose(reason, failure);
    },
  });
  return {
    write: (bytes) => connection.write(bytes),
    close() {
      end();
      connection.close();
    },
  };
}
