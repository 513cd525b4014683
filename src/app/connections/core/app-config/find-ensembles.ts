/** Finds the ensembles that the settings of one section name, using the table of keys. */

import { MAX_CONNECT_STRING_LENGTH, tryParseConnectString } from '#core/model/connect-string.ts';
import {
  parseDigestCredentials,
  parseEnsembleAddress,
  recognizeEnsembleAddress,
  splitDubboAddresses,
  type DigestCredentials,
} from './address.ts';
import { ANY_KEY, type EnsembleKeys } from './ensemble-keys.ts';
import { UNKNOWN, type PlaceholderExpander } from './placeholders.ts';
import type { Setting } from './setting-lines.ts';
import { normalizeSettingName } from './tls-settings-filter.ts';

/** Reads the settings for one ensemble, and records which ones were used. */
export interface SettingReader {
  readonly placeholders: PlaceholderExpander;
  /** Returns the expanded value, which may contain `UNKNOWN`, or undefined if the setting is missing or empty. */
  read(normalizedName: string): string | undefined;
}

export interface EnsembleKeyMatch {
  readonly keys: EnsembleKeys;
  readonly prefix: string;
  readonly settings: Setting[];
}

export interface FoundEnsemble {
  /** Null if the address depends on a placeholder without a value. */
  readonly connectString: string | null;
  readonly digest: DigestCredentials | null;
  readonly tls: true | null;
}

/** The patterns of the keys backtrack, so they must not see the long lines of a file that is no configuration. */
const MAX_KEY_LENGTH = 300;

