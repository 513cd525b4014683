/**
 * Tests the route to each server layer by layer: tunnel or name lookup, socket and TLS. Each layer adds a step to the
 * report, and all test connections are closed afterwards.
 */

import { connectionTestMessages } from '#core/messages/connection-test.ts';
import { isConnectionRefused } from '#core/messages/network.ts';
import { proxyMessages } from '#core/messages/proxy.ts';
import { formatProxyUrl } from '#core/model/proxy-url.ts';
import { isLoopback } from '#core/model/server-address.ts';
import { joinMessages, toTextFields } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { sendFourLetterCommand } from '#core/client/four-letter.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { usesTunnelOrProxy, type AccessSettings } from '../../contract/access.ts';
import type { ConnectionTestStep } from '../../contract/connections.ts';
import { observeTransport } from '../route.ts';
import { createFailure } from '#app/shared/service/failure.ts';
import type { PlatformAdapters } from '#app/shared/service/ports.ts';
import { abandonOnCancel, createCancelSource, throwIfCancelled, withTimeout } from '#core/tasks/cancel.ts';
import { mapServers } from '#core/tasks/pool.ts';
import {
  ConnectionAttemptTrace,
  type ConnectionNetworkLayer,
  type NetworkLayerCheckResult,
} from './connection-attempt-trace.ts';
import type { ConnectionTestStepResult, ConnectionTestReport } from './connection-test-report.ts';
import { checkNameResolution } from './connection-test-steps.ts';

const TIMED_OUT = Symbol('late');

export interface ReachabilityDeps {
  readonly ports: PlatformAdapters;
  readonly report: ConnectionTestReport;
  readonly access: AccessSettings;
  readonly timeoutMs: number;
}

/**
 * Tests the route to every server.
 *
 * @returns The servers that are reachable.
 * @throws CancelledError if the signal is aborted.
 */
export async function findReachableServers(
  deps: ReachabilityDeps,
  servers: readonly ServerAddress[],
  parent: CancelSignal,
): Promise<ServerAddress[]> {
  const source = createCancelSource(parent);
  const { signal } = source;
  try {
    const reached = await mapServers(servers, signal, async (server) =>
      (await testServer(deps, server, signal)) ? [server] : [],
    );
    return reached.flat();
  } finally {
    source.cancel();
    source.release();
  }
}

async function testServer(
  { ports, report, access, timeoutMs }: ReachabilityDeps,
  server: ServerAddress,
  signal: CancelSignal,
): Promise<boolean> {
  const address = formatServer(server);
  const run = (step: ConnectionTestStep['step'], work: () => Promise<ConnectionTestStepResult>) =>
    report.run(step, address, async () =>
      step === 'tls' || usesTunnelOrProxy(access) ? work() : withAdvice(await work(), ports, server),
    );
  const layers: ConnectionNetworkLayer[] = [
    ...(usesTunnelOrProxy(access) ? ['tunnel' as const] : []),
    'socket',
    ...(access.tls === null ? [] : ['tls' as const]),
  ];
  // Skip the DNS lookup if the name is resolved at the remote end of a tunnel, or if the connection's settings map the
  // name to another address.
  const isMapped = access.addresses.some(({ name }) => name === server.host || name === address);
  if (!usesTunnelOrProxy(access) && !isMapped) {
    const name = await run('name', () => checkNameResolution(ports, server, timeoutMs, signal));
    if (name.outcome === 'failed') {
      for (const layer of layers) report.skip(layer, address, 'noAddress');
      return false;
    }
  }
  const trace = new ConnectionAttemptTrace(ports.transport, server);
  try {
    for (const [at, layer] of layers.entries()) {
      const step = layer === 'tunnel' ? getTunnelStep(access) : layer;
      const result = await run(step, async () => {
        // A tunnel has its own deadline, which is suspended while it waits for the user.
        const end = await (layer === 'tunnel'
          ? abandonOnCancel(trace.waitForLayer(layer), signal)
          : withTimeout(ports.clock, timeoutMs, signal, () => trace.waitForLayer(layer), TIMED_OUT));
        if (end === TIMED_OUT) return toTimeoutResult(layer, address, timeoutMs);
        if (end.ok && layer === 'socket' && access.kubernetes !== undefined && access.tls === null) {
          trace.close();
          return toStepResult(layer, (await detectPodRefusal(ports, server, timeoutMs, signal)) ?? end);
        }
        // The TLS files are read before anything is sent. So a TLS file error can occur while an earlier layer, such as
        // the tunnel, is being tested. Report that earlier layer as skipped, not as failed.
        const failedInLaterLayer =
          !end.ok &&
          end.failure !== undefined &&
          layers.slice(at + 1).includes(end.failure.layer as ConnectionNetworkLayer);
        return failedInLaterLayer
          ? { outcome: 'skipped', said: { key: 'notTried', values: {} } }
          : toStepResult(layer, end);
      });
      if (result.outcome !== 'failed') continue;
      // An HTTP proxy checks the login only when it gets the request for the server.
      if (layer === 'socket' && result.failure?.layer === 'proxy') {
        report.replaceResult('proxy', result, address);
        report.replaceResult('socket', { outcome: 'skipped', said: { key: 'endsBefore', values: {} } }, address);
      }
      for (const next of layers.slice(at + 1)) report.skip(next, address, 'endsBefore');
      return false;
    }
    return true;
  } finally {
    trace.close();
  }
}

