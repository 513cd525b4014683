/**
 * SASL authentication for a new connection (ZooKeeperSaslClient). Client and server exchange tokens before any other
 * request is sent. The mechanism is injected, so the session does not depend on a specific one.
 */

import type { MessageText } from '../base/keyed-message.ts';
import type { HashFunctionProvider } from '../base/message-digests.ts';
import type { Random } from '../base/random.ts';
import { clientMessages } from '../messages/client.ts';
import { UsageError } from '../model/errors.ts';
import { DigestMd5ClientExchange } from '../wire/sasl/digest-md5-client.ts';
import { CLIENT_SASL_SERVICE } from '../wire/sasl/digest-proof.ts';
import type { ServerAddress } from './transport.ts';

export type SaslStep =
  | { readonly kind: 'response'; readonly token: Uint8Array }
  /** The server has authenticated the client and has provided any proof that the mechanism requires. */
  | { readonly kind: 'done' }
  /**
   * The login was rejected.
   *
   * @property reason A short, human-readable explanation.
   * @property retry Whether a retry may succeed on another server or at a later time. If absent, no retry will help.
   */
  | { readonly kind: 'refused'; readonly reason: MessageText; readonly retry?: 'elsewhere' | 'later' };

/** The exchange of SASL tokens for one login on one connection. The promises that its methods return never reject. */
export interface SaslExchange {
  /** Returns the first step. Its token is empty if the mechanism expects the server to send a challenge first. */
  first(): SaslStep | Promise<SaslStep>;
  /**
   * Processes the server's reply and returns the next step of the login.
   *
   * @param token The server's token, or null if the reply contained none.
   */
  next(token: Uint8Array | null): SaslStep | Promise<SaslStep>;
  /**
   * Called when the server rejects the login. The server gives no reason, so this method returns a step with a likely
   * explanation.
   */
  denied(): SaslStep;
  /** Called when the login has finished or its connection has closed. */
  close?(): void;
}

/** A user identity together with the SASL mechanism that authenticates it. */
export interface SaslLogin {
  /** The SASL mechanism name, such as `DIGEST-MD5`. */
  readonly mechanism: string;
  readonly user: string;
  /**
   * The time in milliseconds that the SASL mechanism itself may need for a login. It is allowed in addition to the
   * server's response time.
   */
  readonly extraMs?: number;
  begin(server: ServerAddress): SaslExchange;
}

export interface DigestMd5Options {
  readonly digests: HashFunctionProvider;
  readonly random: Random;
  readonly user: string;
  readonly password: string;
}

/**
 * Creates a DIGEST-MD5 login from a user name and a password that the servers also know.
 *
 * @throws UsageError (NoMd5) if this machine does not allow MD5.
 */
export function createDigestMd5Login({ digests, random, user, password }: DigestMd5Options): SaslLogin {
  if (digests.digest('MD5', new Uint8Array(0)) === null) {
    throw new UsageError('NoMd5', clientMessages.md5Disabled());
  }
  const mechanism = 'DIGEST-MD5';
  const badCredentials: SaslStep = {
    kind: 'refused',
    reason: clientMessages.saslBadCredentials({ user, mechanism }),
  };
  return {
    mechanism,
    user,
    begin() {
      const exchange = new DigestMd5ClientExchange({ digests, random, service: CLIENT_SASL_SERVICE, user, password });
      let challenged = false;
      // The password is sent only in response to a challenge. A server refuses before that if its JAAS file has no
      // section for the mechanism, or if FIPS mode disables DIGEST-MD5.
      const denied = (): SaslStep =>
        challenged ? badCredentials : { kind: 'refused', reason: clientMessages.digestMd5Unavailable() };
      return {
        first: () => ({ kind: 'response', token: new Uint8Array(0) }),
        next(token) {
          // A server with allowSaslFailedClients does not reject a wrong password. It sends a null token and leaves the
          // session unauthenticated.
          if (token === null) return denied();
          challenged = true;
          const step = exchange.next(token);
          return step.kind === 'refused'
            ? { kind: 'refused', reason: clientMessages.saslFailed({ user, cause: step.reason }) }
            : step;
        },
        denied,
      };
    },
  };
}
