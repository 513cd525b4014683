/**
 * The process of one Kerberos login. GSSAPI takes keytab, ticket cache and krb5.conf from the environment, and a call that
 * waits for a KDC cannot be cancelled: so each login has a process of its own. It answers once when it has begun, and then
 * each request.
 */

import type { Context } from 'kerberos';
import { errorMessage } from '../../core/base/thrown.ts';
import type { GssReply, GssRequest } from './gss-process.ts';

type Library = typeof import('kerberos');

/** The bit of RFC 4752 for "no security layer": ZooKeeper has none. */
const NO_LAYER = 1;
const OFFER_BYTES = 4;

let context: Context | undefined;

async function answer(library: Library, { target, principal, token }: GssRequest): Promise<GssReply> {
  context ??= await library.initializeClient(target, {
    principal,
    mechOID: library.GSS_MECH_OID_KRB5,
    flags: library.GSS_C_MUTUAL_FLAG,
  });
  if (!context.contextComplete) return { kind: 'token', token: (await context.step(token)) ?? '', user: null };
  const offer = await context.unwrap(token);
  const layers = atob(offer);
  if (layers.length !== OFFER_BYTES || (layers.charCodeAt(0) & NO_LAYER) === 0)
    return { kind: 'failed', message: 'the server demands a SASL security layer' };
  const user = context.username ?? '';
  return { kind: 'token', token: await context.wrap(offer, { user }), user };
}

const reply = (message: GssReply): void => void process.send?.(message);

// An orderly exit would wait for the thread that waits for the KDC.
process.once('disconnect', () => process.kill(process.pid, 'SIGKILL'));
try {
  const library = await import('kerberos');
  process.on('message', (request: GssRequest) => {
    answer(library, request).then(reply, (error: unknown) => reply({ kind: 'failed', message: errorMessage(error) }));
  });
  reply({ kind: 'ready' });
} catch (error) {
  reply({ kind: 'missing', message: errorMessage(error) });
}
