/**
 * Mutual SASL DIGEST-MD5 authentication between members (SaslQuorumAuthLearner, SaslQuorumAuthServer). The connecting
 * server proves its identity, and the accepting server proves that it also knows the password.
 */

import { EMPTY_BYTES } from '../../core/base/bytes.ts';
import { ConfigError } from '../config/config-error.ts';
import { readJaasLogin, readJaasUsers } from '../config/jaas-file.ts';
import type { QuorumSaslSettings } from '../config/quorum-sasl-settings.ts';
import type { ServerPlatformDeps } from '../environment.ts';
import { WireError } from '../../core/model/errors.ts';
import { DigestMd5ClientExchange } from '../../core/wire/sasl/digest-md5-client.ts';
import { DigestMd5ServerExchange } from '../../core/wire/sasl/digest-md5-server.ts';
import { QUORUM_SASL_SERVICE } from '../../core/wire/sasl/digest-proof.ts';
import type {
  PeerAuthResult,
  PeerAuthExchange,
  PeerAuthStepResult,
  PeerAuthenticator,
} from '../replication/quorum/peer-auth.ts';
import {
  QUORUM_AUTH_STATUS,
  QuorumAuthPacketReader,
  encodeQuorumAuthPacket,
  type QuorumAuthPacket,
  type QuorumAuthStatus,
} from '../../core/wire/quorum/auth-packet.ts';

const IN_PROGRESS: PeerAuthStepResult = { send: [], end: null };

/**
 * Creates the authenticator from the zoo.cfg settings and the JAAS file.
 *
 * @param jaas The text of the JAAS file, or null if none is configured.
 * @throws ConfigError that names the missing or unsupported section.
 */
export function createQuorumSaslAuth(
  settings: QuorumSaslSettings,
  jaas: string | null,
  { random, digests, logger }: Pick<ServerPlatformDeps, 'random' | 'digests' | 'logger'>,
): PeerAuthenticator {
  const { callerProves, demanded: isRequired, serverSection, learnerSection } = settings;
  if (jaas === null)
    throw new ConfigError('quorum.auth.enableSasl=true: java.security.auth.login.config must specify a JAAS file');
  const requireSection = <T>(section: string, value: T | null): T => {
    if (value === null) throw new ConfigError(`quorum.auth.enableSasl=true: the JAAS file has no section ${section}`);
    return value;
  };
  const users = requireSection(serverSection, readJaasUsers(jaas, serverSection, null));
  const { user, password } = requireSection(learnerSection, readJaasLogin(jaas, learnerSection));
  if (digests.digest('MD5', EMPTY_BYTES) === null)
    throw new ConfigError('SASL DIGEST-MD5 requires MD5, which is disabled on this host');
  const saslOptions = { random, digests, service: QUORUM_SASL_SERVICE };
  return {
    createOutgoingExchange: callerProves
      ? () => new InitiatorExchange(new DigestMd5ClientExchange({ ...saslOptions, user, password }))
      : null,
    createIncomingExchange: () =>
      new AcceptorExchange(new DigestMd5ServerExchange({ ...saslOptions, users }), isRequired, (reason) => {
        logger.log(
          'warn',
          'accepting a server that failed to authenticate, because quorum.auth.serverRequireSasl is false',
          { reason },
        );
      }),
  };
}

/**
 * The advice that is added to the error message if a peer never authenticates. An Apache server in FIPS mode connects,
 * but does not start the SASL exchange (SecurityUtils.createSaslClient).
 */
const FIPS_MODE_HINT = '. If the peer is Apache ZooKeeper 3.9.4 or later, it requires fips-mode=false for DIGEST-MD5';

const packet = (status: QuorumAuthStatus, token: Uint8Array): Uint8Array => encodeQuorumAuthPacket({ status, token });
const failed = (reason: string): PeerAuthResult => ({ passed: false, reason });

/** The connecting side of the exchange (SaslQuorumAuthLearner.authenticate). */
class InitiatorExchange implements PeerAuthExchange {
  readonly #sasl: DigestMd5ClientExchange;
  readonly #reader = new QuorumAuthPacketReader();

  constructor(sasl: DigestMd5ClientExchange) {
    this.#sasl = sasl;
  }

