/**
 * A TCP proxy in front of one server that injects faults on request: latency, dropped or refused connections, silence,
 * garbage and tiny writes. Each fault is in effect when its call returns or its promise resolves.
 *
 * The proxy uses no randomness. As on a real network, bytes that are held back arrive late, but are never lost or
 * reordered. `close()` leaves no timer, socket or listener behind.
 */

import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { ProxiedConnection, type ProxiedConnectionSettings, type ProxyUpstream } from './fault-proxy-link.ts';
import type { NetworkLink } from './network-link.ts';
import type { TrafficMeter } from './traffic-meter.ts';

export type ProxyTrafficDirection = 'toServer' | 'toClient';

/**
 * How the proxy treats a new connection. `forward` is normal operation. For each other mode, see the `FaultProxy`
 * method with the same name.
 */
export type ProxyAcceptMode = 'forward' | 'refuse' | 'reset' | 'halfOpen';

export interface FaultProxyCounters {
  /** The number of connections accepted since the start, in any mode. */
  readonly accepted: number;
  /** The number of connections that are currently open. */
  readonly open: number;
  /** The number of bytes forwarded to the server. */
  readonly bytesToServer: number;
  /** The number of bytes forwarded to the client, including injected bytes. */
  readonly bytesToClient: number;
}