/** Matches a variable that only a template engine, Maven, Kubernetes or a shell can fill in. */
const TEMPLATE_VARIABLE = /\{\{|<%|(?:^|[/,:])(?:@[\w.-]+@|\$\(?[A-Z_]|%\w+%)/;

const OTHER_SCHEME = /^\s*(?!(?:zk|zookeeper|curator|dubbo):)[\w:]+:\/\//i;

export const isOn = (value: string): boolean => /^(true|yes|on|1)$/i.test(value);

/** Returns the settings that may name an ensemble. As in Java, the last value of a repeated key wins. */
export function matchEnsembleKeys(settings: readonly Setting[], table: readonly EnsembleKeys[]): EnsembleKeyMatch[] {
  const matches = new Map<string, EnsembleKeyMatch>();
  for (const setting of settings) {
    if (setting.name.length > MAX_KEY_LENGTH || setting.value.length > MAX_CONNECT_STRING_LENGTH) continue;
    const name = normalizeSettingName(setting.name);
    // A placeholder can hide the form of a value, but a row that matches every key has nothing else to go by.
    const fits = (keys: EnsembleKeys): boolean =>
      keys.value?.test(setting.value) !== false || (setting.value.includes('${') && keys.address !== ANY_KEY);
    const keys = table.find((row) => row.address.test(name) && fits(row));
    if (keys === undefined) continue;
    const prefix = keys.address.exec(name)?.[1] ?? '';
    const id = keys.hasKeyPerHost ? prefix : name;
    const match = (keys.hasKeyPerHost && matches.get(id)) || { keys, prefix, settings: [] };
    match.settings.push(setting);
    matches.set(id, match);
  }
  // ClickHouse reads <keeper> only if there is no <zookeeper>.
  for (const id of matches.keys()) if (id.endsWith('zookeeper.')) matches.delete(id.replace(/zoo(?=keeper\.$)/, ''));
  return [...matches.values()];
}

/** Returns the ensembles of one match. There are none if the key turns out to have another meaning. */
export function readEnsembles({ keys, prefix, settings }: EnsembleKeyMatch, reader: SettingReader): FoundEnsemble[] {
  const readRelated = (names: readonly string[] = [], base = prefix): string | undefined =>
    names.map((name) => reader.read(name.startsWith('/') ? name.slice(1) : base + name)).find(Boolean);
  const hosts = settings.map((setting) => {
    const name = normalizeSettingName(setting.name);
    const base = keys.hasKeyPerHost ? name.replace(/host$/, '') : prefix;
    const value = /^\$[A-Z_]\w*$/.test(setting.value)
      ? reader.placeholders.expand({ ...setting, value: `\${${setting.value.slice(1)}}` })
      : reader.read(name);
    return { value, port: readRelated(keys.port, base), isSecure: isOn(readRelated(keys.secure, base) ?? '') };
  });
  const text = hosts
    .map(({ value, port }) => (keys.hasKeyPerHost && value ? joinHostAndPort(value, port) : (value ?? '')))
    .join(',')
    // Unlike a password, an address cannot contain whitespace, so this is a comment.
    .replace(/\s#.*/s, '');
  const store = readRelated(keys.store) ?? (keys.hasDubboSyntax && /^(\w+):\/\//.exec(text)?.[1]);
  const isOtherStore = store !== undefined && !store.includes(UNKNOWN) && !/^(?:zookeeper|zk|curator)/i.test(store);
  const chroot = readRelated(keys.chroot) ?? '';
  const digest = readDigest(keys, readRelated);
  const tls = hosts.some(({ isSecure }) => isSecure) || null;
  const urls = text.split(/[|;]+(?=\s*\w+:\/\/)/);
  return (keys.hasDubboSyntax ? urls.flatMap(splitDubboAddresses) : urls).flatMap((part): FoundEnsemble[] => {
    const matched = keys.value?.exec(part.trim())?.[1] ?? (keys.value && !part.includes(UNKNOWN) ? '' : part);
    const value = keys.convert?.(matched) ?? matched;
    if (value.includes('://') ? OTHER_SCHEME.test(value) : isOtherStore) return [];
    const parse = keys.needsEvidentValue ? recognizeEnsembleAddress : parseEnsembleAddress;
    const address = /^(?:true|false|null|none|\d+)$/i.test(value) ? null : parse(value);
    const servers = keys.hasDubboSyntax ? address?.connectString.replace(/\/.*/, '') : address?.connectString;
    const full = (servers === undefined ? value : addDefaultPort(servers, hosts[0]?.port)) + chroot;
    const login = dropUnknownCredentials(address?.digest ?? digest);
    // Skipping an unknown address would select the file's other ensemble without asking.
    if (!keys.needsEvidentValue && (full.includes(UNKNOWN) || TEMPLATE_VARIABLE.test(full))) {
      if (!full.includes(UNKNOWN)) reader.placeholders.markUnresolved(settings[0]?.name ?? '');
      return [{ connectString: null, digest: login, tls }];
    }
    // For the same reason, an address that was not decoded is kept, so that the caller rejects it.
    if (!keys.needsEvidentValue && full.includes('\ufffd')) return [{ connectString: full, digest: login, tls }];
    const result = tryParseConnectString(full);
    return address !== null && result.ok ? [{ connectString: result.text, digest: login, tls }] : [];
  });
}

function joinHostAndPort(host: string, port: string | undefined): string {
  return `${host.includes(':') && !host.startsWith('[') ? `[${host}]` : host}:${port ?? '2181'}`;
}

function addDefaultPort(connectString: string, port: string | undefined): string {
  if (port === undefined || !(/^\d+$/.test(port) || port.includes(UNKNOWN))) return connectString;
  return connectString.replace(/^[^/]*/, (servers) =>
    servers
      .split(',')
      .map((server) => (/:\d+$/.test(server) ? server : `${server}:${port}`))
      .join(','),
  );
}

function readDigest(
  keys: EnsembleKeys,
  readRelated: (names?: readonly string[]) => string | undefined,
): DigestCredentials | null {
  const user = readRelated(keys.user);
  if (user) return { user, password: readRelated(keys.password) ?? null };
  // Storm has separate keys for the scheme and the credentials.
  const isSplit = readRelated(keys.auth?.map((name) => `${name}.scheme`)) === 'digest';
  const digest = isSplit ? readRelated(keys.auth?.map((name) => `${name}.payload`)) : readRelated(keys.digest);
  return parseDigestCredentials(digest ?? /^digest:(.*)/.exec(readRelated(keys.auth) ?? '')?.[1] ?? '');
}

function dropUnknownCredentials(digest: DigestCredentials | null): DigestCredentials | null {
  if (digest === null || digest.user.includes(UNKNOWN)) return null;
  return digest.password?.includes(UNKNOWN) ? { ...digest, password: null } : digest;
}
