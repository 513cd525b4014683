/**
 * Logging in by SASL when a connection is new (ZooKeeperSaslClient): tokens go to and fro before anything else is sent.
 * The mechanism is handed in, so that the session knows none.
 */

import type { MessageDigests } from '../base/message-digests.ts';
import type { Random } from '../base/random.ts';
import { UsageError } from '../model/errors.ts';
import { DigestMd5ClientExchange } from '../wire/sasl/digest-md5-client.ts';
import { CLIENT_SERVICE } from '../wire/sasl/digest-proof.ts';
import type { ServerAddress } from './transport.ts';

export type SaslStep =
  | { readonly kind: 'response'; readonly token: Uint8Array }
  /** The server knows who this is, and has proved what the mechanism asks of it. */
  | { readonly kind: 'done' }
  /**
   * @property reason one clause for a person
   * @property retry where it may go better: at another server, or at a later time. Left out: nowhere
   */
  | { readonly kind: 'refused'; readonly reason: string; readonly retry?: 'elsewhere' | 'later' };

/** One login on one connection. Its promises never reject. */
export interface SaslExchange {
  /** What is sent first; empty where the mechanism waits for a challenge. */
  first(): SaslStep | Promise<SaslStep>;
  /** @param token null: the server has answered without one */
  next(token: Uint8Array | null): SaslStep | Promise<SaslStep>;
  /** What it means that the server has said no, which it does without a reason. */
  denied(): SaslStep;
  /** The login or its connection is over. */
  close?(): void;
}

/** Who logs in, and how. */
export interface SaslLogin {
  /** Such as `DIGEST-MD5`. */
  readonly mechanism: string;
  readonly user: string;
  /** What the mechanism may take besides the server's time, in ms. */
  readonly extraMs?: number;
  begin(server: ServerAddress): SaslExchange;
}

export interface DigestMd5Options {
  readonly digests: MessageDigests;
  readonly random: Random;
  readonly user: string;
  readonly password: string;
}

/**
 * A user with a password that the servers have, too.
 *
 * @throws UsageError NoMd5 where this machine refuses the digest
 */
export function digestMd5Login({ digests, random, user, password }: DigestMd5Options): SaslLogin {
  if (digests.digest('MD5', new Uint8Array(0)) === null) {
    throw new UsageError('NoMd5', 'this machine does not allow MD5 (FIPS mode), which a login by DIGEST-MD5 needs');
  }
  const mechanism = 'DIGEST-MD5';
  const unknown: SaslStep = {
    kind: 'refused',
    reason: `the login of ${user} was refused (${mechanism}): the user is not known there, or the password is another`,
  };
  return {
    mechanism,
    user,
    begin() {
      const exchange = new DigestMd5ClientExchange({ digests, random, service: CLIENT_SERVICE, user, password });
      let challenged = false;
      return {
        first: () => ({ kind: 'response', token: new Uint8Array(0) }),
        next(token) {
          // With allowSaslFailedClients a server says no more than this to a wrong password; the session would be nobody's.
          if (token === null) return challenged ? unknown : { kind: 'refused', reason: noMechanism(mechanism) };
          challenged = true;
          const step = exchange.next(token);
          return step.kind === 'refused'
            ? { kind: 'refused', reason: `the login of ${user} failed: ${step.reason}` }
            : step;
        },
        denied: () => unknown,
      };
    },
  };
}

/** Apache's servers answer so without a section for the mechanism, and in FIPS mode, where they have no DIGEST-MD5. */
function noMechanism(mechanism: string): string {
  const fips =
    mechanism === 'DIGEST-MD5'
      ? ', or it runs in FIPS mode, as newer ones do by default, which rules out DIGEST-MD5 (zookeeper.fips-mode=false allows it)'
      : '';
  return `the server takes no logins by ${mechanism}: it has no Server section in its jaas.conf${fips}`;
}
