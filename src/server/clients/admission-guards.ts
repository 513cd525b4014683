/**
 * The checks that reject a client before the server does any work for it: required authentication, connection
 * throttling and the limit on large requests.
 */

import type { Random } from '../../core/base/random.ts';
import type { Id } from '../../core/model/acl.ts';
import type { SecuritySettings } from '../config/security-settings.ts';
import type { ThrottleSettings } from '../config/throttle-settings.ts';
import { ConnectionThrottle } from '../processors/throttle/connection-throttle.ts';
import { LargeRequestLimiter } from '../processors/throttle/large-request-limiter.ts';

export class ClientAdmissionChecks {
  readonly largeRequests: LargeRequestLimiter;
  readonly #schemes: ReadonlySet<string> | null;
  readonly #weights: ThrottleSettings['connections']['weights'];
  readonly #connections: ConnectionThrottle;

  /** @param nowMs The current monotonic time. */
  constructor({ enforcedSchemes }: SecuritySettings, throttle: ThrottleSettings, random: Random, nowMs: number) {
    this.#schemes = enforcedSchemes;
    this.#weights = throttle.connections.weights;
    this.#connections = new ConnectionThrottle(throttle.connections, random, nowMs);
    this.largeRequests = new LargeRequestLimiter(throttle.largeRequestBytes, throttle.largeRequestBytesMax);
  }

  /**
   * Returns whether these identities satisfy the enforced authentication schemes
   * (AuthenticationHelper.enforceAuthentication).
   */
  isAuthenticated(identities: readonly Id[]): boolean {
    const schemes = this.#schemes;
    return schemes === null || identities.some((id) => schemes.has(id.scheme));
  }

  /**
   * Whether clients must authenticate with SASL. If so, a failed SASL login closes the connection with
   * SessionClosedRequireSaslAuth.
   */
  get saslRequired(): boolean {
    return this.#schemes?.has('sasl') === true;
  }

  /**
   * Returns whether the throttle allows a session to be created or renewed now (ZooKeeperServer.processConnectRequest).
   */
  tryAdmitSession(kind: 'global' | 'local' | 'renew', nowMs: number): boolean {
    return this.#connections.tryAcquire(this.#weights?.[kind] ?? 1, nowMs);
  }

  /** The probability, from 0 to 1, that the connection throttle rejects a new session. */
  get dropChance(): number {
    return this.#connections.dropChance;
  }
}
