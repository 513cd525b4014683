/**
 * Defines how a connection reaches its servers and authenticates: TLS, SASL, Kerberos, SSH, Kubernetes, a proxy and
 * address overrides. Credentials for addAuth are stored separately, in the profile's `auth`.
 */

import * as v from 'valibot';
import { DNS_LABEL_PATTERN } from '#core/model/kubernetes-names.ts';
import { SERVER_PRINCIPAL_PATTERN } from '#core/model/kerberos-principal.ts';
import { PROXY_HOST_PATTERN, PROXY_PROTOCOLS, PROXY_USER_PATTERN } from '#core/model/proxy-url.ts';

/** An absolute path on the machine that runs the backend. */
const FilePathSchema = v.pipe(v.string(), v.minLength(1));

export const TlsConnectionSettings = v.object({
  /** The file of trusted CA certificates (PEM, PKCS#12 or JKS). Null selects the system's trust store. */
  trustFile: v.nullable(FilePathSchema),
  /** The client certificate file (PEM, PKCS#12 or JKS). It also contains the private key unless `keyFile` is set. */
  certificateFile: v.nullable(FilePathSchema),
  keyFile: v.nullable(FilePathSchema),
  /** Server certificates that the user accepted although they failed validation. Each applies to one server. */
  accepted: v.array(v.object({ server: v.string(), fingerprint: v.string() })),
});
export type TlsConnectionSettings = v.InferOutput<typeof TlsConnectionSettings>;

export const SaslLoginSettings = v.object({
  mechanism: v.picklist(['DIGEST-MD5']),
  user: v.pipe(v.string(), v.minLength(1)),
});
export type SaslLoginSettings = v.InferOutput<typeof SaslLoginSettings>;

/** A value that is passed to an external program, so it must not contain control characters. */
const ProgramArgumentSchema = v.pipe(v.string(), v.regex(/^\P{Cc}{1,4096}$/u));

export const KerberosLoginSettings = v.object({
  /** The client principal. Null selects the principal of the cached ticket, or the first one in the keytab. */
  principal: v.nullable(ProgramArgumentSchema),
  /** The keytab file. Null selects the ticket cache. */
  keytab: v.nullable(ProgramArgumentSchema),
  /** The server principal, as `service[/host][@REALM]`. Null selects `zookeeper` with each server's host name. */
  serverPrincipal: v.nullable(v.pipe(v.string(), v.regex(SERVER_PRINCIPAL_PATTERN))),
  /** The path of a krb5.conf file. Null selects the system's file. */
  configFile: v.nullable(ProgramArgumentSchema),
});
export type KerberosLoginSettings = v.InferOutput<typeof KerberosLoginSettings>;

/** The settings for connecting through kubectl. A null field selects kubectl's default. */
export const KubectlTunnelSettings = v.object({
  context: v.nullable(ProgramArgumentSchema),
  namespace: v.nullable(v.pipe(v.string(), v.regex(DNS_LABEL_PATTERN))),
  kubeconfig: v.nullable(ProgramArgumentSchema),
});
export type KubectlTunnelSettings = v.InferOutput<typeof KubectlTunnelSettings>;

const PortSchema = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535));

export const SshTunnelSettings = v.object({
  /** The destination as `ssh` accepts it: `[user@]host`, or a host alias from ~/.ssh/config. */
  destination: v.pipe(v.string(), v.trim(), v.minLength(1), v.regex(/^[^\s-]\S*$/)),
  /** The SSH port. Null selects the port in ~/.ssh/config, or else 22. */
  port: v.nullable(PortSchema),
});
export type SshTunnelSettings = v.InferOutput<typeof SshTunnelSettings>;

export const ProxySettings = v.object({
  protocol: v.picklist(PROXY_PROTOCOLS),
  host: v.pipe(v.string(), v.regex(PROXY_HOST_PATTERN)),
  port: PortSchema,
  /** Null if the proxy needs no login. */
  user: v.nullable(v.pipe(v.string(), v.regex(PROXY_USER_PATTERN))),
});
export type ProxySettings = v.InferOutput<typeof ProxySettings>;

