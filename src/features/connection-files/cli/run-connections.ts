/**
 * Runs `zooscope connections`. It never prints a password. It changes nothing while the app is running, because the
 * app would overwrite the change.
 */

import { formatQuantity } from '#core/base/units.ts';
import { existsSync } from 'node:fs';
import { realpath } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { getErrorText, removeMessagePrefix, toEnglish, type MessageText } from '#core/base/keyed-message.ts';
import type { Logger } from '#core/base/logger.ts';
import { summarizeConnectionAccess } from '#app/connections/contract/access-summary.ts';
import { getQualifiedProfileName } from '#app/connections/contract/profile-name.ts';
import { MAX_CONNECTION_FILE_BYTES, type ConnectionImportEntry } from '../contract.ts';
import type { ConnectionProfile, ProfileDraft } from '#app/connections/contract/connections.ts';
import { UsageError } from '#core/model/errors.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { localHomeDirectoryAccess } from '#platform/files/home-folder.ts';
import { acquireInstanceLock } from '#platform/files/instance-lock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { Trash } from '#platform/files/trash.ts';
import type { SecretVault } from '#platform/secrets/vault.ts';
import { getProfileByName } from '#app/connections/service/profiles/find-profile.ts';
import { selectDraftsToSave, planConnectionImport } from '../service/import-plan.ts';
import { findConnectionFilesOfOtherTools } from '../service/installed.ts';
import { planCredentialReplacement } from '../service/replace-credentials.ts';
import { formatTeamConnectionFile } from '../service/team-file.ts';
import {
  createProfilesService,
  readProfiles,
  type ProfilesService,
} from '#app/connections/service/profiles/profiles-service.ts';
import { openAppSecrets } from '#app/secrets/node/app-secrets.ts';
import { withPassphrasePrompt } from '#app/connections/cli/access/passphrase-prompt.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';
import { checkPipedInput } from '#app/shared/cli/windows-pipes.ts';
import { writeOutputFile } from '#app/shared/cli/write-output-file.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import type { ParsedConnectionsCliCommand, ConnectionExportArguments, ConnectionImportArguments } from './command.ts';

export interface ConnectionsCommandOptions {
  readonly command: ParsedConnectionsCliCommand;
  readonly dataDirectory: string;
  readonly logger: Logger;
  readonly terminal: Terminal;
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
}

type ImportDeps = ConnectionsCommandOptions & { readonly profiles: ProfilesService; readonly vault: SecretVault };

interface InputFile {
  readonly file: string;
  readonly bytes: Uint8Array;
}

/**
 * @returns The exit code, which is 1 if an import has skipped an unusable file or connection.
 * @throws UsageError if the command cannot be run.
 */
export async function runConnectionsCommand(options: ConnectionsCommandOptions): Promise<number> {
  const {
    command: { task },
    dataDirectory,
    logger,
    terminal,
    stdout,
    stderr,
  } = options;
  const vault = withPassphrasePrompt(terminal, openAppSecrets({ dataDirectory, logger }));
  const file = join(dataDirectory, 'profiles.json');
  const setAside = (): Promise<never> => Promise.reject(new UsageError('StoreFailed', `${file} is corrupt`));
  const store = { ...createJsonFileStore(file), setAside };
  const saved = await readProfiles(store);
  const profiles = createProfilesService(
    store,
    vault,
    cryptoRandomGenerator,
    { add: () => undefined, list: () => [] },
    () => undefined,
  );
  if (task.verb === 'import') return runImport(task, { ...options, profiles, vault });
  if (task.verb === 'remove') await runRemove(task.names, { ...options, profiles, vault });
  else if (task.verb === 'export')
    await runExport(
      task,
      saved.filter(({ labId }) => labId === null),
      options,
    );
  else if (saved.length === 0) stderr('zooscope: there are no saved connections\n');
  else
    stdout(
      task.json
        ? saved.map(toJsonLine).join('')
        : formatTextTable(['NAME', 'SERVERS', 'ENVIRONMENT', 'ACCESS'], saved.map(toTableCells)),
    );
  return 0;
}

function toJsonLine(profile: ConnectionProfile): string {
  const { name, group, connectString, environment, readOnly } = profile;
  return toJsonOutputLine({
    name,
    group,
    connectString,
    environment,
    readOnly,
    access: summarizeConnectionAccess(profile),
  });
}

function toTableCells(draft: ProfileDraft): string[] {
  const { connectString, environment, readOnly } = draft;
  const access = [...(readOnly ? ['read-only'] : []), ...summarizeConnectionAccess(draft)];
  return [getQualifiedProfileName(draft), connectString, environment, access.join(', ')].map(toSingleLine);
}

