/**
 * Tests the route to each server layer by layer: tunnel or name lookup, socket and TLS. Each layer adds a step to the
 * report, and all test connections are closed afterwards.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import { fourLetterWord } from '../../../core/client/four-letter.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import { isTunnelled, type Access } from '../../contract/access.ts';
import { heardTransport } from '../connections/way.ts';
import { makeFailure } from '../failure.ts';
import type { Ports } from '../ports.ts';
import { createCancel, throwIfCancelled, withTimeout } from '../../../core/tasks/cancel.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import { Journey, type Layer, type LayerEnd } from './journey.ts';
import type { Ending, ProbeReport } from './probe-report.ts';
import { checkName } from './probe-steps.ts';

const SERVERS_AT_ONCE_MAX = 8;
/** This timeout is long because the user may need to enter a passphrase or touch a security key. */
const TUNNEL_TIMEOUT_MS = 120_000;
const LATE = Symbol('late');

export interface ReachParts {
  readonly ports: Ports;
  readonly report: ProbeReport;
  readonly access: Access;
  readonly timeoutMs: number;
}

/**
 * Tests the route to every server.
 *
 * @returns The servers that are reachable.
 * @throws CancelledError if the signal is aborted.
 */
export async function reachServers(
  parts: ReachParts,
  servers: readonly ServerAddress[],
  parent: CancelSignal,
): Promise<ServerAddress[]> {
  const source = createCancel(parent);
  const { signal } = source;
  try {
    const reached = await mapPooled(servers, SERVERS_AT_ONCE_MAX, signal, async (server) =>
      (await reach(parts, server, signal)) ? [server] : [],
    );
    return reached.flat();
  } finally {
    source.cancel();
    source.release();
  }
}

async function reach(
  { ports, report, access, timeoutMs }: ReachParts,
  server: ServerAddress,
  signal: CancelSignal,
): Promise<boolean> {
  const title = formatServer(server);
  const layers: Layer[] = [
    ...(isTunnelled(access) ? ['tunnel' as const] : []),
    'socket',
    ...(access.tls === null ? [] : ['tls' as const]),
  ];
  // Skip the name lookup if the tunnel's remote end resolves the name, or if an address mapping replaces it.
  const isMapped = access.addresses.some(({ name }) => name === server.host || name === title);
  if (!isTunnelled(access) && !isMapped) {
    const name = await report.run('name', title, () => checkName(ports, server, timeoutMs, signal));
    if (name.outcome === 'failed') {
      for (const layer of layers) report.skip(layer, title, 'noAddress');
      return false;
    }
  }
  const journey = new Journey(ports.transport, server);
  try {
    for (const [at, layer] of layers.entries()) {
      const limitMs = layer === 'tunnel' ? TUNNEL_TIMEOUT_MS : timeoutMs;
      const step = layer === 'tunnel' && access.kubernetes !== undefined ? 'kubernetes' : layer;
      const ending = await report.run(step, title, async () => {
        const end = await withTimeout(ports.clock, limitMs, signal, () => journey.layer(layer), LATE);
        if (end === LATE) return late(layer, title, limitMs);
        if (end.ok && layer === 'socket' && access.kubernetes !== undefined && access.tls === null) {
          journey.close();
          return endingOf(layer, (await podRefusal(ports, server, timeoutMs, signal)) ?? end);
        }
        // TLS files are read before anything is sent, so their errors must not be attributed to an earlier layer such
        // as the tunnel.
        const isOfLater =
          !end.ok && end.failure !== undefined && layers.slice(at + 1).includes(end.failure.layer as Layer);
        return isOfLater ? { outcome: 'skipped', said: { key: 'notTried', values: {} } } : endingOf(layer, end);
      });
      if (ending.outcome !== 'failed') continue;
      for (const next of layers.slice(at + 1)) report.skip(next, title, 'endsBefore');
      return false;
    }
    return true;
  } finally {
    journey.close();
  }
}

/**
 * Sends `srvr` to find out whether the pod accepts connections. kubectl port-forward accepts every connection, so a
 * refusal only appears after data is sent.
 *
 * @throws CancelledError if the signal is aborted.
 */
async function podRefusal(
  { transport, clock }: Ports,
  server: ServerAddress,
  timeoutMs: number,
  signal: CancelSignal,
): Promise<LayerEnd | undefined> {
  let refusal: LayerEnd | undefined;
  const heard = heardTransport(transport, (failure, reason) => {
    if (failure.layer === 'tunnel') refusal = { ok: false, reason, failure };
  });
  await fourLetterWord(heard, clock, server, 'srvr', { timeoutMs, signal }).catch(() => throwIfCancelled(signal));
  return refusal;
}

function late(layer: Layer, title: string, limitMs: number): Ending {
  const detail =
    layer === 'tls' ? `no TLS handshake with ${title} in ${limitMs} ms` : `no connection to ${title} in ${limitMs} ms`;
  return { outcome: 'failed', detail, failure: makeFailure('weather', 'SocketTimeout', detail) };
}

function endingOf(layer: Layer, end: LayerEnd): Ending {
  if (!end.ok) {
    const { reason, failure } = end;
    const certificate = failure?.report;
    return {
      outcome: 'failed',
      detail: reason,
      failure: makeFailure('weather', failure?.code ?? 'SocketFailed', reason),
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
