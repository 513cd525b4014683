/**
 * Runs `zooscope connections`. It never prints a password. It refuses to import while the app is running, because the
 * app would overwrite the imported connections.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Logger } from '../../../core/base/logger.ts';
import { accessSummary } from '../../contract/access-summary.ts';
import { CONNECTION_FILE_BYTES_MAX } from '../../contract/connection-files.ts';
import type { Profile, ProfileDraft } from '../../contract/connections.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { oneLine } from '../../../core/model/visible-text.ts';
import { homeFolder } from '../../../platform/files/home-folder.ts';
import { takeInstanceLock } from '../../../platform/files/instance-lock.ts';
import { nodeRandom } from '../../../platform/runtime/node-random.ts';
import { nodeStore } from '../../../platform/files/node-store.ts';
import type { Vault } from '../../../platform/secrets/vault.ts';
import { profileByName } from '../../service/profiles/by-name.ts';
import { draftsToSave, planImport } from '../../service/profiles/files/import-plan.ts';
import { installedFiles } from '../../service/profiles/files/installed.ts';
import { writeTeamFile } from '../../service/profiles/files/team-file.ts';
import { createProfiles, readProfiles, type ProfilesService } from '../../service/profiles/profiles-service.ts';
import { openAppSecrets } from '../../node/app-secrets.ts';
import { openedAt } from '../access/saved-passwords.ts';
import { jsonLine } from '../json.ts';
import type { Terminal } from '../terminal.ts';
import { checkPipedInput } from '../windows-pipes.ts';
import { writeOutputFile } from '../write-output-file.ts';
import { table } from '../table.ts';
import type { ConnectionsCommand, ExportTask, ImportTask } from './command.ts';

export interface ConnectionsOptions {
  readonly command: ConnectionsCommand;
  readonly dataDirectory: string;
  readonly logger: Logger;
  readonly terminal: Terminal;
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
}

type Parts = ConnectionsOptions & { readonly profiles: ProfilesService; readonly vault: Vault };

interface InputFile {
  readonly file: string;
  readonly bytes: Uint8Array;
}

/**
 * @returns The exit code, which is 1 if an imported file contains an unusable connection.
 * @throws UsageError if the command cannot be run.
 */
export async function runConnections(options: ConnectionsOptions): Promise<number> {
  const {
    command: { task },
    dataDirectory,
    logger,
    terminal,
    stdout,
    stderr,
  } = options;
  const vault = openedAt(terminal, openAppSecrets({ dataDirectory, logger }));
  const file = join(dataDirectory, 'profiles.json');
  const setAside = (): Promise<never> => Promise.reject(new UsageError('StoreFailed', `${file} is damaged`));
  const store = { ...nodeStore(file), setAside };
  const saved = await readProfiles(store);
  const profiles = createProfiles(store, vault, nodeRandom, { add: () => undefined, list: () => [] }, () => undefined);
  if (task.verb === 'import') return runImport(task, { ...options, profiles, vault });
  if (task.verb === 'export')
    await runExport(
      task,
      saved.filter(({ labId }) => labId === null),
      options,
    );
  else if (saved.length === 0) stderr('zooscope: no connection is saved here\n');
  else
    stdout(
      task.json ? saved.map(jsonOf).join('') : table(['NAME', 'SERVERS', 'ENVIRONMENT', 'ACCESS'], saved.map(cellsOf)),
    );
  return 0;
}

function jsonOf(profile: Profile): string {
  const { name, group, connectString, environment, readOnly } = profile;
  return jsonLine({ name, group, connectString, environment, readOnly, access: accessSummary(profile) });
}

function cellsOf(draft: ProfileDraft): string[] {
  const { group, name, connectString, environment, readOnly } = draft;
  const access = [...(readOnly ? ['read-only'] : []), ...accessSummary(draft)];
  return [group === null ? name : `${group}/${name}`, connectString, environment, access.join(', ')].map(oneLine);
}

