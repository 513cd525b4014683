/** Handles the SASL logins of a server's clients and grants the resulting identities (ZooKeeperServer.processSasl). */

import type { Id } from '../../../../core/model/acl.ts';
import { withIdentities } from '../access-control.ts';
import { SUPER } from '../digest-provider.ts';
import { DigestMd5Exchange, type SaslAnswer, type SaslTools } from '../../../../core/wire/sasl/digest-md5-server.ts';

/** The connection state that the SASL exchange reads and updates. */
export interface SaslConnection {
  identities: readonly Id[];
  saslExchange: DigestMd5Exchange | null;
}

export interface SaslOptions {
  /** The SASL users that have all permissions (superUser and superUser.N). */
  readonly saslSuperUsers: ReadonlySet<string>;
  /** Whether a client stays connected after a failed login (allowSaslFailedClients). */
  readonly saslFailedMayStay: boolean;
}

export class SaslServer {
  readonly failedMayStay: boolean;
  readonly #tools: SaslTools;
  readonly #superUsers: ReadonlySet<string>;

  constructor(options: SaslOptions, tools: SaslTools) {
    this.failedMayStay = options.saslFailedMayStay;
    this.#superUsers = options.saslSuperUsers;
    this.#tools = tools;
  }

  /** Processes a token from the client. When the login completes, the identity is added to the connection. */
  next(connection: SaslConnection, token: Uint8Array): SaslAnswer {
    connection.saslExchange ??= new DigestMd5Exchange(this.#tools);
    const answer = connection.saslExchange.next(token);
    if (answer.kind === 'done') {
      const proved: Id[] = [{ scheme: 'sasl', id: answer.user }];
      if (this.#superUsers.has(answer.user)) proved.push(SUPER);
      connection.identities = withIdentities(connection.identities, proved);
    }
    return answer;
  }
}