const getTunnelStep = ({ proxy, kubernetes }: AccessSettings): ConnectionTestStep['step'] =>
  (proxy && 'proxy') ?? (kubernetes && 'kubernetes') ?? 'tunnel';

/** Adds what the environment suggests to the failure of a direct connection. */
function withAdvice(
  result: ConnectionTestStepResult,
  { environmentProxy: proxy, isInContainer }: PlatformAdapters,
  { host }: ServerAddress,
): ConnectionTestStepResult {
  const { failure, detail } = result;
  if (failure === undefined || detail === undefined) return result;
  const advice = isLoopback(host)
    ? isInContainer === true && isConnectionRefused(failure.message) && connectionTestMessages.localhostInContainer()
    : proxy !== undefined && proxyMessages.suggestion({ url: formatProxyUrl(proxy) });
  if (advice === false) return result;
  const text = joinMessages('sentence', [detail, advice]);
  return { ...result, detail: text, failure: { ...failure, ...toTextFields('message', text) } };
}

/**
 * Sends `srvr` to find out whether the pod accepts connections. kubectl port-forward accepts every connection, so a
 * refusal only appears after data is sent.
 *
 * @throws CancelledError if the signal is aborted.
 */
async function detectPodRefusal(
  { transport, clock }: PlatformAdapters,
  server: ServerAddress,
  timeoutMs: number,
  signal: CancelSignal,
): Promise<NetworkLayerCheckResult | undefined> {
  let refusal: NetworkLayerCheckResult | undefined;
  const observedTransport = observeTransport(transport, (failure, reason) => {
    if (failure.layer === 'tunnel') refusal = { ok: false, reason, failure };
  });
  await sendFourLetterCommand(observedTransport, clock, server, 'srvr', { timeoutMs, signal }).catch(() =>
    throwIfCancelled(signal),
  );
  return refusal;
}

function toTimeoutResult(layer: ConnectionNetworkLayer, address: string, limitMs: number): ConnectionTestStepResult {
  const detail =
    layer === 'tls'
      ? connectionTestMessages.tlsTimedOut({ server: address, ms: limitMs })
      : connectionTestMessages.connectTimedOut({ server: address, ms: limitMs });
  return { outcome: 'failed', detail, failure: createFailure('transient', 'SocketTimeout', detail) };
}

function toStepResult(layer: ConnectionNetworkLayer, end: NetworkLayerCheckResult): ConnectionTestStepResult {
  if (!end.ok) {
    const { reason, failure } = end;
    const certificate = failure?.report;
    return {
      outcome: 'failed',
      detail: reason,
      failure: createFailure('transient', failure?.code ?? 'SocketFailed', reason),
      ...(certificate === undefined ? {} : { certificate }),
    };
  }
  const { step } = end;
  if (step?.layer === 'tls') {
    const { protocol, accepted } = step.report;
    if (accepted)
      return { outcome: 'warning', said: { key: 'exception', values: { protocol } }, certificate: step.report };
    return { outcome: 'ok', detail: protocol, certificate: step.report };
  }
  if (step?.layer === 'tunnel') return { outcome: 'ok', detail: step.detail };
  return {
    outcome: 'ok',
    ...(layer === 'socket' && step?.layer === 'socket'
      ? { detail: step.address }
      : { said: { key: 'connected', values: {} } }),
  };
}
