/** How a connection reaches its servers, and as whom, besides the credentials of `auth`: TLS, SASL, Kerberos, SSH, Kubernetes, addresses. */

import * as v from 'valibot';
import { DNS_LABEL } from '../../core/model/cluster-names.ts';
import { SERVER_PRINCIPAL } from '../../core/model/principal.ts';

/** An absolute path on the machine of the host. */
const File = v.pipe(v.string(), v.minLength(1));

export const TlsAccess = v.object({
  /** Authorities to trust: PEM, PKCS#12 or JKS. Null: the system's. */
  trustFile: v.nullable(File),
  /** One's own certificate, and its key unless that has a file of its own: PEM, PKCS#12 or JKS. */
  certificateFile: v.nullable(File),
  keyFile: v.nullable(File),
  /** Certificates that a person takes although they do not fit: each for one server. */
  accepted: v.array(v.object({ server: v.string(), fingerprint: v.string() })),
});
export type TlsAccess = v.InferOutput<typeof TlsAccess>;

export const SaslAccess = v.object({ mechanism: v.picklist(['DIGEST-MD5']), user: v.pipe(v.string(), v.minLength(1)) });
export type SaslAccess = v.InferOutput<typeof SaslAccess>;

/** It is handed to another program. */
const Argument = v.pipe(v.string(), v.regex(/^\P{Cc}{1,4096}$/u));

export const KerberosAccess = v.object({
  /** Who logs in. Null: whose ticket it is, or the first of the keytab. */
  principal: v.nullable(Argument),
  /** Null: the ticket cache. */
  keytab: v.nullable(Argument),
  /** `service[/host][@REALM]`. Null: `zookeeper` at each server's host. */
  serverPrincipal: v.nullable(v.pipe(v.string(), v.regex(SERVER_PRINCIPAL))),
  /** A krb5.conf. Null: the system's. */
  configFile: v.nullable(Argument),
});
export type KerberosAccess = v.InferOutput<typeof KerberosAccess>;

/** Each is null for what kubectl takes by itself. */
export const KubernetesAccess = v.object({
  context: v.nullable(Argument),
  namespace: v.nullable(v.pipe(v.string(), v.regex(DNS_LABEL))),
  kubeconfig: v.nullable(Argument),
});
export type KubernetesAccess = v.InferOutput<typeof KubernetesAccess>;

export const SshAccess = v.object({
  /** As `ssh` takes it: `[user@]host`, or a name of ~/.ssh/config. */
  destination: v.pipe(v.string(), v.trim(), v.minLength(1), v.regex(/^[^\s-]\S*$/)),
  /** Null: what ~/.ssh/config says, else 22. */
  port: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535))),
});
export type SshAccess = v.InferOutput<typeof SshAccess>;

/** Where a server is that this machine does not know, or knows elsewhere, by the name that the ensemble has for it. */
export const KnownAddress = v.object({
  /** `host`, or `host:port` for one port alone. */
  name: v.pipe(v.string(), v.minLength(1)),
  /** `host`, or `host:port` where the port is another one, too. */
  address: v.pipe(v.string(), v.minLength(1)),
});
export type KnownAddress = v.InferOutput<typeof KnownAddress>;

export const Access = v.object({
  tls: v.nullable(TlsAccess),
  sasl: v.nullable(SaslAccess),
  ssh: v.nullable(SshAccess),
  addresses: v.array(KnownAddress),
  /** In the place of `sasl`. */
  kerberos: v.optional(KerberosAccess),
  /** In the place of `ssh`. */
  kubernetes: v.optional(KubernetesAccess),
});
export type Access = v.InferOutput<typeof Access>;

/** Nothing but TCP. */
export const direct = (): Access => ({ tls: null, sasl: null, ssh: null, addresses: [] });

/** Whether the names of its servers are those of another network. */
export const isTunnelled = ({ ssh, kubernetes }: Access): boolean => ssh !== null || kubernetes !== undefined;

/** Tells one cluster and namespace from another; undefined outside of Kubernetes. */
export const networkOf = ({ kubernetes }: Access): string | undefined =>
  kubernetes && JSON.stringify([kubernetes.kubeconfig, kubernetes.context, kubernetes.namespace]);

/** What a TLS handshake showed (model/certificate.ts). */
export const CertificateReportShape = v.object({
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
  problem: v.nullable(v.picklist(['name', 'expired', 'notYetValid', 'untrusted', 'selfSigned', 'other'])),
  accepted: v.boolean(),
});

/** Passwords that belong to the access: of the three files, of the SASL user, and for SSH. */
export const ACCESS_SECRETS = ['trustFile', 'certificateFile', 'keyFile', 'sasl', 'ssh'] as const;
export const AccessSecretName = v.picklist(ACCESS_SECRETS);
export type AccessSecretName = v.InferOutput<typeof AccessSecretName>;
