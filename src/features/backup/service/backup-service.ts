/** Stores the backup set-up of each saved connection, and starts its backups. */

import * as v from 'valibot';
import type { ConnectionProfile } from '#app/connections/contract/connections.ts';
import type { CommandResult } from '#app/shared/contract/contract.ts';
import type { SharedBackendServices } from '#app/backend/service/service-graph.ts';
import {
  openStoredDocument,
  type StoredDocument,
  type StoredDocumentSpec,
} from '#app/shared/service/shell/documents.ts';
import { getUnambiguousProfileName } from '#app/connections/service/profiles/find-profile.ts';
import { getErrorText, type KeyedMessage } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { findLocalEnsembleDirectory } from '#app/connections/service/profiles/local-ensemble-directory.ts';
import { LOCAL_ENSEMBLE_SERVICE_KEY } from '../../local-ensemble/service/local-ensemble-service.ts';
import { BackupSetup, type BackupTask } from '../contract.ts';
import { backupRunErrors } from '../contract/run-errors.ts';
import { backupSetupErrors as errors } from '../contract/setup-errors.ts';
import { compareSourceWithEnsemble } from '../core/archive-identity.ts';
import { clearUnusedFields, suggestSetup, toRunArguments, toSourceAddress } from '../core/setup.ts';
import type { BackupSourceAddress } from '../core/source-address.ts';
import { formatCronLine, formatSystemdUnit } from '../core/unattended.ts';
import type { BackupArchiveLocator } from './backup-service-key.ts';
import { BackupTasks } from './backup-tasks.ts';
import type { BackupPlatform, BackupSourceRequest, BackupWorkerOptions } from './ports.ts';

type StoredSetups = { setups: (BackupSetup & { profileId: string; following?: boolean | undefined })[] };

/**
 * The format of backups.json. The set-ups are not part of the saved connections, because a set-up holds a shell command,
 * which must never arrive with an imported connection.
 */
export const BACKUP_SETUPS_DOCUMENT: StoredDocumentSpec<StoredSetups> = {
  title: errors.title(),
  version: 1,
  schema: v.object({
    setups: v.array(v.object({ profileId: v.string(), ...BackupSetup.entries, following: v.optional(v.boolean()) })),
  }),
  empty: { setups: [] },
};

const SOURCE_FIELDS = ['kind', 'host', 'path', 'logDir', 'sudoUser', 'container'] as const;

export class BackupService implements BackupArchiveLocator {
  readonly tasks: BackupTasks;
  readonly #app: SharedBackendServices;
  readonly #platform: BackupPlatform | undefined;
  readonly #document: StoredDocument<StoredSetups>;

  constructor(app: SharedBackendServices, platform: BackupPlatform | undefined) {
    this.#app = app;
    this.#platform = platform;
    this.#document = openStoredDocument(app.ports.openStore('backups'), app.notices, BACKUP_SETUPS_DOCUMENT);
    this.tasks = new BackupTasks(app);
  }

