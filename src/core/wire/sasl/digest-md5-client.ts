/**
 * The client side of SASL DIGEST-MD5 (RFC 2831), compatible with Java's implementation. The client also verifies that
 * the server knows the password. Ensemble members use this code too, when they connect to other members.
 */

import type { Random } from '../../base/random.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import type { HashFunctionProvider } from '../../base/message-digests.ts';
import {
  computeDigestMd5Proof,
  computeDigestMd5Secret,
  bytesToLatin1,
  generateNonce,
  DIGEST_NONCE_COUNT,
  type DigestMd5ProofInput,
  type DigestMd5Service,
} from './digest-proof.ts';
import { parseDigestDirectives } from './directives.ts';

export type DigestMd5ClientStep =
  | { readonly kind: 'response'; readonly token: Uint8Array }
  | { readonly kind: 'done' }
  | { readonly kind: 'refused'; readonly reason: string };

export interface DigestMd5ClientOptions {
  readonly random: Random;
  readonly digests: HashFunctionProvider;
  readonly service: DigestMd5Service;
  readonly user: string;
  readonly password: string;
}

const MAX_CHALLENGE_BYTES = 2048;

const refused = (reason: string): DigestMd5ClientStep => ({ kind: 'refused', reason });

/** One login: the client responds to the server's challenge and then verifies the server's proof. */
export class DigestMd5ClientExchange {
  readonly #options: DigestMd5ClientOptions;
  #login: DigestMd5ProofInput | null = null;

  constructor(options: DigestMd5ClientOptions) {
    this.#options = options;
  }

  /** Processes the server's next token. */
  next(token: Uint8Array): DigestMd5ClientStep {
    if (token.length > MAX_CHALLENGE_BYTES) return refused('the challenge is too long');
    const directives = parseDigestDirectives(bytesToLatin1(token));
    if (directives === null) return refused('the challenge is malformed');
    if (this.#login !== null) return this.#verifyServerProof(this.#login, directives);
    const nonce = directives.get('nonce') ?? '';
    if (nonce === '') return refused('the challenge has no nonce');
    if ((directives.get('algorithm') ?? '').toLowerCase() !== 'md5-sess')
      return refused('the algorithm is not md5-sess');
    const qop = directives.get('qop') ?? 'auth';
    if (!qop.split(',').some((option) => option.trim().toLowerCase() === 'auth'))
      return refused('the server does not offer qop=auth');
    return { kind: 'response', token: this.#respond(nonce, directives.get('realm') ?? this.#options.service.realm) };
  }

  #respond(nonce: string, realm: string): Uint8Array {
    const {
      random,
      digests,
      service: { uri },
      user,
      password,
    } = this.#options;
    const cnonce = generateNonce(random);
    const secret = computeDigestMd5Secret(digests, { user, realm, password, nonce, cnonce, authzid: null });
    const login = { secret, nonce, cnonce, uri };
    this.#login = login;
    return encodeUtf8(
      [
        'charset=utf-8',
        `username=${quoted(user)}`,
        `realm=${quoted(realm)}`,
        `nonce=${quoted(nonce)}`,
        `nc=${DIGEST_NONCE_COUNT}`,
        `cnonce=${quoted(cnonce)}`,
        `digest-uri=${quoted(uri)}`,
        'maxbuf=65536',
        `response=${computeDigestMd5Proof(digests, login, 'AUTHENTICATE')}`,
        'qop=auth',
      ].join(','),
    );
  }

  #verifyServerProof(login: DigestMd5ProofInput, directives: ReadonlyMap<string, string>): DigestMd5ClientStep {
    const proof = directives.get('rspauth');
    if (proof === computeDigestMd5Proof(this.#options.digests, login, '')) return { kind: 'done' };
    return refused(
      proof === undefined
        ? 'the server response has no rspauth value'
        : 'the server failed to prove that it knows the password',
    );
  }
}

const quoted = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`;
