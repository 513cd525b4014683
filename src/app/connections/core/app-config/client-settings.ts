/** Reads the TLS, Kerberos and timeout settings of ZooKeeper's Java client, also under the names that Kafka uses. */

import type { DigestCredentials } from './address.ts';
import { isOn, type SettingReader } from './find-ensembles.ts';
import type { JaasLogin, PartialKerberosSettings } from './jaas.ts';
import { UNKNOWN } from './placeholders.ts';
import type { Setting } from './setting-lines.ts';
import { normalizeSettingName, dropNonZooKeeperTlsSettings } from './tls-settings-filter.ts';

/** What a configuration says about the connection to one ensemble. Null means that it says nothing. */
export interface AppConnectionSettings {
  /** Set if a value that the connection needs is not valid text in the file's encoding. */
  readonly isDamaged?: true;
  /** Identifies the ensemble within the configuration, such as `prod/dubbo.registry.address`. */
  readonly key: string;
  /** The line of the address, counted from 1. */
  readonly line: number | null;
  /** All keys that name this ensemble, each after the label of its section. */
  readonly aliases: readonly string[];
  readonly connectString: string | null;
  readonly tls: boolean | null;
  readonly trustFile: string | null;
  readonly certificateFile: string | null;
  readonly digest: DigestCredentials | null;
  readonly sasl: { readonly user: string } | null;
  readonly kerberos: PartialKerberosSettings | null;
  readonly sessionTimeoutMs: number | null;
  readonly juteMaxBuffer: number | null;
  /** The passwords of the key store and the trust store, and the SASL password. */
  readonly secrets: Readonly<Partial<Record<'trustFile' | 'certificateFile' | 'sasl', string>>>;
  /** The placeholders without a value, and the names of encrypted settings. The user must supply these values. */
  readonly unresolved: readonly string[];
  /** The placeholders whose default was used. */
  readonly defaulted: readonly string[];
  /** The names of the credentials that look like variables, but were used as they are written. */
  readonly verbatim: readonly string[];
  /** The names of the login and TLS settings that seem to concern this ensemble, but were not applied. */
  readonly unusedSecurity: readonly string[];
  /** The name of the setting that turns off the check of the servers' host names. The caller applies or reports it. */
  readonly hostCheckSwitch: string | null;
  /** True if the text has JAAS sections, but no ZooKeeper login could be read from them. */
  readonly hasUnusedJaas: boolean;
  /** The number of settings and lines that say nothing about this connection. */
  readonly ignored: number;
}

type Draft = { -readonly [Name in keyof AppConnectionSettings]: AppConnectionSettings[Name] };

export const EMPTY_SETTINGS: AppConnectionSettings = {
  key: '',
  line: null,
  aliases: [],
  connectString: null,
  tls: null,
  trustFile: null,
  certificateFile: null,
  digest: null,
  sasl: null,
  kerberos: null,
  sessionTimeoutMs: null,
  juteMaxBuffer: null,
  secrets: {},
  unresolved: [],
  defaulted: [],
  verbatim: [],
  unusedSecurity: [],
  hostCheckSwitch: null,
  hasUnusedJaas: false,
  ignored: 0,
};

const parseNumber = (value: string): number | null => (/^\d{1,10}$/.test(value) ? Number(value) : null);

/**
 * The handler for each known setting. Patterns are matched against the normalized name, and the first match wins. Kafka
 * prefixes ZooKeeper's client settings with `zookeeper.`, and its Docker images add `KAFKA_` to environment variables.
 */
