/** Reads the files of `--app-config` and `--client-config`, and merges their settings with the other options. */

import { createReadStream } from 'node:fs';
import { resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { getErrorMessage } from '#core/base/error-info.ts';
import { prefixMessage } from '#core/base/keyed-message.ts';
import { fileMessages } from '#core/messages/files.ts';
import { UsageError } from '#core/model/errors.ts';
import { localHomeDirectoryAccess } from '#platform/files/home-folder.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';
import type { AppConnectionSettings } from '../../core/app-config/client-settings.ts';
import {
  MAX_APP_CONFIG_BYTES,
  parseAppConfigFile,
  type AppConfig,
  type AppConfigProblem,
} from '../../core/app-config/parse-app-config.ts';
import type { ConnectionAccessArguments } from './access-options.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';

type DirectArguments = Extract<ConnectionAccessArguments, { connection: null }>;

export interface ConfigFileDeps {
  /** The values of the files' placeholders. */
  readonly env: EnvironmentVariables;
  readonly terminal: Terminal;
  /** Says in a prompt what the ensemble is for, if a command has two. */
  readonly role?: 'source' | 'target';
  /** Set if the settings become a saved connection, which always checks host names. */
  readonly isForApp?: boolean;
}

export interface MergedArguments extends Pick<
  AppConnectionSettings,
  'connectString' | 'digest' | 'secrets' | 'juteMaxBuffer'
> {
  readonly args: DirectArguments;
  /** Whether a server's certificate needs only to be signed by the CA file, whatever host it names. */
  readonly skipsHostCheck: boolean;
}

interface ConfigFile {
  readonly file: string;
  readonly settings: AppConnectionSettings;
}

/**
 * Options override `--client-config`, which overrides `--app-config`.
 *
 * @throws UsageError with the code FileFailed or BadOptions.
 */
export async function mergeConfigFiles(args: DirectArguments, deps: ConfigFileDeps): Promise<MergedArguments> {
  const { appConfig, appConfigKey, clientConfig } = args;
  const files: ConfigFile[] = [];
  let connectString: string | null = null;

  if (clientConfig !== undefined) {
    const key = appConfig === undefined ? appConfigKey : undefined;
    files.push({ file: clientConfig, settings: await readConfigFile(clientConfig, key, deps, true) });
  }
  if (appConfig !== undefined) {
    const settings = await readConfigFile(appConfig, appConfigKey, deps);
    connectString = settings.connectString ?? throwMissingAddress(appConfig, settings);
    files.push({ file: appConfig, settings });
  }

  let merged: MergedArguments = {
    args,
    connectString,
    digest: null,
    secrets: {},
    juteMaxBuffer: null,
    skipsHostCheck: false,
  };
  for (const { settings } of files) merged = addSettings(merged, settings);
  return { ...merged, skipsHostCheck: applyHostCheckSwitch(files, merged.args, deps) };
}

/**
 * Returns whether a file turns off the check of host names, and tells the user. That needs a CA file, because anyone
 * can get a certificate for some host from one of the system's CAs.
 */
function applyHostCheckSwitch(
  files: readonly ConfigFile[],
  { tls, ca }: DirectArguments,
  { terminal, isForApp = false }: ConfigFileDeps,
): boolean {
  const found = files.find(({ settings }) => settings.hostCheckSwitch !== null);
  if (found === undefined || !tls) return false;

  const warn = (text: string): void =>
    terminal.print(`zooscope: warning: ${found.file}: ${found.settings.hostCheckSwitch} ${text}\n`);
  if (isForApp) warn('is not applied, because the app always checks host names. You can accept a certificate there');
  else if (ca === null) warn('is not applied without a CA file, so host names are checked. Add --ca FILE to apply it');
  else warn(`turns off the check of host names, so any server with a certificate from ${ca} is trusted`);
  return !isForApp && ca !== null;
}

function throwMissingAddress(appConfig: string, settings: AppConnectionSettings): never {
  const advice = settings.unresolved.some((name) => /^\$[^:]*$/.test(name))
    ? 'Set that environment variable, or pass a connection string'
    : 'That value is a template, is encrypted or is stored elsewhere. Pass a connection string';
  throw new UsageError(
    'BadOptions',
    settings.key === ''
      ? `${appConfig} has no ZooKeeper address. To use its TLS and login settings, pass a connection string and --client-config`
      : `the address in ${appConfig} depends on ${settings.unresolved.join(', ')}. ${advice}`,
  );
}

/** Adds the settings that are still missing. A password is added only together with its file or user. */
function addSettings(merged: MergedArguments, settings: AppConnectionSettings): MergedArguments {
  const { args } = merged;
  const tls = args.tls || settings.tls === true;
  const toPath = (file: string | null | undefined): string | null =>
    file ? resolve(localHomeDirectoryAccess.expand(file)) : null;
  const ca = args.ca ?? (tls ? toPath(settings.trustFile) : null);
  const cert = args.cert ?? (tls ? toPath(settings.certificateFile) : null);
  const hasLogin = args.sasl !== null || args.kerberos !== undefined;
  const sasl = hasLogin ? args.sasl : (settings.sasl?.user ?? null);
  const kerberos = !hasLogin &&
    settings.kerberos !== null && {
      principal: settings.kerberos.principal || null,
      keytab: toPath(settings.kerberos.keytab),
      serverPrincipal: settings.kerberos.serverPrincipal ?? null,
      configFile: toPath(settings.kerberos.configFile),
    };
  const isAdded = { trustFile: ca !== args.ca, certificateFile: cert !== args.cert, sasl: sasl !== args.sasl };
  const secrets = Object.entries(settings.secrets).filter(([name]) => isAdded[name as keyof typeof isAdded]);
  return {
    ...merged,
    args: { ...args, tls, ca, cert, sasl, ...(kerberos && { kerberos }) },
    digest: merged.digest ?? settings.digest,
    secrets: { ...merged.secrets, ...Object.fromEntries(secrets) },
    juteMaxBuffer: merged.juteMaxBuffer ?? settings.juteMaxBuffer,
  };
}

async function readConfigFile(
  file: string,
  key: string | undefined,
  deps: ConfigFileDeps,
  skipsCandidates = false,
): Promise<AppConnectionSettings> {
  const { env, terminal } = deps;
  const bytes = await buffer(createReadStream(file, { end: MAX_APP_CONFIG_BYTES })).catch((error: unknown) => {
    throw new UsageError('FileFailed', `cannot read ${file}: ${getErrorMessage(error)}`);
  });
  const config = parseAppConfigFile(file, bytes, { env, skipsCandidates });
  if (config.kind === 'hasNul') throw new UsageError('BadOptions', prefixMessage(file, fileMessages.hasNul()));
  if (!('ensembles' in config)) throw new UsageError('BadOptions', `${file} ${describeProblem(config)}`);

  const settings = await selectEnsemble(file, config, key, deps);
  if (settings.isDamaged) {
    const source = settings.key === '' ? file : `${file}, in the settings for ${settings.key}`;
    throw new UsageError('BadOptions', prefixMessage(source, fileMessages.notUtf8()));
  }

  const warn = (text: string): void => terminal.print(`zooscope: warning: ${file}: ${text}\n`);
  if (settings.defaulted.length > 0) warn(`using the default for ${settings.defaulted.join(', ')}`);
  if (settings.unresolved.length > 0 && (settings.connectString !== null || settings.key === ''))
    warn(`cannot resolve ${settings.unresolved.join(', ')}`);
  if (settings.verbatim.length > 0)
    warn(`using the value of ${settings.verbatim.join(', ')} as it is written, although it looks like a variable`);
  if (settings.unusedSecurity.length > 0) warn(`ignoring the security settings ${settings.unusedSecurity.join(', ')}`);
  if (settings.hasUnusedJaas) warn('the JAAS configuration has no valid Client section');

  return settings;
}

function describeProblem(problem: AppConfigProblem): string {
  if (problem.kind === 'syntax') return `is not valid ${problem.format} at line ${problem.line}`;
  return problem.kind === 'tooLarge'
    ? 'is too large for a configuration. Copy its ZooKeeper section to another file'
    : 'has no ZooKeeper address, TLS settings or login. docs/reference/connections.md lists the supported keys';
}

async function selectEnsemble(
  file: string,
  { kind, ensembles, problem }: Exclude<AppConfig, AppConfigProblem>,
  key: string | undefined,
  { terminal, role }: ConfigFileDeps,
): Promise<AppConnectionSettings> {
  const exact = ensembles.filter((each) =>
    key === undefined
      ? kind === 'found'
      : [each.key, ...each.aliases].some((name) => name === key || name.startsWith(`${key}/`)),
  );
  // A part of a key, such as the name of a Dubbo registry, also selects an ensemble, but does not confirm a candidate.
  const matching =
    exact.length > 0 || kind === 'candidates'
      ? exact
      : ensembles.filter((each) => each.key.split(/[./]/).includes(key ?? ''));
  if (matching.length === 1) return matching[0] as AppConnectionSettings;
  const lines = ensembles.map(({ key: name, connectString, unresolved, line }) => {
    return `${name} (${connectString ?? unresolved.join(', ')}${line === null ? '' : `, line ${line}`})`;
  });
  const reason =
    key !== undefined && matching.length === 0
      ? `has no ensemble '${key}'`
      : kind === 'found'
        ? 'names several ensembles'
        : `${problem ? describeProblem(problem) : 'has no known ZooKeeper key'}, but has possible addresses`;
  if (key === undefined && terminal.isTty) {
    terminal.print(`${file} ${reason}:\n${lines.map((line, at) => `  ${at + 1}  ${line}\n`).join('')}`);
    const number = await terminal.prompt(
      `Number of the ${role === undefined ? 'ensemble to use' : `${role} ensemble`}: `,
    );
    const selected = ensembles[Number(number) - 1];
    if (selected !== undefined) return selected;
  }
  throw Object.assign(
    new UsageError('BadOptions', `${file} ${reason}. Select one with --app-config-key: ${lines.join('; ')}`),
    { candidates: ensembles.map(({ key: name, line, connectString }) => ({ key: name, line, connectString })) },
  );
}