  get platform(): BackupPlatform {
    if (this.#platform === undefined) throw new UsageError('BadOptions', errors.unsupported());
    return this.#platform;
  }

  async getArchivePath(profileId: string): Promise<string | null> {
    return (await this.#find(profileId))?.archive ?? null;
  }

  async getSetup(profileId: string): Promise<CommandResult<'backup.getSetup'>> {
    const profile = await this.#app.profiles.get(profileId);
    const ensembles = profile.labId === null ? [] : await this.#app.registry.get(LOCAL_ENSEMBLE_SERVICE_KEY).list();
    const ensemble = ensembles.find(({ ensembleId }) => ensembleId === profile.labId);
    const dataDir = ensemble === undefined ? null : this.platform.getLocalDataDir(ensemble.dataDir);
    return {
      saved: await this.#find(profileId),
      suggested: suggestSetup(profile, this.platform.suggestArchive(profile.name), dataDir),
    };
  }

  /**
   * Checks and saves a set-up.
   *
   * @returns A warning if a new source could not be compared with the connection's ensemble.
   * @throws UsageError BadOptions if the source belongs to another ensemble, or if a new set-up would replace one.
   */
  async saveSetup(
    profileId: string,
    draft: BackupSetup,
    signal: CancelSignal,
    isNew = false,
  ): Promise<KeyedMessage | null> {
    const setup = await this.#check(profileId, clearUnusedFields(draft));
    const previous = await this.#find(profileId);
    if (isNew && previous !== null)
      throw new UsageError('BadOptions', errors.alreadySetUp({ archive: previous.archive }));

    const isNewSource = SOURCE_FIELDS.some((field) => setup[field] !== previous?.[field]);
    const warning = isNewSource ? await this.#compareSource(profileId, setup, signal) : null;
    await this.#store(profileId, setup);
    return warning;
  }

  removeSetup(profileId: string): Promise<void> {
    return this.#store(profileId, null);
  }

  async #compareSource(profileId: string, setup: BackupSetup, signal: CancelSignal): Promise<KeyedMessage | null> {
    const { profiles, connections, questions } = this.#app;
    const profile = await profiles.get(profileId);
    const source = toSourceAddress(setup, profile);
    // An export comes from the connection itself. Another process's archive is only read, perhaps to restore a lost ensemble.
    if (source === null || source.kind === 'export') return null;

    const { name } = profile;
    const open = connections.list().find((each) => each.profileId === profileId && each.retargeted !== true);
    if (source.kind === 'admin') return errors.uncompared({ name, cause: errors.noFiles() });
    if (open?.state !== 'connected') return errors.uncompared({ name, cause: errors.notConnected() });

    const options = { signal, onUpdate: () => undefined, ask: questions.createPrompter(name) };
    const sample = async (zxids: readonly bigint[]) =>
      this.platform.runWorker('sample', { ...(await this.#createRequest(profile, setup, source)), zxids }, options);
    try {
      const match = await compareSourceWithEnsemble(sample, connections.get(open.connectionId).client, signal);
      if (match !== 'other') return match === null ? errors.uncompared({ name, cause: errors.nothingShared() }) : null;
    } catch (error) {
      throwIfCancelled(signal);
      if (!(error instanceof ZooError)) throw error;
      return errors.uncompared({ name, cause: getErrorText(error) });
    }
    throw new UsageError('BadOptions', errors.otherEnsemble({ path: setup.path, name }));
  }

  /** A continuous backup restarts with the new settings. */
  async #store(profileId: string, setup: BackupSetup | null): Promise<void> {
    const previous = await this.#find(profileId);
    if (previous === null && setup === null) return;
    await this.#document.update(({ setups }) => ({
      setups: [...setups.filter((other) => other.profileId !== profileId), ...(setup ? [{ profileId, ...setup }] : [])],
    }));
    this.#app.emit('backup.setupChanged', { profileId });
    if (previous === null || previous.kind === 'external') return;
    const { archive } = previous;
    const wasFollowing = this.tasks
      .list()
      .some((task) => task.archive === archive && task.kind === 'follow' && task.isRunning);
    await this.tasks.stop({ archive, kind: 'follow' });
    if (wasFollowing && setup !== null && setup.kind !== 'external') await this.start(profileId, true);
  }

  async start(profileId: string, follow: boolean): Promise<void> {
    const { archive, work } = await this.#prepareRun(profileId, follow, false);
    this.tasks.start({ archive, kind: follow ? 'follow' : 'once' }, work);
    if (follow) await this.#setFollowing(archive, true);
  }

  /** Stops a task for the user. Unlike after quitting, a continuous backup then does not resume. */
  async stop(task: Pick<BackupTask, 'archive' | 'kind'>): Promise<void> {
    await Promise.all([this.tasks.stop(task), task.kind === 'follow' && this.#setFollowing(task.archive, false)]);
  }

  /** Starts the continuous backups that were running when the app ended. One that cannot start is listed as failed. */
  async resume(): Promise<void> {
    if (this.#platform === undefined) return;
    for (const { profileId, archive, following } of (await this.#document.get()).setups) {
      if (following !== true) continue;
      this.tasks.start({ archive, kind: 'follow' }, async (options) => {
        const { work } = await this.#prepareRun(profileId, true, true);
        if (!options.signal.aborted) await work(options);
      });
    }
  }

  async #setFollowing(archive: string, following: boolean): Promise<void> {
    await this.#document.update(({ setups }) => ({
      setups: setups.map((each) =>
        each.archive === archive && each.kind !== 'external' ? { ...each, following } : each,
      ),
    }));
  }