async function runExport(
  { names, output, overwriteFile }: ConnectionExportArguments,
  saved: readonly ConnectionProfile[],
  { stdout, stderr, dataDirectory }: ConnectionsCommandOptions,
): Promise<void> {
  const named = names.flatMap((name) =>
    saved.some(({ group }) => group === name)
      ? saved.filter(({ group }) => group === name)
      : getProfileByName(saved, name),
  );
  const selected = names.length === 0 ? saved : [...new Set(named)];
  if (selected.length === 0)
    throw new UsageError(
      'UnknownProfile',
      'there are no saved connections to export. Local ensembles cannot be exported',
    );
  const text = formatTeamConnectionFile(selected, localHomeDirectoryAccess);
  if (output === null) return stdout(text);
  if (!overwriteFile && existsSync(output))
    throw new UsageError('FileExists', `${output} already exists. Use --overwrite-file to replace it`);
  const file = await realpath(output).catch(() => null);
  const trash = file === null ? null : await new Trash(dataDirectory).save(dirname(file), [basename(file)], true);
  await writeOutputFile(output, text, overwriteFile);
  if (trash !== null) stderr(`zooscope: the previous content is in the trash: ${toSingleLine(trash)}\n`);
  stderr(
    `zooscope: exported ${formatQuantity(selected.length, 'connection')} to ${toSingleLine(output)}, without passwords\n`,
  );
}

async function runRemove(names: readonly string[], { profiles, dataDirectory, stdout }: ImportDeps): Promise<void> {
  const lock = await acquireInstanceLock(dataDirectory);
  if (lock === null)
    throw new UsageError(
      'AlreadyRunning',
      'cannot remove a connection while the Zooscope app is running. Use "Remove…" on its start page, or quit the app first',
    );
  try {
    const saved = await profiles.list();
    const named = new Set(names.map((name) => getProfileByName(saved, name)));
    const local = [...named].find(({ labId }) => labId !== null);
    if (local !== undefined)
      throw new UsageError('BadOptions', `'${local.name}' is a local ensemble. Delete it in the app, with its data`);
    for (const profile of named) {
      await profiles.remove(profile.id);
      stdout(formatResultLine('removed', profile));
    }
  } finally {
    await lock.release();
  }
}

const formatResultLine = (label: string, draft: ProfileDraft): string =>
  `${`${label} `.padEnd(10)}${toTableCells(draft).join('  ').trimEnd()}\n`;

async function runImport(task: ConnectionImportArguments, deps: ImportDeps): Promise<number> {
  const input = task.file === null ? null : await readInputFile(task.file);
  const lock = task.dryRun ? undefined : await acquireInstanceLock(deps.dataDirectory);
  if (lock === null)
    throw new UsageError(
      'AlreadyRunning',
      'cannot import while the Zooscope app is running. Use "Import connections…" on its start page, or quit the app first',
    );
  try {
    const unusable = input === null ? await importFromOtherTools(task, deps) : await importFile(input, task, deps);
    return unusable === 0 ? 0 : 1;
  } finally {
    await lock?.release();
  }
}

/**
 * Imports the files in the default locations of other tools. An unusable file does not affect the others.
 *
 * @returns The number of unusable files and connections.
 * @throws UsageError if no file can be used.
 */
async function importFromOtherTools(task: ConnectionImportArguments, deps: ImportDeps): Promise<number> {
  let unusable = 0;
  function skipFile(file: string, problem: MessageText): void {
    unusable++;
    deps.stderr(`zooscope: skipped ${file}: ${toSingleLine(toEnglish(removeMessagePrefix(file, problem)))}\n`);
  }

  let importedFiles = 0;
  for (const input of await findConnectionFilesOfOtherTools(localHomeDirectoryAccess, skipFile)) {
    try {
      unusable += await importFile(input, task, deps);
      importedFiles++;
    } catch (error) {
      if (!(error instanceof UsageError && error.code === 'BadConnectionFile')) throw error;
      skipFile(input.file, getErrorText(error));
    }
  }

  if (importedFiles === 0)
    throw new UsageError(
      'FileFailed',
      'no usable connection file was found in ~/.prettyZoo or ~/.zooinspector. Specify the file to import',
    );
  deps.stderr(
    'zooscope: only the default locations of PrettyZoo and ZooInspector were searched. To import another file, specify its path\n',
  );
  return unusable;
}

