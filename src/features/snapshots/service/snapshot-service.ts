/**
 * Keeps the list of subtree snapshots. Each is taken by an ordinary export job. An unfinished snapshot lives as long as
 * its job, so resuming the job completes it, and removing the job deletes it.
 */

import * as v from 'valibot';
import type { SharedBackendServices } from '#app/backend/service/service-graph.ts';
import { isSameTarget } from '#app/connections/contract/target.ts';
import { findTargetMismatchInTime } from '#app/connections/service/target.ts';
import type { TransferJob } from '#app/jobs/contract/jobs.ts';
import { formatExportFileStem, suggestExportFileName } from '#app/jobs/service/export-info.ts';
import { resolveEnteredPath } from '#app/shared/service/entered-path.ts';
import {
  openStoredDocument,
  type StoredDocument,
  type StoredDocumentSpec,
} from '#app/shared/service/shell/documents.ts';
import { createRandomId } from '#app/shared/service/util/ids.ts';
import { reportNodeProgress } from '#app/znodes/service/deletion-service.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError } from '#core/model/errors.ts';
import type { JobWarning } from '#core/model/job-warnings.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { JobResultCollector } from '#core/transfer/job-report.ts';
import { StoredSnapshot, type SubtreeSnapshot } from '../contract.ts';
import { snapshotErrors } from '../core/messages.ts';

const FILE_SUFFIX_LENGTH = 6;

const toRedactedName = (fileName: string): string => `redacted-${fileName}`;

export interface SnapshotFolder {
  /** Returns the absolute path of a file in the folder. */
  resolve(fileName: string): string;
  /** Creates the folder, which only its owner may read. @throws UsageError FileFailed. */
  create(): Promise<void>;
  /** Deletes a snapshot's file, finished or not. A missing file is ignored. @throws UsageError FileFailed. */
  remove(fileName: string): Promise<void>;
}

export const SNAPSHOTS_DOCUMENT: StoredDocumentSpec<{ snapshots: StoredSnapshot[] }> = {
  title: snapshotErrors.title(),
  version: 1,
  schema: v.object({ snapshots: v.array(StoredSnapshot) }),
  empty: { snapshots: [] },
  skipsUnchanged: true,
};

function describeContent(
  { counts, leftOut, consistency, warnings }: TransferJob,
  bytes: number,
): StoredSnapshot['content'] {
  return {
    bytes,
    nodes: counts.create + counts.change,
    unreadable: (leftOut['unreadable'] ?? 0) + counts.fail,
    zxid: consistency?.consistent === true ? formatHexId(consistency.zxid) : null,
    ...(consistency?.consistent === false && { inconsistency: consistency.reason }),
    ...(warnings?.some(({ kind }) => kind === 'readOnlyServer') && { mayBeOutdated: true }),
  };
}

export class SnapshotService {
  readonly #app: SharedBackendServices;
  readonly #folder: SnapshotFolder;
  readonly #document: StoredDocument<{ snapshots: StoredSnapshot[] }>;
  /** The IDs of the unfinished snapshots whose jobs must be removed as soon as they have stopped. */
  readonly #abandoned = new Set<string>();
  #settling: Promise<unknown> = Promise.resolve();

  constructor(app: SharedBackendServices, folder: SnapshotFolder) {
    this.#app = app;
    this.#folder = folder;
    this.#document = openStoredDocument(app.ports.openStore('snapshots'), app.notices, SNAPSHOTS_DOCUMENT);
  }

  async take(connectionId: string, path: string): Promise<SubtreeSnapshot> {
    const { connections, ports, transfers } = this.#app;
    const connection = connections.get(connectionId);
    const connectionName = connection.profile.name;

    // An unreadable or newer list must fail the call before a file exists that nothing would list.
    await this.#document.update((document) => document);
    await this.#folder.create();

    const refreshed = connection.binding.refresh(path);
    const atMs = ports.clock.wallMs();
    const suffix = createRandomId(ports.random).slice(0, FILE_SUFFIX_LENGTH);
    const fileName = `${formatExportFileStem(connectionName, path, atMs)}-${suffix}.jsonl.gz`;

    const options = {
      compression: 'gzip',
      overwriteFile: false,
      acl: true,
      ephemerals: false,
      isSnapshot: true,
    } as const;
    const file = this.#folder.resolve(fileName);
    const { jobId: id } = await transfers.start({ kind: 'export', connectionId, path, file, ...options }, false, null);

    await refreshed;
    const source = {
      connectionName,
      target: connection.target,
      isProduction: connection.state().environment === 'production',
    };
    const snapshot = { id, name: '', atMs, ...source, path, content: null, fileName };
    await this.#update((snapshots) => [snapshot, ...snapshots]);
    await this.settle();
    return this.#toPublic(snapshot);
  }

