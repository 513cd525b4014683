/** One login by SASL GSSAPI (RFC 4752). Must hold: it is done only after the server has proved who it is. */

import { toBase64 } from '../../core/base/base64.ts';
import { decodeLatin1 } from '../../core/base/text-file.ts';
import type { SaslExchange, SaslStep } from '../../core/client/sasl.ts';
import { readServerPrincipal } from '../../core/model/principal.ts';
import type { KerberosAccess } from '../../app/service/access-ports.ts';
import { credentialsOf, pinHost } from './gss-environment.ts';
import { gssRefusal, KDC_SILENT, missingLibrary } from './gss-failures.ts';
import { GssProcess } from './gss-process.ts';

export interface KerberosFiles {
  /** The built gss-main.ts. */
  readonly entry: string;
  /** Where the app's packages are installed. */
  readonly root: string;
}

export interface GssOptions extends KerberosFiles {
  readonly access: KerberosAccess;
  /** As the connect string has it. */
  readonly host: string;
  readonly foreignNames: boolean;
  readonly onUser: (principal: string) => void;
}

/** Its process begins with the first token, and ends with `close`. */
export class GssExchange implements SaslExchange {
  readonly #options: GssOptions;
  readonly #server: {
    readonly name: string;
    readonly target: string;
    readonly host: string;
    readonly realm: string | null;
    readonly pinned: boolean;
  };
  #principal = '';
  #process: GssProcess | null = null;
  #removeConfig: (() => void) | undefined;
  #sentLast = false;
  #closed = false;

  constructor(options: GssOptions) {
    this.#options = options;
    const { service, host: fixed, realm } = readServerPrincipal(options.access.serverPrincipal);
    const host = (fixed ?? options.host).toLowerCase().replace(/\.$/, '');
    const name = `${service}/${host}${realm === null ? '' : `@${realm}`}`;
    const target = process.platform === 'win32' ? name : `${service}@${host}`;
    this.#server = { name, target, host, realm, pinned: options.foreignNames || fixed !== null || realm !== null };
  }

  async first(): Promise<SaslStep> {
    try {
      const { env, principals } = await credentialsOf(this.#options.access);
      if (!this.#closed) {
        const pinned = this.#server.pinned ? pinHost(env, this.#server.host, this.#server.realm) : undefined;
        this.#removeConfig = pinned?.remove;
        this.#principal = principals[0] ?? '';
        this.#process = new GssProcess(this.#options.entry, pinned?.env ?? env);
      }
    } catch (error) {
      return { kind: 'refused', reason: (error as Error).message };
    }
    return this.#step('');
  }

  next(token: Uint8Array | null): SaslStep | Promise<SaslStep> {
    if (this.#sentLast) return { kind: 'done' };
    if (token === null) {
      const reason =
        'the server ignored the Kerberos ticket: it has no Server section in its jaas.conf, or it refused the ticket and has allowSaslFailedClients';
      return { kind: 'refused', reason, retry: 'elsewhere' };
    }
    if (decodeLatin1(token).includes('algorithm=md5-sess'))
      return { kind: 'refused', reason: 'the server takes a user and a password (SASL DIGEST-MD5), not Kerberos' };
    return this.#step(toBase64(token));
  }

  denied(): SaslStep {
    const causes =
      'its clock is more than 5 minutes off, it runs as another principal, or its keytab is out of date, as its log will say';
    return {
      kind: 'refused',
      reason: `the server refused a valid ticket for ${this.#server.name}: ${causes}`,
      retry: 'elsewhere',
    };
  }

  close(): void {
    this.#closed = true;
    this.#process?.close();
    this.#removeConfig?.();
  }

  async #step(token: string): Promise<SaslStep> {
    const reply = await this.#process?.ask({ target: this.#server.target, principal: this.#principal, token });
    if (reply?.kind === 'missing')
      return { kind: 'refused', reason: missingLibrary(reply.message, this.#options.root) };
    if (reply?.kind === 'failed')
      return { kind: 'refused', ...gssRefusal(reply.message, this.#principal, this.#server.name) };
    if (reply?.kind !== 'token') return { kind: 'refused', reason: KDC_SILENT, retry: 'later' };
    if (reply.user !== null) {
      this.#sentLast = true;
      this.#options.onUser(reply.user);
    }
    return { kind: 'response', token: Uint8Array.from(atob(reply.token), (byte) => byte.charCodeAt(0)) };
  }
}
