/**
 * The server side of SASL DIGEST-MD5 (RFC 2831), compatible with Java's implementation and Apache's server. It provides
 * authentication only, without integrity or confidentiality protection.
 */

import type { Random } from '../../base/random.ts';
import { decodeUtf8, encodeUtf8 } from '../../base/text.ts';
import type { MessageDigests } from '../../base/message-digests.ts';
import { CLIENT_SERVICE, digestProof, digestSecret, latin1Text, newNonce, type DigestService } from './digest-proof.ts';
import { parseDirectives } from './directives.ts';

export type SaslAnswer =
  | { readonly kind: 'challenge'; readonly token: Uint8Array }
  /** The client has authenticated as this user. */
  | { readonly kind: 'done'; readonly token: Uint8Array; readonly user: string }
  | { readonly kind: 'refused'; readonly reason: string };

export interface SaslTools {
  readonly random: Random;
  readonly digests: MessageDigests;
  /**
   * The passwords by user name. An unknown user is rejected, whereas Apache 3.8.0 accepts one with the previous user's
   * password.
   */
  readonly users: ReadonlyMap<string, string>;
  /** The service that clients log in to. Defaults to the service of the client port. */
  readonly service?: DigestService;
}

const RESPONSE_BYTES_MAX = 4096;

const refused = (reason: string): SaslAnswer => ({ kind: 'refused', reason });

/** One login: the server sends a challenge, verifies the client's response and returns its own proof. */
export class DigestMd5Exchange {
  readonly #tools: SaslTools;
  readonly #service: DigestService;
  #step: 'new' | 'challenged' | 'over' = 'new';
  #nonce = '';

  constructor(tools: SaslTools) {
    this.#tools = tools;
    this.#service = tools.service ?? CLIENT_SERVICE;
  }

  /** Processes the client's next token. */
  next(token: Uint8Array): SaslAnswer {
    if (token.length > RESPONSE_BYTES_MAX) return refused('the response is too long');
    if (this.#step === 'new') {
      // DIGEST-MD5 has no initial response, so ignore the first token, as Java's server does.
      this.#step = 'challenged';
      this.#nonce = newNonce(this.#tools.random);
      const text = `realm="${this.#service.realm}",nonce="${this.#nonce}",charset=utf-8,algorithm=md5-sess`;
      return { kind: 'challenge', token: encodeUtf8(text) };
    }
    if (this.#step === 'over') return refused('the exchange is over');
    this.#step = 'over';
    return this.#judge(token);
  }

  #judge(token: Uint8Array): SaslAnswer {
    const given = parseDirectives(latin1Text(token));
    if (given === null) return refused('the response is malformed');
    const decode = (name: string): string => textOf(given.get(name) ?? '', given.has('charset'));
    const user = decode('username');
    const problem = this.#problemOf(given, user);
    if (problem !== null) return refused(problem);
    const { digests, users } = this.#tools;
    const login = {
      secret: digestSecret(digests, {
        user,
        realm: decode('realm'),
        password: users.get(user) ?? '',
        nonce: this.#nonce,
        cnonce: given.get('cnonce') ?? '',
        authzid: given.has('authzid') ? decode('authzid') : null,
      }),
      nonce: this.#nonce,
      cnonce: given.get('cnonce') ?? '',
      uri: given.get('digest-uri') ?? '',
    };
    if (given.get('response') !== digestProof(digests, login, 'AUTHENTICATE'))
      return refused('the password does not fit');
    return { kind: 'done', token: encodeUtf8(`rspauth=${digestProof(digests, login, '')}`), user };
  }

  /** Validates the response before the password is checked. Returns the problem, or null if there is none. */
  #problemOf(given: ReadonlyMap<string, string>, user: string): string | null {
    const charset = given.get('charset');
    if (charset !== undefined && charset.toLowerCase() !== 'utf-8') return 'the charset is not utf-8';
    if ((given.get('qop') ?? 'auth') !== 'auth') return 'only qop=auth is offered';
    if (given.get('nonce') !== this.#nonce) return 'the nonce is not the one that was given';
    if ((given.get('cnonce') ?? '') === '') return 'there is no cnonce';
    const realm = given.get('realm');
    if (realm !== undefined && realm !== this.#service.realm) return 'the realm is not the one that was offered';
    if ((given.get('digest-uri') ?? '').toLowerCase() !== this.#service.uri)
      return 'the digest-uri is not that of this service';
    const { forOneself } = this.#service;
    if (forOneself && given.has('authzid') && textOf(given.get('authzid') ?? '', given.has('charset')) !== user)
      return 'it would act for somebody else';
    return this.#tools.users.has(user) ? null : 'there is no such user';
  }
}

/** Decodes a string that holds one byte per character, using the client's charset. */
function textOf(characters: string, isUtf8: boolean): string {
  return isUtf8 ? decodeUtf8(Uint8Array.from(characters, (char) => char.charCodeAt(0))) : characters;
}