  async list(): Promise<SubtreeSnapshot[]> {
    await this.settle();
    return (await this.#document.get()).snapshots.map((snapshot) => this.#toPublic(snapshot));
  }

  async listOwn(connectionId: string): Promise<string[]> {
    const connection = this.#app.connections.get(connectionId);
    const isOwnByFingerprint = new Map<string, boolean>();
    const ids: string[] = [];
    for (const { id, target } of (await this.#document.get()).snapshots) {
      if (!isSameTarget(target, connection.target)) continue;
      const key = JSON.stringify([target.fingerprint, target.lineage]);
      const isOwn =
        isOwnByFingerprint.get(key) ??
        (await findTargetMismatchInTime(this.#app.ports.clock, target, connection)) === null;
      isOwnByFingerprint.set(key, isOwn);
      if (isOwn) ids.push(id);
    }
    return ids;
  }

  async rename(id: string, name: string): Promise<void> {
    await this.#get(id);
    await this.#update((snapshots) =>
      snapshots.map((each) => (each.id === id ? { ...each, name: name.trim() } : each)),
    );
  }

  async delete(id: string): Promise<void> {
    const snapshot = await this.#get(id);
    if (snapshot.content !== null) return this.#remove(snapshot);
    this.#abandoned.add(id);
    await this.settle();
  }

  async save(id: string, entered: string | null, overwrite: boolean): Promise<{ file: string; trash: string | null }> {
    const { files } = this.#app.ports.transfer;
    const { fileName, connectionName, path, atMs, content } = await this.#get(id);
    if (content === null) throw new UsageError('FileFailed', snapshotErrors.incomplete());
    const file =
      entered === null
        ? await suggestExportFileName(files, connectionName, path, atMs)
        : resolveEnteredPath(files, entered);
    const output = files.output({ file, compression: /\.gz$/i.test(file) ? 'gzip' : 'none', overwrite });
    try {
      await output.begin(0);
      for await (const chunk of files.input(this.#folder.resolve(fileName)).chunks())
        await output.write(new Uint8Array(chunk));
      await output.finish();
    } finally {
      await output.close();
    }
    return { file, trash: output.getLocalChanges?.()?.trash ?? null };
  }

  async redact(id: string, jobId: string, signal: CancelSignal): Promise<{ file: string; warnings: JobWarning[] }> {
    const { files, tools } = this.#app.ports.transfer;
    const { fileName, content, target } = await this.#get(id);
    if (content === null) throw new UsageError('FileFailed', snapshotErrors.incomplete());

    const { redactExport } = await tools.loadRedaction();
    const rules = await this.#app.hooks.loadRedactionRules();
    const report = new JobResultCollector(() => undefined);

    await this.#folder.remove(toRedactedName(fileName));
    const file = this.#folder.resolve(toRedactedName(fileName));
    const output = files.output({ file, compression: 'gzip', overwrite: false });
    const input = files.input(this.#folder.resolve(fileName));

    const progress = reportNodeProgress(this.#app.ports.clock, this.#app.emit, jobId);
    let done = 0;
    const onNode = (): void => progress.update(++done, content.nodes);
    try {
      await output.begin(0);
      await redactExport(input, output, tools, { ...rules, chroot: target.chroot, signal, report, onNode });
      await output.finish();
    } finally {
      progress.end();
      await output.close();
    }
    return { file, warnings: report.warnings };
  }

  /** Brings the unfinished snapshots in line with their jobs. It also recovers from a crash between the two. */
  settle(): Promise<void> {
    const settled = this.#settling.then(async () => {
      const unfinished = (await this.#document.get()).snapshots.filter(({ content }) => content === null);
      const jobs = unfinished.length === 0 ? [] : await this.#app.transfers.list();
      for (const snapshot of unfinished)
        await this.#settleOne(
          snapshot,
          jobs.find(({ jobId }) => jobId === snapshot.id),
        );
    });
    this.#settling = settled.catch(() => undefined);
    return settled;
  }

  async #settleOne(snapshot: StoredSnapshot, job: TransferJob | undefined): Promise<void> {
    const { transfers, ports } = this.#app;
    const { id, fileName } = snapshot;
    const isAbandoned = this.#abandoned.has(id);
    if (job === undefined) {
      if (isAbandoned || !transfers.isOmitted(id)) await this.#remove(snapshot);
    } else if (job.endedAtMs === null && job.state !== 'interrupted') {
      if (isAbandoned) await transfers.control(id, 'cancel');
    } else if (isAbandoned) {
      await transfers.control(id, 'forget');
      await this.#remove(snapshot);
    } else if (job.state === 'done') {
      const { files } = ports.transfer;
      const file = this.#folder.resolve(fileName);
      if (!(await files.exists(file))) return this.#remove(snapshot);
      const content = describeContent(job, await files.bytes(file));
      await this.#update((snapshots) => snapshots.map((each) => (each.id === id ? { ...each, content } : each)));
    } else if (!job.resumable) await this.#remove(snapshot);
  }

  async #remove({ id, fileName }: StoredSnapshot): Promise<void> {
    const { files } = this.#app.sources;
    const file = this.#folder.resolve(fileName);
    for (const { connectionId, source } of files.list()) if (source?.file === file) files.close(connectionId);
    await this.#folder.remove(fileName);
    await this.#folder.remove(toRedactedName(fileName));
    await this.#update((snapshots) => snapshots.filter((each) => each.id !== id));
    this.#abandoned.delete(id);
  }

  async #get(id: string): Promise<StoredSnapshot> {
    const snapshot = (await this.#document.get()).snapshots.find((each) => each.id === id);
    if (snapshot === undefined) throw new UsageError('FileFailed', snapshotErrors.unknown());
    return snapshot;
  }

  async #update(change: (snapshots: StoredSnapshot[]) => StoredSnapshot[]): Promise<void> {
    const { snapshots } = await this.#document.update((document) => ({ snapshots: change(document.snapshots) }));
    this.#app.emit(
      'snapshots.changed',
      snapshots.map((snapshot) => this.#toPublic(snapshot)),
    );
  }

  #toPublic({ fileName, ...snapshot }: StoredSnapshot): SubtreeSnapshot {
    return { ...snapshot, file: this.#folder.resolve(fileName) };
  }
}
