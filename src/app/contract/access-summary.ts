/** How a connection gets to its servers, in names that are the same in every language. */

import type { ProfileDraft } from './connections.ts';

/** One text for each way and login, with every file of this machine that it would use. */
export function accessSummary({ access, auth }: Pick<ProfileDraft, 'access' | 'auth'>): string[] {
  const { tls, sasl, ssh, kerberos, kubernetes, addresses } = access;
  const parts = [
    ssh && ['SSH', ssh.port === null ? ssh.destination : `${ssh.destination}:${ssh.port}`],
    kubernetes && ['Kubernetes', kubernetes.context, kubernetes.namespace, kubernetes.kubeconfig],
    tls && ['TLS', tls.trustFile, tls.certificateFile, tls.keyFile],
    sasl && ['SASL', sasl.user],
    kerberos && ['Kerberos', kerberos.principal, kerberos.keytab, kerberos.serverPrincipal, kerberos.configFile],
    ...auth.map(({ scheme, user }) => [scheme, user]),
    ...addresses.map(({ name, address }) => [name, '=', address]),
  ];
  return parts.flatMap((words) => words?.filter((word) => word !== null && word !== '').join(' ') ?? []);
}
