/**
 * Whatever somebody pastes for the servers of a connection: a connect string, a URL, zoo.cfg, a line or the whole of
 * Kafka's, Solr's, HBase's, Dubbo's or ZooKeeper's client settings, jaas.conf. Takes what it understands and tells what
 * it took. Pure. Must hold: nothing is guessed; a text without servers, TLS or JAAS sections gives null.
 */

import { readConnectString } from '../../../../core/model/connect-string.ts';
import { extractJaasSections } from './jaas-sections.ts';
import { readJaasLogin, type PastedKerberos } from './jaas.ts';
import { serversOfZooCfg } from './zoo-cfg.ts';
import { readSettings, type Setting } from './settings-text.ts';
import { plainName, withoutOthersTls } from './whose-tls.ts';

export interface Pasted {
  readonly connectString: string | null;
  /** Whether the text turns TLS on or off; null: it does not say. */
  readonly tls: boolean | null;
  readonly trustFile: string | null;
  readonly certificateFile: string | null;
  readonly keyFile: string | null;
  readonly sasl: { readonly user: string } | null;
  readonly kerberos: PastedKerberos | null;
  readonly sessionTimeoutMs: number | null;
  readonly juteMaxBuffer: number | null;
  /** Passwords that stood in the text: of the files, and of the user. */
  readonly secrets: Readonly<Partial<Record<'trustFile' | 'certificateFile' | 'sasl', string>>>;
  /** References to Java system properties in a JAAS login, which the user has to fill in. */
  readonly unresolved: readonly string[];
  /** The text has JAAS sections, but no login for ZooKeeper could be read from them. */
  readonly hasUnusedJaas: boolean;
  /** Lines that are not for a connection. */
  readonly ignored: number;
}

type Draft = { -readonly [Name in keyof Pasted]: Pasted[Name] };

const NOTHING: Pasted = {
  connectString: null,
  tls: null,
  trustFile: null,
  certificateFile: null,
  keyFile: null,
  sasl: null,
  kerberos: null,
  sessionTimeoutMs: null,
  juteMaxBuffer: null,
  secrets: {},
  unresolved: [],
  hasUnusedJaas: false,
  ignored: 0,
};

const isOn = (value: string): boolean => /^(true|yes|on|1)$/i.test(value);
const numberIn = (value: string): number | null => (/^\d{1,10}$/.test(value) ? Number(value) : null);

/**
 * What each setting means, by its name in small letters with dots for `_` and `-`; the first that fits counts. Kafka has
 * `zookeeper.` before the names of ZooKeeper's own client, the environment of its images `KAFKA_`.
 */
const MEANINGS: readonly (readonly [RegExp, (draft: Draft, value: string) => void])[] = [
  [
    /(^|\.)(zookeeper|zk)\.?(connect|connection|servers|hosts?|urls?|address(es)?|connect\.string|connection\.string|endpoints?)$|^dubbo\.registry\.address$|^zkhost$/,
    (draft, value) => {
      draft.connectString = connectStringIn(value) ?? draft.connectString;
    },
  ],
  [/client\.secure$|ssl\.client\.enable$/, (draft, value) => (draft.tls = isOn(value))],
  [/clientcnxnsocket$/, (draft, value) => (draft.tls ??= value.endsWith('Netty') ? null : false)],
  [/ssl\.truststore\.location$/, (draft, value) => (draft.trustFile = value)],
  [/ssl\.truststore\.password$/, (draft, value) => (draft.secrets = { ...draft.secrets, trustFile: value })],
  [/ssl\.keystore\.location$/, (draft, value) => (draft.certificateFile = value)],
  [/ssl\.keystore\.password$/, (draft, value) => (draft.secrets = { ...draft.secrets, certificateFile: value })],
  [/(zookeeper|zk)\.session\.timeout(\.ms)?$/, (draft, value) => (draft.sessionTimeoutMs = numberIn(value))],
  [
    /^zookeeper\.server\.principal$/,
    (draft, value) => {
      if (draft.sasl === null) draft.kerberos = { ...draft.kerberos, serverPrincipal: value };
    },
  ],
  // These two stand in the settings of many who do not log in to ZooKeeper by Kerberos.
  [
    /^zookeeper\.sasl\.client\.username$/,
    (draft, value) => (draft.kerberos &&= { serverPrincipal: value, ...draft.kerberos }),
  ],
  [/^java\.security\.krb5\.conf$/, (draft, value) => (draft.kerberos &&= { ...draft.kerberos, configFile: value })],
  [/^jute\.maxbuffer$/, (draft, value) => (draft.juteMaxBuffer = numberIn(value))],
];

