/** Tests authentication on the leader port: which peers are accepted, and that no peer can keep the listener open. */

import { describe, expect, test } from 'vitest';
import type { ClientSocket, SocketHandler } from '../../../../src/server/clients/listener.ts';
import { authenticatedNetwork } from '../../../../src/server/peer/authenticated-network.ts';
import type { QuorumNetwork } from '../../../../src/server/peer/quorum-network.ts';
import type { AuthExchange, PeerAuth } from '../../../../src/server/replication/quorum/peer-auth.ts';

const NO_BYTES = new Uint8Array(0);
const RIGHT = 1;
const WRONG = 2;

/** Creates a fake exchange in which the first byte decides whether authentication succeeds. */
const exchange = (): AuthExchange => ({
  begin: () => ({ send: [], end: null }),
  push: (chunk) => ({
    send: [Uint8Array.of(9)],
    end:
      chunk[0] === RIGHT ? { passed: true, rest: chunk.subarray(1) } : { passed: false, reason: 'it is not believed' },
  }),
  giveUp: (reason) => ({ passed: false, reason }),
});

class Socket implements ClientSocket {
  readonly remoteAddress = '127.0.0.1';
  readonly remotePort = 1;
  readonly bufferedBytes = 0;
  readonly said: string[] = [];
  write(bytes: Uint8Array): void {
    this.said.push(`write ${[...bytes].join(' ')}`);
  }
  pause(): void {
    this.said.push('pause');
  }
  resume(): void {
    this.said.push('resume');
  }
  end(): void {
    this.said.push('end');
  }
  destroy(): void {
    this.said.push('destroy');
  }
}

function setUp(auth: PeerAuth = { caller: exchange, called: exchange }) {
  const state: {
    accept: ((socket: ClientSocket) => SocketHandler | null) | null;
    open: ((socket: ClientSocket) => SocketHandler) | null;
    timers: (() => void)[];
    logged: string[];
    closed: boolean;
  } = {
    accept: null,
    open: null,
    timers: [],
    logged: [],
    closed: false,
  };
  const network: QuorumNetwork = {
    election: () => ({ listen: () => Promise.resolve(), perform: () => undefined, close: () => Promise.resolve() }),
    listen(_at, accept) {
      state.accept = accept;
      return Promise.resolve({
        host: 'here',
        port: 7,
        close: () => {
          state.closed = true;
          return Promise.resolve();
        },
      });
    },
    connect(_options, onOpen) {
      state.open = onOpen;
    },
  };
  const clock = {
    monotonicMs: () => 0,
    wallMs: () => 0,
    after: (_ms: number, fn: () => void) => (
      state.timers.push(fn),
      () => void state.timers.splice(state.timers.indexOf(fn), 1)
    ),
  };
  const logger = {
    log: (level: string, message: string, fields?: Readonly<Record<string, unknown>>) =>
      void state.logged.push(`${level} ${message}: ${String(fields?.['reason'])}`),
  };
  return { state, network: authenticatedNetwork(network, auth, { clock, logger, timeoutMs: 100 }) };
}

const guest = (heard: number[][]): SocketHandler => ({
  onData: (chunk) => void heard.push([...chunk]),
  onDrain: () => undefined,
  onClose: () => void heard.push([-1]),
});

describe('an authenticated listener', () => {
  test('hands over an authenticated connection with the bytes that follow the exchange', async () => {
    const { state, network } = setUp();
    const heard: number[][] = [];
    await network.listen({ host: null, port: 7 }, () => guest(heard));
    const handler = state.accept?.(new Socket());
    handler?.onData(Uint8Array.of(RIGHT, 5));
    handler?.onData(Uint8Array.of(6));
    handler?.onClose();
    expect(heard).toEqual([[5], [6], [-1]]);
    expect(state.timers).toEqual([]);
  });

  test('replies to a rejected peer, closes the connection and logs the reason once', async () => {
    const { state, network } = setUp();
    await network.listen({ host: null, port: 7 }, () => guest([]));
    for (let i = 0; i < 2; i++) {
      const socket = new Socket();
      state.accept?.(socket)?.onData(Uint8Array.of(WRONG));
      expect(socket.said).toEqual(['write 9', 'end']);
    }
    expect(state.logged).toEqual(['warn a learner is not let in: it is not believed']);
  });

  test('closes a connection that does not authenticate in time', async () => {
    const { state, network } = setUp();
    await network.listen({ host: null, port: 7 }, () => guest([]));
    const socket = new Socket();
    state.accept?.(socket);
    for (const timer of [...state.timers]) timer();
    expect(socket.said).toEqual(['end']);
  });

  test('closes immediately even if a peer is still authenticating', async () => {
    const { state, network } = setUp();
    const listener = await network.listen({ host: null, port: 7 }, () => guest([]));
    const undecided = new Socket();
    const inside = new Socket();
    state.accept?.(undecided);
    state.accept?.(inside)?.onData(Uint8Array.of(RIGHT));
    await listener.close();
    expect(undecided.said).toEqual(['destroy']);
    // An authenticated socket belongs to its handler, so the listener leaves it open.
    expect(inside.said).toEqual(['write 9']);
    expect(state).toMatchObject({ closed: true, timers: [], logged: [] });
  });
});

describe('an outgoing connection', () => {
  test('is handed to the caller after authentication, or fails with the reason', () => {
    const { state, network } = setUp();
    const heard: number[][] = [];
    const failures: string[] = [];
    network.connect(
      { to: { host: 'a', port: 1 }, timeoutMs: 1 },
      () => guest(heard),
      (reason) => void failures.push(reason),
    );
    state.open?.(new Socket()).onData(Uint8Array.of(RIGHT, 4));
    expect([heard, failures]).toEqual([[[4]], []]);
    state.open?.(new Socket()).onData(Uint8Array.of(WRONG));
    state.open?.(new Socket()).onClose();
    expect(failures).toEqual(['it is not believed', 'the connection was closed before it was known who is there']);
  });

  test('skips the exchange if this server does not need to authenticate', () => {
    const { state, network } = setUp({ caller: null, called: exchange });
    const heard: number[][] = [];
    network.connect(
      { to: { host: 'a', port: 1 }, timeoutMs: 1 },
      () => guest(heard),
      () => undefined,
    );
    state.open?.(new Socket()).onData(NO_BYTES);
    expect(heard).toEqual([[]]);
  });
});