  async #prepareRun(profileId: string, follow: boolean, requireArchive: boolean) {
    const { profile, setup, source } = await this.#getSource(profileId);
    const request = { ...(await this.#createRequest(profile, setup, source)), follow, requireArchive };
    const ask = this.#app.questions.createPrompter(profile.name);
    const work = (options: BackupWorkerOptions) => this.platform.runWorker('run', request, { ...options, ask });
    return { archive: setup.archive, work };
  }

  async #createRequest(
    profile: ConnectionProfile,
    setup: BackupSetup,
    source: BackupSourceAddress,
  ): Promise<BackupSourceRequest> {
    const { name, access, juteMaxBuffer } = profile;
    const { credentials = [], accessSecrets = {} } =
      source.kind === 'local' ? {} : await this.#app.needs.secrets(profile);
    const localEnsembleDirectory = await findLocalEnsembleDirectory(this.#app.ports.openStore, profile);
    const route = { name, access, secrets: accessSecrets, localEnsembleDirectory };
    return { setup, source, route, credentials, juteMaxBuffer, dataDirectory: this.platform.dataDirectory };
  }

  async formatUnattended(profileId: string): Promise<CommandResult<'backup.unattended'>> {
    const { profile, setup, source } = await this.#getSource(profileId);
    const name = getUnambiguousProfileName(await this.#app.profiles.list(), profile);
    const launcher = this.platform.getLauncher();
    // kubectl and the programs of a hook are often in folders that cron and systemd do not search.
    const needsPath = setup.hook !== '' || source.kind === 'kubectl' || profile.access.kubernetes !== undefined;
    const backup = this.platform.adaptToHost({
      user: launcher.user,
      command: [...launcher.command, ...toRunArguments(setup, source, { ...profile, name })],
      env: { ...launcher.env, ...(needsPath && { PATH: launcher.searchPath }) },
    });
    // A cron line runs once per call, so its schedule replaces the interval.
    const hours = Math.min(24, Math.ceil(setup.intervalMinutes / 60));
    const isScheduled = (source.kind === 'admin' || source.kind === 'export') && hours > 1;
    return {
      systemd: formatSystemdUnit(backup),
      cron: formatCronLine(backup, isScheduled ? `17 */${hours} * * *` : undefined),
    };
  }

  async #find(profileId: string): Promise<BackupSetup | null> {
    const stored = (await this.#document.get()).setups.find((setup) => setup.profileId === profileId);
    if (stored === undefined) return null;
    const { profileId: _profileId, following: _following, ...setup } = stored;
    return setup;
  }

  async #getSource(profileId: string) {
    const [profile, setup] = await Promise.all([this.#app.profiles.get(profileId), this.#find(profileId)]);
    const source = setup && toSourceAddress(setup, profile);
    if (setup === null || source === null) throw new UsageError('BadOptions', errors.notSetUp());
    return { profile, setup, source };
  }

  /** Returns a set-up with normalised paths. @throws UsageError if the set-up cannot work. */
  async #check(profileId: string, draft: BackupSetup): Promise<BackupSetup> {
    const { platform } = this;
    const { profiles } = this.#app;
    const toLocal = (path: string): string =>
      draft.kind === 'local' && path !== '' ? platform.normalizePath(path) : path;
    const archive = platform.normalizePath(draft.archive);
    const setup = { ...draft, archive, path: toLocal(draft.path), logDir: toLocal(draft.logDir) };
    toSourceAddress(setup, await profiles.get(profileId));
    if (setup.recipient !== '') await platform.checkRecipient(setup.recipient);
    // Several connections may read one archive, but only one may write it.
    const writerId = (await this.#document.get()).setups.find(
      (other) => other.archive === archive && other.profileId !== profileId && other.kind !== 'external',
    )?.profileId;
    const writer = (await profiles.list()).find(({ id }) => id === writerId);
    if (writer !== undefined && setup.kind !== 'external')
      throw new UsageError('BadOptions', errors.archiveInUse({ archive, name: writer.name }));
    await platform.checkArchiveFolder(archive, setup.kind !== 'external');
    await this.#checkSubtree(setup);
    return setup;
  }

  /** A run would refuse the archive too, but only after the working settings have been replaced. */
  async #checkSubtree({ kind, archive, subtree }: BackupSetup): Promise<void> {
    // The run reports an archive that cannot be read.
    const existing = kind === 'export' ? await this.platform.describe(archive).catch(() => null) : null;
    if (existing?.contents === 'exports' && existing.snapshots.length > 0 && existing.subtree !== subtree)
      throw new UsageError('BadOptions', backupRunErrors.otherSubtree({ archive, path: existing.subtree ?? '/' }));
  }
}