export interface FaultProxy {
  readonly host: string;
  readonly port: number;
  readonly connectString: string;
  /** Sets the server that new connections are forwarded to. Existing connections are not affected. */
  setUpstream(host: string, port: number): void;
  /** Delays every byte that arrives from now on, by the same time in both directions or by a separate time for each. */
  setLatency(ms: number | { readonly toServerMs?: number; readonly toClientMs?: number }): void;
  /** Forwards at most `bytes` bytes per write, with a pause between writes. Passing undefined disables chunking. */
  setChunking(chunking: { readonly bytes: number; readonly pauseMs?: number } | undefined): void;
  /**
   * Destroys all connections immediately, with a TCP reset if the system allows it. Returns the number of connections.
   */
  cut(): number;
  /** Stops listening, so that new connections fail with ECONNREFUSED. */
  refuse(): Promise<void>;
  /** Accepts new connections and resets them immediately. */
  reset(): Promise<void>;
  /** Accepts new connections, but neither forwards their data nor closes them. */
  halfOpen(): Promise<void>;
  /** Holds back the data of existing connections, in one or both directions, without closing them. */
  blackhole(direction?: ProxyTrafficDirection | 'both'): void;
  /** Holds back the replies on a connection, starting with the reply to a small request that contains `text`. */
  blackholeRepliesAfter(text: string): void;
  /**
   * Restores normal forwarding. Held bytes are delivered, half-open connections are connected, and latency and chunking
   * are disabled.
   */
  heal(): Promise<void>;
  /**
   * Writes the bytes to every open connection immediately, ahead of any held data. Returns the number of connections.
   */
  inject(bytes: Uint8Array, direction?: ProxyTrafficDirection): number;
  counters(): FaultProxyCounters;
  /** Resolves when the number of connections accepted since the start reaches `count`. */
  whenAccepted(count: number, timeoutMs?: number): Promise<void>;
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

interface ProxyState {
  mode: ProxyAcceptMode;
  accepted: number;
  upstream: ProxyUpstream;
  closed: boolean;
}

export interface FaultProxyOptions {
  /** The loopback address to listen on. The default is a free port on 127.0.0.1. */
  readonly listenOn?: { readonly host: string; readonly port: number };
  /** A link that all traffic crosses. Several proxies can share one, and `heal()` does not change it. */
  readonly link?: NetworkLink | undefined;
  /** Records the traffic, which must be ZooKeeper's client protocol. */
  readonly meter?: TrafficMeter | undefined;
}

const LOOPBACK_HOST = '127.0.0.1';

/** Starts a proxy to one upstream server. It forwards normally until a fault is injected. */
export async function startFaultProxy(
  upstream: Partial<ProxyUpstream> & { readonly port: number },
  options: FaultProxyOptions = {},
): Promise<FaultProxy> {
  const { host = LOOPBACK_HOST, port: requestedPort = 0 } = options.listenOn ?? {};
  const state: ProxyState = {
    mode: 'forward',
    accepted: 0,
    upstream: { host: LOOPBACK_HOST, ...upstream },
    closed: false,
  };
  const settings: ProxiedConnectionSettings = {
    latencyMs: { toServer: 0, toClient: 0 },
    chunking: undefined,
    link: options.link,
    meter: options.meter,
  };
  const byteCounts = { toServer: 0, toClient: 0 };
  const links = new Set<ProxiedConnection>();
  const acceptWaiters = new Set<() => void>();

  const onConnection = (client: Socket): void => {
    state.accepted += 1;
    if (state.mode === 'reset') {
      client.on('error', () => {});
      client.resetAndDestroy();
    } else {
      const link = new ProxiedConnection(client, settings, byteCounts, () => links.delete(link));
      links.add(link);
      if (state.mode === 'forward') link.connectUpstream(state.upstream);
    }
    for (const check of [...acceptWaiters]) check();
  };
  let server: Server | undefined = await listen(host, requestedPort, onConnection);
  const { port } = server.address() as AddressInfo;

  const setMode = async (mode: ProxyAcceptMode): Promise<void> => {
    if (state.closed) throw new Error('the fault proxy is closed');
    state.mode = mode;
    if (mode === 'refuse') {
      server?.close();
      server = undefined;
    } else {
      server ??= await listen(host, port, onConnection);
    }
  };
  const close = async (): Promise<void> => {
    state.closed = true;
    server?.close();
    server = undefined;
    await Promise.all([...links].map((link) => link.destroy()));
  };

  return {
    host,
    port,
    connectString: `${host}:${port}`,
    setUpstream(newHost, newPort) {
      state.upstream = { host: newHost, port: newPort };
    },
    setLatency(ms) {
      const both = typeof ms === 'number' ? { toServerMs: ms, toClientMs: ms } : ms;
      settings.latencyMs = { toServer: both.toServerMs ?? 0, toClient: both.toClientMs ?? 0 };
    },
    setChunking(chunking) {
      if (chunking !== undefined && !(chunking.bytes >= 1)) throw new Error('chunks need at least one byte');
      settings.chunking = chunking;
    },
    cut() {
      const cut = [...links];
      for (const link of cut) void link.destroy();
      return cut.length;
    },
    refuse: () => setMode('refuse'),
    reset: () => setMode('reset'),
    halfOpen: () => setMode('halfOpen'),
    blackhole(direction = 'both') {
      for (const link of links) {
        if (direction !== 'toClient') link.hold('toServer');
        if (direction !== 'toServer') link.hold('toClient');
      }
    },
    blackholeRepliesAfter: (text) => void (settings.holdsRepliesAfter = text),
    async heal() {
      settings.holdsRepliesAfter = undefined;
      settings.latencyMs = { toServer: 0, toClient: 0 };
      settings.chunking = undefined;
      await setMode('forward');
      for (const link of links) link.release(state.upstream);
    },
    inject(bytes, direction = 'toClient') {
      for (const link of links) link.inject(bytes, direction);
      return links.size;
    },
    counters: () => ({
      accepted: state.accepted,
      open: links.size,
      bytesToServer: byteCounts.toServer,
      bytesToClient: byteCounts.toClient,
    }),
    whenAccepted: (count, timeoutMs = 10_000) => waitUntil(() => state.accepted >= count, acceptWaiters, timeoutMs),
    close,
    [Symbol.asyncDispose]: close,
  };
}

function listen(host: string, port: number, onConnection: (socket: Socket) => void): Promise<Server> {
  return new Promise((resolve, reject) => {
    const server = createServer({ allowHalfOpen: true, noDelay: true }, onConnection);
    server.once('error', reject);
    server.listen(port, host, () => resolve(server));
  });
}

function waitUntil(condition: () => boolean, checks: Set<() => void>, timeoutMs: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const finish = (): void => {
      clearTimeout(timer);
      checks.delete(check);
    };
    const check = (): void => {
      if (!condition()) return;
      finish();
      resolve();
    };
    const timer = setTimeout(() => {
      finish();
      reject(new Error(`the fault proxy saw too few connections within ${timeoutMs} ms`));
    }, timeoutMs);
    checks.add(check);
    check();
  });
}