/**
 * Maps a server's name to its address, for a name that this machine cannot resolve or resolves to the wrong address.
 */
export const AddressOverride = v.object({
  /**
   * The name to override, as the ensemble's configuration has it. Use `host` for all ports of that host, or `host:port`
   * for one port.
   */
  name: v.pipe(v.string(), v.minLength(1)),
  /** The address to connect to: `host`, or `host:port` if the port also differs. */
  address: v.pipe(v.string(), v.minLength(1)),
});
export type AddressOverride = v.InferOutput<typeof AddressOverride>;

export const AccessSettings = v.object({
  tls: v.nullable(TlsConnectionSettings),
  sasl: v.nullable(SaslLoginSettings),
  ssh: v.nullable(SshTunnelSettings),
  addresses: v.array(AddressOverride),
  /** The Kerberos login settings. They are used instead of `sasl`. */
  kerberos: v.optional(KerberosLoginSettings),
  /** The settings for connecting through kubectl. They are used instead of `ssh`. */
  kubernetes: v.optional(KubectlTunnelSettings),
  /** The SOCKS5 or HTTP proxy. It is used instead of `ssh` and `kubernetes`. */
  proxy: v.optional(ProxySettings),
});
export type AccessSettings = v.InferOutput<typeof AccessSettings>;

/** Returns the access settings for a plain TCP connection. */
export const createPlainTcpAccessSettings = (): AccessSettings => ({ tls: null, sasl: null, ssh: null, addresses: [] });

/**
 * Returns whether the connection goes through SSH, kubectl or a proxy. If so, its server names are resolved in the
 * remote network.
 */
export const usesTunnelOrProxy = ({ ssh, kubernetes, proxy }: AccessSettings): boolean =>
  ssh !== null || kubernetes !== undefined || proxy !== undefined;

/** Returns the host of an SSH destination, without the user. */
export const getSshHost = ({ destination }: SshTunnelSettings): string =>
  destination.replace(/^(?:.*@|ssh:\/\/)/, '').toLowerCase();

/** Identifies everything that decides which server a host name leads to. It is undefined for a direct connection. */
export function getNetworkKey({ proxy, kubernetes, ssh, addresses }: AccessSettings): string | undefined {
  const hop =
    (proxy && [proxy.host, proxy.port]) ??
    (kubernetes && [kubernetes.kubeconfig, kubernetes.context, kubernetes.namespace]) ??
    (ssh === null ? [] : ['ssh', getSshHost(ssh), ssh.port]);
  return hop.length + addresses.length === 0 ? undefined : JSON.stringify([...hop, ...addresses]);
}

/** The server's certificate chain and its validation result, as seen in a TLS handshake. */
export const CertificateReportSchema = v.object({
  host: v.string(),
  protocol: v.string(),
  chain: v.array(
    v.object({
      subject: v.string(),
      names: v.array(v.string()),
      issuer: v.string(),
      fromMs: v.number(),
      untilMs: v.number(),
      fingerprint: v.string(),
      pem: v.string(),
    }),
  ),
  problem: v.nullable(v.picklist(['name', 'expired', 'notYetValid', 'untrusted', 'selfSigned', 'weak', 'other'])),
  weakness: v.optional(
    v.object({ kind: v.picklist(['weakKey', 'weakDigest']), algorithm: v.string(), subject: v.string() }),
  ),
  accepted: v.boolean(),
});

/** The names of the passwords in the access settings: one for each TLS file, for SASL, SSH and the proxy. */
export const CONNECTION_PASSWORD_NAMES = ['trustFile', 'certificateFile', 'keyFile', 'sasl', 'ssh', 'proxy'] as const;
export const ConnectionPasswordName = v.picklist(CONNECTION_PASSWORD_NAMES);
export type ConnectionPasswordName = v.InferOutput<typeof ConnectionPasswordName>;