const SETTING_HANDLERS: readonly (readonly [RegExp, (draft: Draft, value: string) => void])[] = [
  [/client\.secure$|ssl\.client\.enable$/, (draft, value) => (draft.tls = isOn(value))],
  [/clientcnxnsocket$/, (draft, value) => (draft.tls ??= value.endsWith('Netty') ? null : false)],
  [/ssl\.truststore\.location$/, (draft, value) => (draft.trustFile = value)],
  [/ssl\.truststore\.password$/, (draft, value) => (draft.secrets = { ...draft.secrets, trustFile: value })],
  [/ssl\.keystore\.location$/, (draft, value) => (draft.certificateFile = value)],
  [/ssl\.keystore\.password$/, (draft, value) => (draft.secrets = { ...draft.secrets, certificateFile: value })],
  [
    /(zookeeper|zk)\.(client\.)?session\.timeout(\.ms)?$/,
    (draft, value) => {
      // Some products use this name for a number of seconds.
      const ms = parseNumber(value) ?? 0;
      if (ms >= 1_000) draft.sessionTimeoutMs = ms;
    },
  ],
  [
    /^zookeeper\.server\.principal$/,
    (draft, value) => {
      if (draft.sasl === null) draft.kerberos = { ...draft.kerberos, serverPrincipal: value };
    },
  ],
  // The next two settings also appear in configurations that do not use Kerberos. They therefore apply only if a
  // Kerberos login was already found.
  [
    /^zookeeper\.sasl\.client\.username$/,
    (draft, value) => (draft.kerberos &&= { serverPrincipal: value, ...draft.kerberos }),
  ],
  [/^java\.security\.krb5\.conf$/, (draft, value) => (draft.kerberos &&= { ...draft.kerberos, configFile: value })],
  [/^jute\.maxbuffer$/, (draft, value) => (draft.juteMaxBuffer = parseNumber(value))],
];

/** Matches the settings that the handlers know only by their whole name, whatever braces enclose them. */
const SYSTEM_PROPERTY = /^(?:jute|java|zookeeper[._](?:server|sasl))[._]/i;

/** Returns the normalized names of the settings that `readClientSettings` understands. */
export const listClientSettingNames = (settings: readonly Setting[]): string[] =>
  dropNonZooKeeperTlsSettings(settings)
    .map(({ name, localName = '' }) => normalizeSettingName(SYSTEM_PROPERTY.test(localName) ? localName : name))
    .filter((name) => SETTING_HANDLERS.some(([names]) => names.test(name)));

export function readClientSettings(
  names: readonly string[],
  reader: SettingReader,
  login: JaasLogin | null,
): AppConnectionSettings {
  const draft: Draft = { ...EMPTY_SETTINGS, ...login };
  for (const name of names) {
    const value = reader.read(name);
    if (value && !value.includes(UNKNOWN)) SETTING_HANDLERS.find(([pattern]) => pattern.test(name))?.[1](draft, value);
  }
  if (draft.trustFile !== null || draft.certificateFile !== null) draft.tls ??= true;
  return draft;
}

/**
 * The names and values that turn off the host name check: ZooKeeper's, and that of Kafka's ZooKeeper client. Kafka's key
 * without `zookeeper.`, or for a listener of that name, concerns its brokers.
 */
const HOST_CHECK_SWITCHES = [
  [/(?:^|\.)zookeeper\.ssl\.hostnameverification$/, /^false$/i],
  [/(?:^|(?<!listener\.name)\.)zookeeper\.ssl\.endpoint\.identification\.algorithm$/, /^$/],
] as const;

export function findHostCheckSwitch(index: ReadonlyMap<string, Setting>): string | null {
  const found = [...index].find(([name, { value }]) =>
    HOST_CHECK_SWITCHES.some(([names, values]) => names.test(name) && values.test(value.trim())),
  );
  return found?.[1].name ?? null;
}

const SECURITY_NAME = /ssl|tls|sasl|auth|digest|passw|pwd|user|keytab|principal|kerberos|jaas|cert|secure|\.key$/;
/** Matches the settings that need no counterpart, because Zooscope detects or negotiates their values. */
const NEGOTIATED_NAME = /store\.type$|protocols?$|cipher/;

/**
 * Returns the names of the login and TLS settings that mention ZooKeeper or are beside the address, and are switched on.
 *
 * @param prefix The normalized prefix of the address key.
 * @param used The normalized names of the settings that were applied.
 */
export function listUnusedSecuritySettings(
  index: ReadonlyMap<string, Setting>,
  prefix: string,
  used: ReadonlySet<string>,
  login: JaasLogin | null,
): string[] {
  const isRelated = (name: string): boolean =>
    /zookeeper|zk/.test(name) ||
    (prefix !== '' && name.startsWith(prefix)) ||
    (name === 'java.security.auth.login.config' && login === null);
  return [...index]
    .filter(([name]) => !used.has(name) && SECURITY_NAME.test(name) && isRelated(name) && !NEGOTIATED_NAME.test(name))
    .filter(([name]) => name !== 'zookeeper.sasl.clientconfig' || login === null)
    .flatMap(([, { name, value }]) => (/^(?:false|no|off|none|0|)$/i.test(value) ? [] : [name]));
}
