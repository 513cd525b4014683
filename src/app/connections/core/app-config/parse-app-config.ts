/**
 * Extracts connection settings from an application's configuration, which the user has pasted, dropped or named on the
 * command line. docs/reference/connections.md lists the forms. Known keys give a definite answer. Anything
 * else is only a candidate, which the user must confirm.
 */

import { decodePropertiesFileLeniently, decodeTextFileLeniently } from '#core/values/text-file.ts';
import { parseEnsembleAddress, recognizeEnsembleAddress } from './address.ts';
import {
  EMPTY_SETTINGS,
  findHostCheckSwitch,
  listClientSettingNames,
  listUnusedSecuritySettings,
  readClientSettings,
  type AppConnectionSettings,
} from './client-settings.ts';
import type { SyntaxProblem } from './documents.ts';
import { CANDIDATE_KEYS, ENSEMBLE_KEYS, type EnsembleKeys } from './ensemble-keys.ts';
import { matchEnsembleKeys, readEnsembles, type SettingReader } from './find-ensembles.ts';
import { extractJaasSections } from './jaas-sections.ts';
import { readJaasLogin, type JaasLogin } from './jaas.ts';
import { PlaceholderExpander } from './placeholders.ts';
import { readSections, TreeTooLargeError, type Section } from './sections.ts';
import { toLocalNames, type Setting } from './setting-lines.ts';
import { normalizeSettingName } from './tls-settings-filter.ts';
import { readZooCfgClientAddresses, ZOO_CFG_ADDRESS_NAMES } from './zoo-cfg.ts';

export const MAX_APP_CONFIG_BYTES = 2 * 1024 * 1024;
const MAX_ADDRESS_KEYS = 200;
const PROPERTIES_FILE_NAME = /\.(?:properties|cfg)$/i;
const NOTHING_FOUND = { kind: 'nothingFound' } as const;

export type AppConfigProblem = SyntaxProblem | { readonly kind: 'tooLarge' | 'notUtf8' | 'hasNul' | 'nothingFound' };

export type AppConfig =
  | AppConfigProblem
  | {
      /** Candidates must not be used before the user has confirmed one, even if there is only one. */
      readonly kind: 'found' | 'candidates';
      /** One entry for each ensemble. A text with only TLS or login settings has one entry without an address. */
      readonly ensembles: readonly [AppConnectionSettings, ...AppConnectionSettings[]];
      /** Set if the ensembles are only candidates because the text is malformed. */
      readonly problem?: SyntaxProblem;
    };

export interface AppConfigOptions {
  /** The values of placeholders. As in Spring, they override the settings in the text. */
  readonly env?: Variables;
  /** Set if only the TLS and login settings are needed. */
  readonly skipsCandidates?: boolean;
}

type SectionConnection = AppConnectionSettings & { readonly section: Section };
type Variables = Readonly<Record<string, string | undefined>>;

/** What applies to every ensemble of a text. */
interface TextContext {
  readonly all: readonly Setting[];
  readonly others: readonly Setting[];
  /** The settings that profiles and fragments inherit. */
  readonly inherited: readonly Setting[];
  readonly login: JaasLogin | null;
  readonly env: Variables;
}

/**
 * Like `parseAppConfig`, for a file. Its comments and the settings that are not used may have any encoding, so the
 * caller must refuse the selected ensemble if it `isDamaged`.
 */
export function parseAppConfigFile(name: string, bytes: Uint8Array, options?: AppConfigOptions): AppConfig {
  if (bytes.length > MAX_APP_CONFIG_BYTES) return { kind: 'tooLarge' };
  const text = PROPERTIES_FILE_NAME.test(name) ? decodePropertiesFileLeniently(bytes) : decodeTextFileLeniently(bytes);
  if (text.includes('\0')) return { kind: 'hasNul' };

  const config = parseAppConfig(text, options);
  if (!('ensembles' in config)) return config;

  const [first, ...more] = config.ensembles;
  return { ...config, ensembles: [markDamage(first), ...more.map(markDamage)] };
}

const markDamage = (settings: AppConnectionSettings): AppConnectionSettings =>
  hasDamagedValue(settings) ? { ...settings, isDamaged: true } : settings;