  begin(): PeerAuthStepResult {
    return { send: [packet(QUORUM_AUTH_STATUS.inProgress, EMPTY_BYTES)], end: null };
  }

  push(chunk: Uint8Array): PeerAuthStepResult {
    this.#reader.push(chunk);
    try {
      const next = this.#reader.next();
      return next === null ? IN_PROGRESS : this.#handleReply(next);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      return { send: [], end: failed(error.message) };
    }
  }

  abort(reason: string): PeerAuthResult {
    return failed(`the peer did not complete SASL authentication: ${reason}`);
  }

  #handleReply({ status, token }: QuorumAuthPacket): PeerAuthStepResult {
    if (status === QUORUM_AUTH_STATUS.error)
      return {
        send: [],
        end: failed(
          'the peer rejected this server’s credentials. Check the username and password in the learner section of the JAAS file',
        ),
      };
    const step = this.#sasl.next(token);
    if (step.kind === 'refused') return { send: [], end: failed(step.reason) };
    if (step.kind === 'response') {
      // The peer has not yet proved that it knows the password, so a success status at this step is an authentication
      // failure.
      return status === QUORUM_AUTH_STATUS.success
        ? { send: [], end: failed('the peer reported success without verifying the password') }
        : { send: [packet(QUORUM_AUTH_STATUS.inProgress, step.token)], end: null };
    }
    return {
      send: [],
      end:
        status === QUORUM_AUTH_STATUS.success
          ? { passed: true, rest: this.#reader.rest() }
          : failed('the peer continued the SASL exchange after authentication had completed'),
    };
  }
}

/** The accepting side of the exchange (SaslQuorumAuthServer.authenticate). */
class AcceptorExchange implements PeerAuthExchange {
  readonly #sasl: DigestMd5ServerExchange;
  readonly #isRequired: boolean;
  readonly #onTolerated: (reason: string) => void;
  readonly #reader = new QuorumAuthPacketReader();
  #isAuthenticating = false;

  constructor(sasl: DigestMd5ServerExchange, isRequired: boolean, onTolerated: (reason: string) => void) {
    this.#sasl = sasl;
    this.#isRequired = isRequired;
    this.#onTolerated = onTolerated;
  }

  begin(): PeerAuthStepResult {
    return IN_PROGRESS;
  }

  push(chunk: Uint8Array): PeerAuthStepResult {
    this.#reader.push(chunk);
    if (!this.#isAuthenticating) {
      const begins = this.#reader.nextPacketIsAuth();
      if (begins === null) return IN_PROGRESS;
      if (!begins)
        return {
          send: [],
          end: this.#isRequired
            ? failed('the peer did not authenticate, but quorum.auth.serverRequireSasl is true')
            : this.#pass(),
        };
      this.#isAuthenticating = true;
    }
    return this.#processTokens();
  }

  abort(reason: string): PeerAuthResult {
    if (this.#isRequired)
      return failed(
        `the peer did not authenticate, but quorum.auth.serverRequireSasl is true: ${reason}${FIPS_MODE_HINT}`,
      );
    return this.#pass();
  }

  #processTokens(): PeerAuthStepResult {
    const send: Uint8Array[] = [];
    try {
      for (let next = this.#reader.next(); next !== null; next = this.#reader.next()) {
        const step = this.#sasl.next(next.token);
        if (step.kind === 'refused') return this.#reject(send, step.reason);
        if (step.kind === 'done')
          return { send: [...send, packet(QUORUM_AUTH_STATUS.success, step.token)], end: this.#pass() };
        send.push(packet(QUORUM_AUTH_STATUS.inProgress, step.token));
      }
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      return this.#reject(send, error.message);
    }
    return { send, end: null };
  }

  /**
   * Sends an authentication error to the peer, which then normally disconnects. If SASL is optional, this server
   * accepts the connection despite the error.
   */
  #reject(before: readonly Uint8Array[], reason: string): PeerAuthStepResult {
    const send = [...before, packet(QUORUM_AUTH_STATUS.error, EMPTY_BYTES)];
    if (this.#isRequired) return { send, end: failed(reason) };
    this.#onTolerated(reason);
    return { send, end: this.#pass() };
  }

  #pass(): PeerAuthResult {
    return { passed: true, rest: this.#reader.rest() };
  }
}
