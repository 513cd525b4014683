/** Kerberos by the system's GSSAPI or SSPI, through the optional package `kerberos`. */

import { join } from 'node:path';
import { UsageError } from '../../core/model/errors.ts';
import type { Kerberos, KerberosAccess, KerberosIdentity } from '../../app/service/access-ports.ts';
import { credentialsOf } from './gss-environment.ts';
import { GssExchange, type KerberosFiles } from './gss-exchange.ts';
import { missingLibrary, NO_TICKET, TICKET_EXPIRED } from './gss-failures.ts';
import { GssProcess, KDC_TIMEOUT_MS } from './gss-process.ts';
import { readTicket } from './ticket-cache.ts';

const PROCESS_START_MS = 3_000;
const NOBODY: KerberosIdentity = { principals: [], untilMs: null, problem: null };

/** Nothing is loaded or started before it is used. @param root the folder of the built app */
export function nodeKerberos(root: string): Kerberos {
  const files = { root, entry: join(root, 'out', 'main', 'kerberos.js') };
  return {
    login(access, foreignNames) {
      let user = access.principal ?? '';
      return {
        mechanism: 'GSSAPI',
        get user() {
          return user;
        },
        extraMs: KDC_TIMEOUT_MS + PROCESS_START_MS,
        begin: ({ host }) =>
          new GssExchange({ ...files, access, host, foreignNames, onUser: (principal) => (user = principal) }),
      };
    },
    identity: (access) =>
      identityOf(access, files).catch((error: unknown) => {
        if (error instanceof UsageError) return { ...NOBODY, problem: error.message };
        throw error;
      }),
  };
}

async function identityOf(access: KerberosAccess, { entry, root }: KerberosFiles): Promise<KerberosIdentity> {
  const { env, principals } = await credentialsOf(access);
  const library = new GssProcess(entry, env);
  const start = await library.started.finally(() => library.close());
  if (start.kind === 'missing') return { ...NOBODY, problem: missingLibrary(start.message, root) };
  if (access.keytab !== null) return { ...NOBODY, principals };
  const ticket = await readTicket(env);
  if (ticket === 'unknown') return NOBODY;
  if (ticket === 'none') return { ...NOBODY, problem: NO_TICKET };
  const { principal, untilMs } = ticket;
  // The ticket of somebody else may lie in another cache of the collection.
  if (access.principal !== null && ![principal, principal.split('@')[0]].includes(access.principal)) return NOBODY;
  return {
    principals: [principal],
    untilMs,
    problem: untilMs !== null && untilMs < Date.now() ? TICKET_EXPIRED : null,
  };
}
