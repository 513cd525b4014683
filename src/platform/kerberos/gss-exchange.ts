/** Performs one SASL GSSAPI login (RFC 4752). The login succeeds only after the server has proved its identity. */

import { getErrorText } from '../../core/base/keyed-message.ts';
import { kerberosMessages } from '../../core/messages/kerberos.ts';
import { decodeLatin1 } from '../../core/base/latin1.ts';
import type { SaslExchange, SaslStep } from '../../core/client/sasl.ts';
import { parseServerPrincipal } from '../../core/model/kerberos-principal.ts';
import type { KerberosLoginSettings } from '../../app/shared/service/access-ports.ts';
import { prepareKerberosEnvironment, pinKerberosHostName } from './gss-environment.ts';
import { explainGssError, describeMissingKerberosLibrary } from './gss-failures.ts';
import { GssHelperProcess } from './gss-process.ts';

export interface KerberosHelperPaths {
  /** The path of the built script of the GSSAPI helper process. */
  readonly entry: string;
  /** The directory in which the app's npm packages are installed. */
  readonly root: string;
}

export interface GssExchangeOptions extends KerberosHelperPaths {
  readonly access: KerberosLoginSettings;
  /** The server's host name as written in the connect string. */
  readonly host: string;
  readonly foreignNames: boolean;
  readonly onUser: (principal: string) => void;
}

/**
 * The client side of one GSSAPI exchange. Its helper process starts when the first token is requested, and is stopped
 * by `close`.
 */
export class GssExchange implements SaslExchange {
  readonly #options: GssExchangeOptions;
  readonly #server: {
    readonly name: string;
    readonly target: string;
    readonly host: string;
    readonly realm: string | null;
    readonly pinned: boolean;
  };
  #principal = '';
  #process: GssHelperProcess | null = null;
  #removeConfig: (() => void) | undefined;
  #sentLast = false;
  #closed = false;

  constructor(options: GssExchangeOptions) {
    this.#options = options;
    const { service, host: fixedHost, realm } = parseServerPrincipal(options.access.serverPrincipal);
    const host = (fixedHost ?? options.host).toLowerCase().replace(/\.$/, '');
    const name = `${service}/${host}${realm === null ? '' : `@${realm}`}`;
    const target = process.platform === 'win32' ? name : `${service}@${host}`;
    this.#server = { name, target, host, realm, pinned: options.foreignNames || fixedHost !== null || realm !== null };
  }

  async first(): Promise<SaslStep> {
    try {
      const { env, principals } = await prepareKerberosEnvironment(this.#options.access);
      if (!this.#closed) {
        const pinned = this.#server.pinned
          ? pinKerberosHostName(env, this.#server.host, this.#server.realm)
          : undefined;
        this.#removeConfig = pinned?.remove;
        this.#principal = principals[0] ?? '';
        this.#process = new GssHelperProcess(this.#options.entry, pinned?.env ?? env);
      }
    } catch (error) {
      return { kind: 'refused', reason: getErrorText(error) };
    }
    return this.#step('');
  }

  next(token: Uint8Array | null): SaslStep | Promise<SaslStep> {
    if (this.#sentLast) return { kind: 'done' };
    if (token === null) {
      const reason = kerberosMessages.ticketIgnored();
      return { kind: 'refused', reason, retry: 'elsewhere' };
    }
    if (decodeLatin1(token).includes('algorithm=md5-sess'))
      return { kind: 'refused', reason: kerberosMessages.serverUsesDigest() };
    return this.#step(token.toBase64());
  }

  denied(): SaslStep {
    return {
      kind: 'refused',
      reason: kerberosMessages.ticketRejected({ server: this.#server.name }),
      retry: 'elsewhere',
    };
  }

  close(): void {
    this.#closed = true;
    this.#process?.close();
    this.#removeConfig?.();
  }

  async #step(token: string): Promise<SaslStep> {
    const reply = await this.#process?.request({ target: this.#server.target, principal: this.#principal, token });
    if (reply?.kind === 'missing')
      return { kind: 'refused', reason: describeMissingKerberosLibrary(reply.message, this.#options.root) };
    if (reply?.kind === 'failed')
      return { kind: 'refused', ...explainGssError(reply.message, this.#principal, this.#server.name) };
    if (reply?.kind !== 'token') return { kind: 'refused', reason: kerberosMessages.kdcUnreachable(), retry: 'later' };
    if (reply.user !== null) {
      this.#sentLast = true;
      this.#options.onUser(reply.user);
    }
    return { kind: 'response', token: Uint8Array.fromBase64(reply.token) };
  }
}
