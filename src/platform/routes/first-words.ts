/**
 * Finds out why a server ends a connection without a word. Apache's server says nothing to somebody who speaks TLS where
 * it does not, or the reverse, and to somebody without a certificate: one short connection of another kind shows it.
 * Must hold: no server is looked at more often than once in a while, however often connections end.
 */

import { fromHex } from '../../core/base/bytes.ts';
import { encodeUtf8 } from '../../core/base/text.ts';
import type { ServerAddress, Transport, WayFailure } from '../../core/client/transport.ts';
import { nodeClock } from '../runtime/node-clock.ts';
import type { Dial } from './dial.ts';
import { streamTransport } from './stream-transport.ts';

/** A four-letter word, and a byte more: a port for TLS answers to five bytes that are not TLS by closing. */
const ARE_YOU_OK = encodeUtf8('ruok\n');
/**
 * The smallest greeting of TLS 1.2, with one cipher and without the extension that this needs (RFC 5246, 7.4.1.2). Who
 * speaks TLS refuses it at once and in TLS, without any work.
 */
const TLS_HELLO = fromHex(`160301002d010000290303${'5a'.repeat(32)}000002c02b0100`);

const LOOK_MS = 2_000;
const REMEMBERED_MS = 120_000;

/**
 * What came first; `plain`: neither TLS nor HTTP; `end`: the server closed the connection instead; `unknown`: it cannot be
 * reached, or takes its time.
 */
export type Answer = 'tls' | 'http' | 'plain' | 'end' | 'unknown';

/** A record of TLS: an alert or a handshake, and a major version of 3. No answer of ZooKeeper's begins so. */
export const isTlsRecord = (bytes: Uint8Array): boolean => (bytes[0] === 0x15 || bytes[0] === 0x16) && bytes[1] === 3;

/** The beginning of an answer to what is no request of HTTP: a status line, or a page alone, as to clients of HTTP/0.9. */
const HTTP = /^(HTTP\/\d|<!DOCTYPE HTML|<html)/i;
const HTTP_BYTES = 16;

/** What a web server says to whoever does not speak HTTP. No answer of ZooKeeper's begins so. */
export const isHttp = (bytes: Uint8Array): boolean => HTTP.test(String.fromCharCode(...bytes.subarray(0, HTTP_BYTES)));

/** Looks at servers, and remembers for a while what was seen. */
export class Looks {
  readonly #seen = new Map<string, { readonly untilMs: number; readonly answer: Promise<Answer> }>();

  /** Whether a port takes TLS and nothing else. One that takes both has another reason to be silent. */
  async wantsTls(dial: Dial, server: ServerAddress): Promise<boolean> {
    if ((await this.#greet(dial, server)) !== 'tls') return false;
    return ['end', 'tls'].includes(await this.ask('plain', dial, server));
  }

  /** Whether a port that says nothing speaks HTTP: many a web server waits for the end of a line, which a handshake does not have. */
  async speaksHttp(dial: Dial, server: ServerAddress): Promise<boolean> {
    return (
      ['http', 'unknown'].includes(await this.#greet(dial, server)) &&
      (await this.ask('plain', dial, server)) === 'http'
    );
  }

  #greet(dial: Dial, server: ServerAddress): Promise<Answer> {
    return this.#look('greeting', dial, server, TLS_HELLO);
  }

  /**
   * What comes back for a four-letter word.
   *
   * @param name of what the dial speaks
   */
  ask(name: 'plain' | 'secured', dial: Dial, server: ServerAddress): Promise<Answer> {
    return this.#look(name, dial, server, ARE_YOU_OK);
  }

  #look(name: string, dial: Dial, { host, port }: ServerAddress, bytes: Uint8Array): Promise<Answer> {
    const key = `${name} ${host} ${port}`;
    const nowMs = nodeClock.monotonicMs();
    const known = this.#seen.get(key);
    if (known !== undefined && known.untilMs > nowMs) return known.answer;
    const answer = answerTo(bytes, dial, { host, port });
    this.#seen.set(key, { untilMs: nowMs + REMEMBERED_MS, answer });
    return answer;
  }
}

function answerTo(bytes: Uint8Array, dial: Dial, server: ServerAddress): Promise<Answer> {
  return new Promise((resolve) => {
    const stream = dial(server, () => undefined);
    let asked = false;
    const timer = setTimeout(() => {
      resolve('unknown');
      stream.destroy();
    }, LOOK_MS);
    stream.once('connect', () => {
      asked = true;
      stream.write(bytes);
    });
    stream.once('data', (chunk: Buffer) => {
      resolve(isTlsRecord(chunk) ? 'tls' : isHttp(chunk) ? 'http' : 'plain');
      stream.destroy();
    });
    stream.on('end', () => stream.destroy());
    stream.on('error', () => undefined);
    stream.once('close', () => {
      clearTimeout(timer);
      resolve(asked ? 'end' : 'unknown');
    });
  });
}

export interface Explained {
  readonly reason: string;
  readonly failure: WayFailure;
}

export const SPEAKS_HTTP: Explained = {
  reason: 'this port speaks HTTP, not ZooKeeper',
  failure: { layer: 'socket', code: 'SpeaksHttp' },
};

export interface Explaining {
  /** Asked when a server has ended a connection without a word. Null: there is nothing more to say. */
  readonly explain: (server: ServerAddress) => Promise<Explained | null>;
  /** Ask also when a server is silent for this long after the first bytes to it, in ms; null: never. */
  readonly silentMs: number | null;
  /** What the first bytes of a server tell. */
  readonly judge?: (chunk: Uint8Array) => Explained | null;
}

/** A transport that says more of a connection than that it was closed, where the server never said a word. */
export function explainingTransport(dial: Dial, { explain, silentMs, judge }: Explaining): Transport {
  const transport = streamTransport(dial);
  return {
    connect(server, events) {
      let said = false;
      let heard = false;
      let over = false;
      let timer: NodeJS.Timeout | undefined;
      const end = (reason: string | null, failure?: WayFailure): void => {
        if (over) return;
        over = true;
        clearTimeout(timer);
        connection.close();
        events.onClose(reason, failure);
      };
      const onSilent = (): void => {
        void explain(server).then((found) => {
          if (found !== null && !heard) end(found.reason, found.failure);
        });
      };
      const connection = transport.connect(server, {
        onStep: (step) => events.onStep?.(step),
        onOpen: () => events.onOpen(),
        onData(chunk) {
          if (over) return;
          const found = heard ? null : (judge?.(chunk) ?? null);
          heard = true;
          clearTimeout(timer);
          if (found === null) events.onData(chunk);
          else end(found.reason, found.failure);
        },
        onClose(reason, failure) {
          clearTimeout(timer);
          if (heard || !said || failure !== undefined) end(reason, failure);
          else void explain(server).then((found) => end(found?.reason ?? reason, found?.failure));
        },
      });
      return {
        write(bytes) {
          if (!said && silentMs !== null) timer = setTimeout(onSilent, silentMs);
          said = true;
          connection.write(bytes);
        },
        close() {
          over = true;
          clearTimeout(timer);
          connection.close();
        },
      };
    },
  };
}