/** Reads a pasted text. @returns null when there is nothing in it for a connection */
export function readPasted(text: string): Pasted | null {
  const plain = connectStringIn(text);
  if (plain !== null) return { ...NOTHING, connectString: plain };
  const { sections, rest } = extractJaasSections(text);
  const { settings, others } = readSettings(rest);
  const login = readJaasLogin(sections, settings);
  const draft: Draft = { ...NOTHING, ...login, hasUnusedJaas: login === null && sections.length > 0 };
  const known = withoutOthersTls(settings).filter((setting) => understood(draft, setting));
  const cluster = serversOfZooCfg(settings) ?? quorumOf(settings);
  if (cluster !== null) {
    draft.connectString ??= cluster.connectString;
    if (cluster.secure) draft.tls ??= true;
  }
  const inLines = others.map((line) => connectStringIn(line) ?? serverOption(line));
  draft.connectString ??= inLines.find((found) => found !== null) ?? null;
  if (draft.trustFile !== null || draft.certificateFile !== null) draft.tls ??= true;
  draft.ignored =
    settings.length - known.length + inLines.filter((found) => found === null).length - (cluster?.lines ?? 0);
  const empty = draft.connectString === null && draft.tls === null && draft.sasl === null && draft.kerberos === null;
  // A jaas.conf holds passwords, so it must not end up in the field for the servers.
  return empty && !draft.hasUnusedJaas ? null : draft;
}

function understood(draft: Draft, { name, value }: Setting): boolean {
  const plain = plainName(name);
  const meaning = MEANINGS.find(([names]) => names.test(plain));
  meaning?.[1](draft, value);
  return meaning !== undefined;
}

/** HBase's quorum: hosts, and one port for all of them. */
function quorumOf(settings: readonly Setting[]): { connectString: string; secure: boolean; lines: number } | null {
  const find = (name: string): string | undefined => settings.find((setting) => setting.name === name)?.value;
  const quorum = find('hbase.zookeeper.quorum');
  if (quorum === undefined) return null;
  const port = find('hbase.zookeeper.property.clientPort');
  const hosts = quorum
    .split(',')
    .map((host) => (host.includes(':') || port === undefined ? host.trim() : `${host.trim()}:${port}`));
  const connectString = connectStringIn(hosts.join(','));
  return connectString === null ? null : { connectString, secure: false, lines: port === undefined ? 1 : 2 };
}

/** The servers behind `-server`, `--zookeeper`, `-z` of a command line. */
function serverOption(line: string): string | null {
  const found = /(?:^|\s)(?:--?server|--?zookeeper|--?zk-?host|-z)[\s=]+["']?([^\s"']+)/i.exec(line);
  return found === null ? null : connectStringIn(found[1] ?? '');
}

/** The connect string that a text is, as every client reads it. A word with a dot, or a sentence, is none. */
export function connectStringIn(text: string): string | null {
  // Who logs in by a URL is not for the servers' field.
  const read = readConnectString(text.replace(/^(\s*\w+:\/\/)[^@/\s]*@/, '$1'));
  if (!read.ok) return null;
  // Somewhere a port or an address has to stand.
  const certain = /:\d+(,|\/|$)|^localhost|\d+\.\d+\.\d+\.\d+|^[\w-]+(\.[\w-]+){2,}(,|\/|$)/i.test(read.text);
  return certain && !/\s/.test(read.text) ? read.text : null;
}