/** @returns The number of unusable connections in the file. */
async function importFile(
  { file, bytes }: InputFile,
  { dryRun, passwords, replace = false }: ConnectionImportArguments,
  deps: ImportDeps,
): Promise<number> {
  const { profiles, vault, stdout, stderr } = deps;
  const saved = await profiles.list();
  const plan = planConnectionImport(bytes, saved, localHomeDirectoryAccess, file);

  const replacements = replace ? planReplacements(bytes, saved) : [];
  const updates = replacements.filter((draft) => draft !== null);
  if (updates.length > 0) await replaceCredentials(updates, dryRun, deps);

  const entries = plan.entries.filter((_entry, index) => !replacements[index]);
  const hasPasswordsToImport =
    !dryRun && passwords && entries.some((entry) => entry.state === 'new' && entry.passwords > 0);
  const storesPasswords = hasPasswordsToImport && (await vault.storage.state()).kind !== 'memory';
  if (!dryRun) await profiles.addAll(selectDraftsToSave(entries, storesPasswords));

  stdout(`${toSingleLine(file)} (${plan.tool})\n`);
  printImportedConnections(deps, updates, entries, dryRun);

  if (passwords && !replace && entries.some(hasSkippedPassword))
    stderr('zooscope: the skipped connections keep their saved passwords. To use those in the file, add --replace\n');
  if (storesPasswords) stderr('zooscope: the imported passwords were added to your saved passwords\n');
  else if (hasPasswordsToImport)
    stderr(
      'zooscope: passwords were not imported because no keychain or passphrase is available. You will be prompted for them when you connect (see docs/saved-connections.md)\n',
    );

  return entries.filter(({ state }) => state === 'unusable').length;
}

function printImportedConnections(
  { stdout }: ImportDeps,
  updates: readonly ProfileDraft[],
  entries: readonly ConnectionImportEntry[],
  dryRun: boolean,
): void {
  for (const draft of updates) stdout(formatResultLine(dryRun ? 'would update' : 'updated', draft));

  const stateLabels = { new: dryRun ? 'would add' : 'added', saved: 'skipped', unusable: 'invalid' };
  for (const { state, name, draft, notes } of entries) {
    const label = stateLabels[state];
    stdout(draft === null ? `${label.padEnd(10)}${toSingleLine(name)}\n` : formatResultLine(label, draft));
    for (const note of notes) stdout(`${' '.repeat(12)}${toSingleLine(note.text)}\n`);
  }
}

const hasSkippedPassword = ({ state, passwords }: ConnectionImportEntry): boolean => state === 'saved' && passwords > 0;

/** Returns, for each connection of the file, the saved one with its new credentials, or null. */
function planReplacements(bytes: Uint8Array, saved: readonly ConnectionProfile[]): (ProfileDraft | null)[] {
  // A plan against the saved connections would have renamed those whose name is taken.
  const { entries } = planConnectionImport(bytes, [], localHomeDirectoryAccess);
  const updates = entries.map(
    ({ draft }) => draft && planCredentialReplacement(draft, saved, localHomeDirectoryAccess),
  );
  // If several entries match one connection, only that with its name counts, or else the first.
  return updates.map((update, index) => {
    const matches = [...updates.keys()].filter((at) => updates[at]?.id === update?.id);
    return (matches.find((at) => entries[at]?.name === update?.name) ?? matches[0]) === index ? update : null;
  });
}

async function replaceCredentials(
  updates: readonly ProfileDraft[],
  dryRun: boolean,
  { profiles, vault, stderr }: ImportDeps,
): Promise<void> {
  // A connection can be shared by `serve --share`, which leaves no record.
  stderr('zooscope: if an updated connection is shared, its viewers can read whatever the new credentials can\n');
  if (dryRun) return;
  if ((await vault.storage.state()).kind === 'memory')
    throw new UsageError(
      'SecretsLocked',
      'cannot replace passwords, because no keychain or passphrase is available. Set ZOOSCOPE_PASSPHRASE_FILE (see docs/saved-connections.md)',
    );
  for (const draft of updates) await profiles.save(draft);
}

async function readInputFile(file: string): Promise<InputFile> {
  if (file === '-') return { file: 'standard input', bytes: await readStandardInput() };

  const bytes = await localHomeDirectoryAccess.read(file, MAX_CONNECTION_FILE_BYTES).catch((error: unknown) => {
    throw new UsageError('FileFailed', `${file}: ${(error as Error).message}`);
  });
  return { file, bytes };
}

/**
 * Reads standard input, and stops as soon as it exceeds the size limit. `planConnectionImport` then rejects the input
 * as too large.
 */
async function readStandardInput(): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of checkPipedInput(process.stdin, 'text')) {
    chunks.push(chunk);
    size += chunk.length;
    if (size > MAX_CONNECTION_FILE_BYTES) break;
  }
  return Buffer.concat(chunks);
}
