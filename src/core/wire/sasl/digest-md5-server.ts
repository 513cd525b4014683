/**
 * The server side of SASL DIGEST-MD5 (RFC 2831), compatible with Java's implementation and Apache's server. It provides
 * authentication only, without integrity or confidentiality protection.
 */

import type { Random } from '../../base/random.ts';
import { decodeUtf8, encodeUtf8 } from '../../base/utf8.ts';
import type { HashFunctionProvider } from '../../base/message-digests.ts';
import {
  CLIENT_SASL_SERVICE,
  computeDigestMd5Proof,
  computeDigestMd5Secret,
  bytesToLatin1,
  generateNonce,
  type DigestMd5Service,
} from './digest-proof.ts';
import { parseDigestDirectives } from './directives.ts';

export type DigestMd5ServerStep =
  | { readonly kind: 'challenge'; readonly token: Uint8Array }
  /** The client has authenticated as this user. */
  | { readonly kind: 'done'; readonly token: Uint8Array; readonly user: string }
  | { readonly kind: 'refused'; readonly reason: string };

export interface DigestMd5ServerOptions {
  readonly random: Random;
  readonly digests: HashFunctionProvider;
  /**
   * The passwords by user name. An unknown user is rejected. (Apache 3.8.0 accepts an unknown user who sends the
   * password of the previous login.)
   */
  readonly users: ReadonlyMap<string, string>;
  /** The SASL service that clients log in to. The default is the service that ZooKeeper uses on its client port. */
  readonly service?: DigestMd5Service;
}

const MAX_RESPONSE_BYTES = 4096;

const refused = (reason: string): DigestMd5ServerStep => ({ kind: 'refused', reason });

/**
 * The server side of one DIGEST-MD5 login. The server sends a challenge, verifies the client's response, and then
 * proves that it also knows the password.
 */
export class DigestMd5ServerExchange {
  readonly #options: DigestMd5ServerOptions;
  readonly #service: DigestMd5Service;
  #step: 'new' | 'challenged' | 'over' = 'new';
  #nonce = '';

  constructor(options: DigestMd5ServerOptions) {
    this.#options = options;
    this.#service = options.service ?? CLIENT_SASL_SERVICE;
  }

  /** Processes the client's next token. */
  next(token: Uint8Array): DigestMd5ServerStep {
    if (token.length > MAX_RESPONSE_BYTES) return refused('the response is too long');
    if (this.#step === 'new') {
      // DIGEST-MD5 has no initial response, so ignore the first token, as Java's server does.
      this.#step = 'challenged';
      this.#nonce = generateNonce(this.#options.random);
      const text = `realm="${this.#service.realm}",nonce="${this.#nonce}",charset=utf-8,algorithm=md5-sess`;
      return { kind: 'challenge', token: encodeUtf8(text) };
    }
    if (this.#step === 'over') return refused('the SASL exchange is already complete');
    this.#step = 'over';
    return this.#verifyResponse(token);
  }

  #verifyResponse(token: Uint8Array): DigestMd5ServerStep {
    const directives = parseDigestDirectives(bytesToLatin1(token));
    if (directives === null) return refused('the response is malformed');
    const decode = (name: string): string => decodeCharset(directives.get(name) ?? '', directives.has('charset'));
    const user = decode('username');
    const problem = this.#validateDirectives(directives, user);
    if (problem !== null) return refused(problem);
    const { digests, users } = this.#options;
    const login = {
      secret: computeDigestMd5Secret(digests, {
        user,
        realm: decode('realm'),
        password: users.get(user) ?? '',
        nonce: this.#nonce,
        cnonce: directives.get('cnonce') ?? '',
        authzid: directives.has('authzid') ? decode('authzid') : null,
      }),
      nonce: this.#nonce,
      cnonce: directives.get('cnonce') ?? '',
      uri: directives.get('digest-uri') ?? '',
    };
    if (directives.get('response') !== computeDigestMd5Proof(digests, login, 'AUTHENTICATE'))
      return refused('incorrect password');
    return { kind: 'done', token: encodeUtf8(`rspauth=${computeDigestMd5Proof(digests, login, '')}`), user };
  }

  /** Validates the response before the password is checked. Returns the problem, or null if there is none. */
  #validateDirectives(directives: ReadonlyMap<string, string>, user: string): string | null {
    const charset = directives.get('charset');
    if (charset !== undefined && charset.toLowerCase() !== 'utf-8') return 'the charset is not utf-8';
    if ((directives.get('qop') ?? 'auth') !== 'auth') return 'only qop=auth is supported';
    if (directives.get('nonce') !== this.#nonce) return 'the nonce does not match the challenge';
    if ((directives.get('cnonce') ?? '') === '') return 'the response has no cnonce';
    const realm = directives.get('realm');
    if (realm !== undefined && realm !== this.#service.realm) return 'the realm does not match the challenge';
    if ((directives.get('digest-uri') ?? '').toLowerCase() !== this.#service.uri)
      return 'the digest-uri does not match this service';
    const { forOneself } = this.#service;
    if (
      forOneself &&
      directives.has('authzid') &&
      decodeCharset(directives.get('authzid') ?? '', directives.has('charset')) !== user
    )
      return 'the authorization ID (authzid) differs from the user name';
    return this.#options.users.has(user) ? null : 'unknown user';
  }
}

/** Decodes a string that holds one byte per character, using the client's charset. */
function decodeCharset(characters: string, isUtf8: boolean): string {
  return isUtf8 ? decodeUtf8(Uint8Array.from(characters, (char) => char.charCodeAt(0))) : characters;
}