function hasDamagedValue(settings: AppConnectionSettings): boolean {
  const { connectString, trustFile, certificateFile, digest, sasl, kerberos, secrets } = settings;
  return JSON.stringify([connectString, trustFile, certificateFile, digest, sasl, kerberos, secrets]).includes(
    '\ufffd',
  );
}

export function parseAppConfig(input: string, options: AppConfigOptions = {}): AppConfig {
  if (input.length > MAX_APP_CONFIG_BYTES) return { kind: 'tooLarge' };
  const text = input
    .replace(/^\ufeff+/, '')
    .replace(/\r\n?/g, '\n')
    // Text from web pages and chats can have Markdown's code fences, and non-breaking spaces as indentation.
    .replace(/^```\w*$/gm, '')
    .replace(/^[ \u00a0]+|:\u00a0/gm, (spaces) => spaces.replaceAll('\u00a0', ' '));
  const address = /^\s*(?:zk|zookeeper):\/\//i.test(text) ? parseEnsembleAddress(text) : recognizeEnsembleAddress(text);
  if (address !== null) return { kind: 'found', ensembles: [{ ...EMPTY_SETTINGS, ...address }] };
  try {
    return parseSettings(text, options);
  } catch (error) {
    if (error instanceof TreeTooLargeError) return { kind: 'tooLarge' };
    throw error;
  }
}

function parseSettings(text: string, { env = {}, skipsCandidates = false }: AppConfigOptions): AppConfig {
  const { sections: jaasSections, rest } = extractJaasSections(text);
  const { fragments, others, problem, ...list } = readSections(rest);
  const all = listSettings([...list.sections.values()]);
  // The documents without a profile come first, so that a profile that changes nothing is not listed.
  const sections = [...list.sections.values()].sort((a, b) => Number(a.isProfile) - Number(b.isProfile));
  const inherited = listSettings(sections.filter(({ isProfile }) => !isProfile));
  const context = { all, others, inherited, login: readJaasLogin(jaasSections, all), env };
  const hasUnusedJaas = context.login === null && jaasSections.length > 0;
  const toResult = (kind: 'found' | 'candidates', found: readonly AppConnectionSettings[]): AppConfig | null => {
    const [first, ...more] = found.map((each) => ({ ...each, hasUnusedJaas }));
    return first === undefined ? null : { kind, ensembles: [first, ...more], ...(problem && { problem }) };
  };

  const named = findConnections(sections, [], ENSEMBLE_KEYS, context);
  const unnamed = named.length > 0 ? null : readUnnamedConnections(context);
  const definite = problem === null ? toResult('found', unnamed?.definite ?? named) : null;
  if (definite !== null) return definite;
  const looseLines = { label: '', settings: [...others], isProfile: true };
  const candidates = skipsCandidates
    ? []
    : [
        ...findConnections(sections, [...fragments, looseLines], CANDIDATE_KEYS, context),
        ...(unnamed?.uncertain ?? []),
      ];
  const uncertain = toResult(
    'candidates',
    candidates.filter(({ line }) => line !== problem?.line),
  );
  if (uncertain !== null || problem !== null || unnamed === null) return uncertain ?? problem ?? NOTHING_FOUND;
  const { tls, sasl, kerberos, hostCheckSwitch, unresolved } = unnamed.client;
  const hasSettings = (tls ?? sasl ?? kerberos ?? hostCheckSwitch ?? unresolved[0]) !== undefined || hasUnusedJaas;
  return toResult('found', hasSettings ? [unnamed.client] : []) ?? NOTHING_FOUND;
}

const listSettings = (sections: readonly Section[]): Setting[] => sections.flatMap(({ settings }) => settings);
const indexSettings = (settings: readonly Setting[]): Map<string, Setting> =>
  new Map(settings.map((setting) => [normalizeSettingName(setting.name), setting]));
/** Maps the local name of each setting in braces to its full name. Both are normalized. */
const indexLocalNames = (settings: readonly Setting[]): Map<string, string> =>
  new Map(settings.map(({ name, localName = name }) => [normalizeSettingName(localName), normalizeSettingName(name)]));

function findConnections(
  sections: readonly Section[],
  fragments: readonly Section[],
  table: readonly EnsembleKeys[],
  { all, others, inherited, login, env }: TextContext,
): AppConnectionSettings[] {
  const found: SectionConnection[] = [];
  let addressKeys = 0;
  for (const [position, section] of [...sections, ...fragments].entries()) {
    const isFragment = position >= sections.length;
    const inherit = (): readonly Setting[] =>
      section.isProfile ? [...inherited, ...section.settings] : section.settings;
    const matches = matchEnsembleKeys(isFragment ? section.settings : inherit(), table);
    addressKeys += matches.length + Number(section.isProfile && !isFragment);
    if (addressKeys > MAX_ADDRESS_KEYS) throw new TreeTooLargeError();
    if (matches.length === 0) continue;
    const index = indexSettings(inherit());
    const localNames = indexLocalNames(inherit());
    const clientNames = listClientSettingNames(inherit());
    const usage = { used: new Set<string>(), referenced: new Set<string>() };
    const inSection = matches.flatMap((match) => {
      const reader = createSettingReader(index, env, usage, localNames);
      const ensembles = readEnsembles(match, reader);
      if (found.length + ensembles.length > MAX_ADDRESS_KEYS) throw new TreeTooLargeError();
      const client = readClientSettings(clientNames, reader, login);
      const { name = '', localName, line = null } = match.settings.at(0) ?? {};
      const key = match.keys.hasKeyPerHost ? name.replace(/(?:\.node[^.]*|\[\d+\])\.host$/i, '') : name;
      return ensembles.map((ensemble, at) => ({
        ...reader.complete({ ...client, ...ensemble, tls: ensemble.tls ?? client.tls }, all.length + others.length),
        key: ensembles.length > 1 ? `${key}[${at}]` : key,
        aliases: localName === undefined ? [] : [localName],
        line,
        section: isFragment ? { ...section, isProfile: false } : section,
        prefix: match.prefix,
      }));
    });
    // A key such as `zookeeper.address` may hold only the host for another key's placeholder.
    const complete = inSection.filter(({ key }) => !usage.referenced.has(normalizeSettingName(key)));
    for (const { prefix, ...connection } of complete.length > 0 ? complete : inSection)
      found.push({
        ...connection,
        unusedSecurity: listUnusedSecuritySettings(index, prefix, usage.used, login),
        hostCheckSwitch: findHostCheckSwitch(index),
      });
  }
  const distinct = mergeDuplicates(found);
  return distinct.map(({ section: { label, isProfile }, ...connection }) => {
    const isAmbiguous = distinct.some(({ key, section }) => key === connection.key && section.label !== label);
    return label !== '' && (isAmbiguous || isProfile)
      ? { ...connection, key: `${label}/${connection.key}` }
      : connection;
  });
}

/** Merges the keys that name the same ensemble, unless they have different credentials. */
function mergeDuplicates(found: readonly SectionConnection[]): SectionConnection[] {
  const getTarget = ({ connectString, unresolved, tls, trustFile, certificateFile }: SectionConnection): string =>
    JSON.stringify([connectString ?? unresolved, tls === true, trustFile, certificateFile]);
  const distinct = new Map<string, SectionConnection>();
  for (const connection of found) {
    const target = getTarget(connection);
    const source =
      connection.digest === null
        ? found.find((other) => other.digest !== null && getTarget(other) === target)
        : undefined;
    const id = JSON.stringify([target, (source ?? connection).digest]);
    const first = distinct.get(id) ?? source ?? connection;
    const { key, section } = connection;
    distinct.set(id, { ...first, aliases: [...first.aliases, section.label === '' ? key : `${section.label}/${key}`] });
  }
  return [...distinct.values()];
}

/** Reads a text that has no address key: a zoo.cfg, command lines, lines with servers, or only TLS and login settings. */
function readUnnamedConnections({ others, login, env, ...context }: TextContext) {
  // A zoo.cfg can be enclosed in braces, as in the template of a Nomad job.
  const local = toLocalNames(context.all);
  const all = readZooCfgClientAddresses(local) === null ? context.all : local;

  const index = indexSettings(all);
  const usage = { used: new Set<string>(), referenced: new Set<string>() };
  const reader = createSettingReader(index, env, usage);
  const settings = readClientSettings(listClientSettingNames(all), reader, login);

  const cluster = readZooCfgClientAddresses(all);
  const clusterKeys = cluster === null ? 0 : all.filter(({ name }) => ZOO_CFG_ADDRESS_NAMES.test(name)).length;

  const lines = others.flatMap(({ name, value, line }) => {
    const address = recognizeEnsembleAddress(SERVER_OPTION.exec(value)?.[1] ?? value);
    return address === null ? [] : [{ ...address, key: name, line, text: value }];
  });
  const addressKeys = clusterKeys + (lines.length > 0 ? 1 : 0);
  const client = reader.complete(
    {
      ...settings,
      unusedSecurity: listUnusedSecuritySettings(index, '', usage.used, login),
      hostCheckSwitch: findHostCheckSwitch(index),
    },
    all.length + others.length - addressKeys,
  );

  const distinct = [...new Map(lines.map((each) => [each.connectString, each])).values()];
  if (distinct.length > MAX_ADDRESS_KEYS) throw new TreeTooLargeError();
  const found = distinct.map(({ text: _text, ...address }) => ({ ...client, ...address }));

  if (cluster !== null) {
    const tls = client.tls ?? (cluster.secure || null);
    return { client, definite: [{ ...client, connectString: cluster.connectString, tls }], uncertain: [] };
  }

  // Among unrelated lines, an address can be that of any service. So can the value of another program's `--server`.
  const isAlone = client.ignored < lines.length && lines.every(({ text }) => !/^[^-].*\s-/.test(text));
  if (!isAlone && !lines.some(({ text }) => /zookeeper|zk|solr|:218\d\b/i.test(text)))
    return { client, definite: [], uncertain: found };
  const definite = found.map((each) => ({ ...each, key: found.length > 1 ? each.connectString : '' }));
  return { client, definite, uncertain: [] };
}

/** Matches the connect string in a command line. */
const SERVER_OPTION = /(?:^|\s)(?:--?server|--?zookeeper|--?zk-?host|-z)[\s=]+["']?([^\s"']+)/i;

/** @param usage Receives the normalized names of the settings that are read, and of those that placeholders refer to. */
function createSettingReader(
  index: ReadonlyMap<string, Setting>,
  env: Variables,
  usage: Readonly<Record<'used' | 'referenced', Set<string>>>,
  localNames?: ReadonlyMap<string, string>,
) {
  const used = new Set<string>();
  const use = (wanted: string): Setting | undefined => {
    const name = index.has(wanted) ? wanted : (localNames?.get(wanted) ?? wanted);
    if (index.has(name)) for (const names of [used, usage.used]) names.add(name);
    return index.get(name);
  };
  const placeholders = new PlaceholderExpander((name) => {
    const normalized = normalizeSettingName(name);
    const variable = [name, normalized.toUpperCase().replaceAll('.', '_')].find((each) => Object.hasOwn(env, each));
    usage.referenced.add(normalized);
    // The variable in `${?HOST}` is not the `host` of some object.
    const isOtherName = !index.has(normalized) && index.get(localNames?.get(normalized) ?? '')?.localName !== name;
    const setting = isOtherName ? undefined : use(normalized);
    const value = variable === undefined ? undefined : env[variable];
    return value === undefined ? setting : { value };
  });
  const read: SettingReader['read'] = (name) => {
    const setting = use(name);
    return (setting && placeholders.expand(setting)) || undefined;
  };
  /** Adds what was recorded while reading. `total` is the number of settings and lines in the text. */
  const complete = (connection: AppConnectionSettings, total: number): AppConnectionSettings => ({
    ...connection,
    unresolved: [...new Set([...connection.unresolved, ...placeholders.unresolved])],
    defaulted: [...new Set(placeholders.defaulted)],
    verbatim: [...new Set([...connection.verbatim, ...placeholders.verbatim])],
    ignored: total - used.size,
  });
  return { placeholders, read, complete };
}
