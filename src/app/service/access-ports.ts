/** What connections need of this machine besides sockets: its Kerberos, its kubectl, its home directory. */

import type { CancelSignal } from '../../core/base/signal.ts';
import type { SaslLogin } from '../../core/client/sasl.ts';
import type { KerberosIdentity, KubeContext, KubeServers } from '../contract/access-lookups.ts';
import type { KerberosAccess, KubernetesAccess } from '../contract/access.ts';

export type { KerberosAccess, KerberosIdentity, KubeContext, KubernetesAccess, KubeServers };

export interface Kerberos {
  /** @param foreignNames this machine's DNS does not know the servers: their names count as they are written */
  login(access: KerberosAccess, foreignNames: boolean): SaslLogin;
  identity(access: KerberosAccess): Promise<KerberosIdentity>;
}

/** Both throw UsageError with a KubernetesCode, and CancelledError. */
export interface Kubernetes {
  contexts(access: KubernetesAccess, signal: CancelSignal): Promise<KubeContext[]>;
  servers(access: KubernetesAccess, signal: CancelSignal): Promise<KubeServers[]>;
}

export interface HomeFolder {
  /** A path that begins with `~/` as the system has it; any other as it is. */
  expand(path: string): string;
  /** The reverse. */
  abbreviate(path: string): string;
  /** @throws UsageError FileFailed, also for a file that is larger */
  read(path: string, bytesMax: number): Promise<Uint8Array>;
}

/** Each is left out by a host that has none. */
export interface AccessPorts {
  readonly kerberos?: Kerberos;
  readonly kubernetes?: Kubernetes;
  readonly home?: HomeFolder;
}