async function runExport(
  { names, output, overwriteFile }: ExportTask,
  saved: readonly Profile[],
  { stdout, stderr }: ConnectionsOptions,
): Promise<void> {
  const named = names.flatMap((name) =>
    saved.some(({ group }) => group === name)
      ? saved.filter(({ group }) => group === name)
      : profileByName(saved, name),
  );
  const chosen = names.length === 0 ? saved : [...new Set(named)];
  if (chosen.length === 0)
    throw new UsageError('UnknownProfile', 'no connection is saved here, apart from local ensembles');
  const text = writeTeamFile(chosen, homeFolder);
  if (output === null) return stdout(text);
  if (!overwriteFile && existsSync(output))
    throw new UsageError('FileExists', `${output} exists: --overwrite-file replaces it`);
  await writeOutputFile(output, text, overwriteFile);
  stderr(`zooscope: ${chosen.length} exported to ${oneLine(output)}, without passwords\n`);
}

async function runImport(task: ImportTask, parts: Parts): Promise<number> {
  const files = await inputOf(task.file);
  if (task.file === null)
    parts.stderr('zooscope: only the usual places of PrettyZoo and ZooInspector were looked at: name any other file\n');
  const lock = task.dryRun ? undefined : await takeInstanceLock(parts.dataDirectory);
  if (lock === null)
    throw new UsageError(
      'AlreadyRunning',
      'Zooscope is running: choose "Import connections…" on its start page, or end it first',
    );
  try {
    let unusable = 0;
    for (const file of files) unusable += await importFile(file, task, parts);
    return unusable === 0 ? 0 : 1;
  } finally {
    await lock?.release();
  }
}

/** @returns The number of unusable connections in the file. */
async function importFile(
  { file, bytes }: InputFile,
  { dryRun, passwords }: ImportTask,
  { profiles, vault, stdout, stderr }: Parts,
): Promise<number> {
  const { tool, entries } = planImport(bytes, await profiles.list(), homeFolder);
  const bringsPasswords = !dryRun && passwords && entries.some((entry) => entry.state === 'new' && entry.passwords > 0);
  const keeps = bringsPasswords && (await vault.keeping.state()).kind !== 'memory';
  if (!dryRun) await profiles.addAll(draftsToSave(entries, keeps));
  const words = { new: dryRun ? 'would add' : 'added', saved: 'skipped', unusable: 'unusable' };
  stdout(`${oneLine(file)} (${tool})\n`);
  for (const { state, name, draft, notes } of entries) {
    stdout(`${words[state].padEnd(10)}${draft === null ? oneLine(name) : cellsOf(draft).join('  ').trimEnd()}\n`);
    for (const note of notes) stdout(`${' '.repeat(12)}${oneLine(note)}\n`);
  }
  if (keeps) stderr('zooscope: their passwords are kept with the other saved ones\n');
  else if (bringsPasswords)
    stderr(
      'zooscope: there is no keychain and no passphrase here, so passwords were left out and will be asked for (docs/secrets.md)\n',
    );
  return entries.filter(({ state }) => state === 'unusable').length;
}

async function inputOf(file: string | null): Promise<InputFile[]> {
  if (file === '-') return [{ file: 'standard input', bytes: await readStandardInput() }];
  if (file !== null) {
    const bytes = await homeFolder.read(file, CONNECTION_FILE_BYTES_MAX).catch((error: unknown) => {
      throw new UsageError('FileFailed', `${file}: ${(error as Error).message}`);
    });
    return [{ file, bytes }];
  }
  const found = await installedFiles(homeFolder);
  if (found.length === 0)
    throw new UsageError('FileFailed', 'there are no connections in ~/.prettyZoo or ~/.zooinspector: name a file');
  return found;
}

/**
 * Reads standard input, and stops as soon as it exceeds the size limit. The import planner then rejects the input as
 * too large.
 */
async function readStandardInput(): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of checkPipedInput(process.stdin, 'text')) {
    chunks.push(chunk);
    size += chunk.length;
    if (size > CONNECTION_FILE_BYTES_MAX) break;
  }
  return Buffer.concat(chunks);
}
