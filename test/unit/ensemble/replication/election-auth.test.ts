/** Tests authentication on election connections, which follows the initial message and precedes all votes. */

import { describe, expect, test } from 'vitest';
import {
  QuorumCnxManager,
  type QuorumCnxEffects,
} from '../../../../src/server/replication/election/quorum-cnx-manager.ts';
import type { AuthExchange, PeerAuth } from '../../../../src/server/replication/quorum/peer-auth.ts';
import { electionFrame } from '../../../../src/core/wire/quorum/election-frame.ts';
import { encodeGreeting } from '../../../../src/core/wire/quorum/election-greeting.ts';

const bytes = (text: string): Uint8Array => Uint8Array.from(text, (char) => char.charCodeAt(0));
const address = (sid: bigint): { host: string; port: number } => ({ host: `server-${sid}`, port: 9 });
const SAID = electionFrame(bytes('vote'));

/** Creates a one-character exchange: `?` is answered with `!`, and `x` is rejected. */
const one = (word: string, answers: string): AuthExchange => ({
  begin: () => ({ send: word === '' ? [] : [bytes(word)], end: null }),
  push: (chunk) => {
    const said = String.fromCharCode(chunk[0] ?? 0);
    const rest = chunk.subarray(1);
    if (said === 'x') return { send: [bytes('x')], end: { passed: false, reason: 'it is not believed' } };
    return { send: answers === '' ? [] : [bytes(answers)], end: { passed: true, rest } };
  },
  giveUp: (reason) => ({ passed: false, reason }),
});
const AUTH: PeerAuth = { caller: () => one('?', ''), called: () => one('', '!') };

class Host {
  readonly logged: string[] = [];
  readonly connections: QuorumCnxManager;

  constructor(sid: bigint, auth: PeerAuth | undefined = AUTH) {
    this.connections = new QuorumCnxManager({
      sid,
      auth,
      ownAddresses: [address(sid)],
      multiAddress: false,
      addressesOf: (other) => (other <= 3n ? [address(other)] : []),
      connectTimeoutMs: 1000,
      greetingTimeoutMs: 100,
      logger: { log: (_level, message) => void this.logged.push(message) },
    });
  }

  /** Summarizes the network effects as short strings. A vote frame appears as `vote`. */
  static shown({ network, delivered }: QuorumCnxEffects): string[] {
    return [
      ...network.map((effect) => {
        if (effect.kind !== 'write') return effect.kind === 'close' ? 'close' : `call ${effect.sid}`;
        const text = String.fromCharCode(...effect.bytes);
        return text.includes('server-') ? 'greet' : text.endsWith('vote') ? 'vote' : text;
      }),
      ...delivered.map(({ sid, payload }) => `${sid} says ${String.fromCharCode(...payload)}`),
    ];
  }

  data(text: Uint8Array): string[] {
    return Host.shown(this.connections.step({ kind: 'data', link: 1, bytes: text }, 0));
  }
}

const greetingOf = (sid: bigint): Uint8Array => encodeGreeting({ version: 1, sid, addresses: [address(sid)] });
const joined = (...parts: readonly Uint8Array[]): Uint8Array => Uint8Array.from(parts.flatMap((part) => [...part]));

describe('a connecting server', () => {
  const called = (to: bigint): Host => {
    const host = new Host(2n);
    expect(Host.shown(host.connections.send(to, bytes('vote')))).toEqual([`call ${to}`]);
    expect(Host.shown(host.connections.step({ kind: 'connected', sid: to, link: 1 }, 0))).toEqual(['greet', '?']);
    return host;
  };

  test('sends its vote only after authentication succeeds', () => {
    expect(called(1n).data(bytes('!'))).toEqual(['vote']);
  });

  test('processes data that arrives directly after the exchange', () => {
    expect(called(1n).data(joined(bytes('!'), SAID))).toEqual(['vote', '1 says vote']);
  });

  test('with the smaller id closes the connection after authentication, so that the peer connects back', () => {
    expect(called(3n).data(bytes('!'))).toEqual(['close']);
  });

  test('logs the reason when authentication fails, and can connect again', () => {
    const host = called(1n);
    expect(host.data(bytes('x'))).toEqual(['x', 'close']);
    expect(host.logged).toEqual(['an election connection is closed: it is not believed']);
    expect(Host.shown(host.connections.send(1n, bytes('vote')))).toEqual(['call 1']);
  });

  test('gives up on the exchange after a timeout or a disconnect', () => {
    const slow = called(1n);
    expect(slow.connections.deadlineMs).toBe(100);
    expect(Host.shown(slow.connections.tick(100))).toEqual(['close']);
    const gone = called(1n);
    gone.connections.step({ kind: 'closed', link: 1 }, 0);
    expect(Host.shown(gone.connections.send(1n, bytes('vote')))).toEqual(['call 1']);
  });
});

describe('an accepting server', () => {
  const caller = (sid: bigint, auth?: PeerAuth): { readonly host: Host; readonly said: string[] } => {
    const host = new Host(2n, auth);
    host.connections.step({ kind: 'accepted', link: 1 }, 0);
    return { host, said: host.data(greetingOf(sid)) };
  };

  test('delivers votes and connects back to a smaller id only after authentication', () => {
    const larger = caller(3n);
    expect(larger.said).toEqual([]);
    expect(larger.host.data(joined(bytes('?'), SAID))).toEqual(['!', '3 says vote']);
    expect(caller(1n).host.data(bytes('?'))).toEqual(['!', 'close', 'call 1']);
  });

  test('handles the initial message, the exchange and a vote in one chunk', () => {
    const host = new Host(2n);
    host.connections.step({ kind: 'accepted', link: 1 }, 0);
    expect(host.data(joined(greetingOf(3n), bytes('?'), SAID))).toEqual(['!', '3 says vote']);
  });

  test('closes a connection that fails or times out in authentication, and does not connect back', () => {
    expect(caller(1n).host.data(bytes('x'))).toEqual(['x', 'close']);
    const { host } = caller(1n);
    expect(Host.shown(host.connections.tick(100))).toEqual(['close']);
    expect(host.logged).toEqual(['an election connection is closed: it took too long']);
  });

  test('connects back to a peer that disconnects after its initial message if authentication is optional', () => {
    const lenient: PeerAuth = {
      ...AUTH,
      called: () => ({ ...one('', '!'), giveUp: () => ({ passed: true, rest: new Uint8Array(0) }) }),
    };
    const { host } = caller(1n, lenient);
    expect(Host.shown(host.connections.step({ kind: 'closed', link: 1 }, 0))).toEqual(['close', 'call 1']);
  });
});
