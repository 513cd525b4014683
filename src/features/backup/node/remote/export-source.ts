/** Exports of an ensemble, as a backup source. Each tries to be consistent, and has no sessions. */

import { getErrorText, type MessageText } from '#core/base/keyed-message.ts';
import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { RequestScheduler } from '#core/client/request-scheduler.ts';
import { CancelledError, ConnectionLostError, UsageError } from '#core/model/errors.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';
import { createTransferJob } from '#core/transfer/job.ts';
import { describeInconsistency } from '#core/transfer/jobs/export.ts';
import type { ExportOutput } from '#core/transfer/ports.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { wrapOutputWithDraft } from '#platform/transfer/draft-output.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import { backupRemoteErrors as errors } from '../../contract/remote-errors.ts';
import type { CaptureSource, CaptureTarget, ExportSummary } from '../../core/source.ts';
import { StatDigest } from './stat-digest.ts';

interface ExportSessions extends JobSessionProvider {
  /** Says why the ensemble is unreachable, if that is known. */
  describeFailure(): string | null;
}

export interface ExportSourceSettings {
  readonly connect: string;
  /** The path below the chroot to export. The default is the whole tree. */
  readonly subtree?: string | undefined;
  /** The archive's folder, which holds the draft of an export. */
  readonly archive: string;
  /** Called for each export. No session is open between two exports. */
  readonly createSessions: (scheduler: RequestScheduler) => Promise<ExportSessions>;
  readonly closeRoute: () => void;
  readonly timeoutMs: number;
  readonly intervalMs: number;
  readonly onWarning: (message: MessageText) => void;
}

const MIN_EXPORT_INTERVAL_MS = 1_000;
const MAX_LISTED_PATHS = 5;

export function createExportSource(settings: ExportSourceSettings): CaptureSource {
  let isFirst = true;
  const scheduler = new RequestScheduler(nodeJsClock);
  const { readPolicy } = scheduler;
  readPolicy.backoff.changes.on((change) => {
    if (change === 'waiting' && readPolicy.backoff.wait !== null) settings.onWarning(readPolicy.backoff.wait.reason);
  });
  return {
    kind: 'export',
    label: settings.connect,
    subtree: settings.subtree === '/' ? undefined : settings.subtree,
    intervalMs: Math.max(settings.intervalMs, MIN_EXPORT_INTERVAL_MS),
    minIntervalMs: 0,
    async capture(target, signal) {
      if (isFirst) settings.onWarning(errors.exportNotPointInTime({ source: settings.connect }));
      isFirst = false;
      const pause = readPolicy.checkPause();
      if (pause !== null) throw pause;
      // A job cannot cancel the login of a tunnel, but closing the route does.
      const keepRoute = onCancel(signal, settings.closeRoute);
      const verify = (client: ZooKeeper): Promise<void> => {
        keepRoute();
        return target.checkEnsemble(client);
      };
      try {
        await target.addExport('jsonl', (write) => runExport(settings, scheduler, verify, write, signal));
      } catch (error) {
        readPolicy.backoff.pauseIfHeld();
        throw error;
      } finally {
        keepRoute();
      }
    },
    close: () => Promise.resolve(settings.closeRoute()),
  };
}

async function runExport(
  { connect, subtree = '/', archive, createSessions, timeoutMs, onWarning }: ExportSourceSettings,
  scheduler: RequestScheduler,
  verify: CaptureTarget['checkEnsemble'],
  write: ExportOutput['write'],
  signal: CancelSignal,
): Promise<ExportSummary> {
  const source = Object.assign(await createSessions(scheduler), { verify });

  const unreadablePaths: string[] = [];
  const digest = new StatDigest();
  const output = createStreamOutput((bytes) => {
    digest.update(bytes);
    return write(bytes);
  });
  const to = wrapOutputWithDraft(output, archive);
  const job = createTransferJob(
    { kind: 'export', from: { kind: 'live', source, path: subtree }, to, consistency: 'try' },
    { dryRun: false, ephemerals: false, acl: true, nodesPerSecondMax: null },
    {
      clock: nodeJsClock,
      tools: nodeJsTransferPlatformUtils,
      log: null,
      before: null,
      patienceMs: timeoutMs,
      onProgress: () => undefined,
      onItems(items) {
        for (const { path, reason } of items) {
          if (reason === 'unreadable' && unreadablePaths.length <= MAX_LISTED_PATHS)
            unreadablePaths.push(toAbsolutePath(subtree, path));
        }
      },
    },
  );

  const result = await job.run().finally(onCancel(signal, () => job.cancel()));
  const { state, failure, progress, consistency, warnings } = result;
  if (state === 'cancelled') throw new CancelledError();
  if (failure?.category === 'usage') throw failure;
  if (failure !== null) {
    const cause = (failure.category === 'transient' ? source.describeFailure() : null) ?? getErrorText(failure);
    const message = errors.exportFailed({ source: connect, cause });
    throw failure.category === 'transient'
      ? new ConnectionLostError(message, false)
      : new UsageError('Unreachable', message);
  }

  const unreadable = progress.leftOut['unreadable'] ?? 0;
  const maskedAcls = warnings?.find(({ kind }) => kind === 'aclNotSaved')?.count ?? 0;
  const paths = unreadablePaths.map((path, index) => (index < MAX_LISTED_PATHS ? path : '…')).join(', ');
  if (unreadable > 0) onWarning(errors.exportUnreadable({ count: unreadable, paths }));
  if (maskedAcls > 0) onWarning(errors.exportMaskedAcls({ count: maskedAcls }));
  if (consistency?.consistent === false)
    onWarning(errors.exportNotConsistent({ cause: describeInconsistency(consistency.reason) }));

  const counts = { znodes: progress.counts.create, unreadable, ...(maskedAcls > 0 && { maskedAcls }) };
  const summary = { ...counts, statDigest: digest.finish() };
  return consistency?.consistent === true ? { ...summary, consistentZxid: consistency.zxid } : summary;
}

/** The archive makes the file durable, or discards it. An interrupted export is never resumed. */
function createStreamOutput(write: ExportOutput['write']): ExportOutput {
  const ignore = (): Promise<void> => Promise.resolve();
  return {
    name: 'export',
    write,
    async *readPartial() {},
    begin: ignore,
    checkpoint: ignore,
    finish: ignore,
    close: ignore,
  };
}
