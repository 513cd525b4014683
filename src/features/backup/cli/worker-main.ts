/** The process in which the app backs up, verifies and restores. See node/worker-process.ts for the other side. */

import { MS_PER_DAY, MS_PER_MINUTE } from '#core/base/units.ts';
import { createTerminationSignal, createCliRunContext } from '#app/shared/cli/run-context.ts';
import { locateAppFiles } from '#app/shared/node/app-files.ts';
import { toFailure } from '#app/shared/service/failure.ts';
import type { RoutePromptAnswer, RoutePrompter } from '#app/shared/service/ports.ts';
import { toAuthInfo } from '#app/connections/service/profiles/credentials.ts';
import { onCancel } from '#core/base/signal.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { UsageError } from '#core/model/errors.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import { backupSetupErrors } from '../contract/setup-errors.ts';
import { DEFAULT_SNAPSHOT_INTERVAL_MS, type BackupEvent } from '../core/run-options.ts';
import type { RecoveryPoint } from '../core/manifest.ts';
import { sampleSource } from '../core/sample-source.ts';
import type { BackupSource } from '../core/source.ts';
import { createLocalSource } from '../node/local-source.ts';
import { planArchiveRestore, restoreArchive } from '../node/restore-archive.ts';
import { runBackup } from '../node/run-backup.ts';
import { verifyArchive } from '../node/verify-archive.ts';
import {
  WORKER_STOP_TIMEOUT_MS,
  type MessageFromWorker,
  type MessageToWorker,
  type WorkerCall,
} from '../node/worker-process.ts';
import type { BackupRunRequest, BackupSourceRequest, BackupTaskUpdate, BackupWorkerCalls } from '../service/ports.ts';
import { openRemoteSource } from './open-remote-source.ts';

/** Sends a message to the app. It is dropped if the app has exited. */
const send = (message: MessageFromWorker): Promise<void> =>
  new Promise((resolve) => process.send?.(message, () => resolve()));
const report = (update: BackupTaskUpdate): void => void send({ type: 'update', update });

/** Shows the prompts of ssh in the app. After the user has dismissed one, the retries of a follower show no more. */
function createPrompter(): RoutePrompter {
  const waiting = new Map<number, (answer: RoutePromptAnswer | null) => void>();
  let lastId = 0;
  let isDismissed = false;
  process.on(
    'message',
    (message: MessageToWorker) => message.type === 'answer' && waiting.get(message.id)?.(message.answer),
  );
  return async (question, signal) => {
    if (isDismissed) return null;
    const id = ++lastId;
    const answered = new Promise<RoutePromptAnswer | null>((resolve) => waiting.set(id, resolve));
    void send({ type: 'prompt', id, question });
    const removeListener = onCancel(signal, () => void send({ type: 'prompt', id, question: null }));
    const answer = await answered;
    removeListener();
    waiting.delete(id);
    isDismissed = answer === null && !signal.aborted && question.kind !== 'notice';
    return answer;
  };
}

function openSource(request: BackupSourceRequest): BackupSource {
  const { setup, source: address } = request;
  const { deps } = createCliRunContext(locateAppFiles(import.meta.dirname), {});
  const logDir = setup.logDir || null;
  return address.kind === 'local'
    ? createLocalSource(address.path, logDir)
    : openRemoteSource(address, {
        route: { ...request.route, ask: createPrompter() },
        auth: request.credentials
          .map(toAuthInfo)
          .map(({ scheme, auth }) => ({ scheme, credentials: decodeUtf8(auth) })),
        archive: setup.archive,
        logDir,
        sudoUser: setup.sudoUser || null,
        container: setup.container || null,
        intervalMs: setup.intervalMinutes * MS_PER_MINUTE,
        subtree: setup.subtree,
        juteMaxBuffer: request.juteMaxBuffer,
        dataDirectory: request.dataDirectory,
        logger: deps.logger,
        onWarning: (warning) => report({ warning }),
      });
}

async function sample(request: BackupWorkerCalls['sample']['request'], signal: AbortSignal): Promise<RecoveryPoint[]> {
  const source = openSource(request);
  try {
    if (!('list' in source)) return [];
    return await sampleSource({ source, signal, gzip: nodeGzip, buffers: [], scans: new Map() }, request.zxids);
  } finally {
    await source.close();
  }
}

async function backUp(request: BackupRunRequest, signal: AbortSignal): Promise<null> {
  const { setup, follow } = request;
  let hasCaughtUp = false;
  const onEvent = (event: BackupEvent): void => {
    if (event.event === 'warning') report({ warning: event.message });
    if (event.event === 'progress' && !hasCaughtUp) report({ copiedBytes: event.bytes });
    if (event.event !== 'synced' || !follow || hasCaughtUp) return;
    hasCaughtUp = true;
    report({ copiedBytes: null });
  };
  await runBackup({
    archive: setup.archive,
    follow,
    requireArchive: request.requireArchive,
    keepMs: setup.keepDays * MS_PER_DAY,
    snapshotIntervalMs: DEFAULT_SNAPSHOT_INTERVAL_MS,
    encryptTo: setup.recipient === '' ? [] : [setup.recipient],
    hook: setup.hook || null,
    source: openSource(request),
    cliEntry: locateAppFiles(import.meta.dirname).cliEntry,
    signal,
    onEvent,
  });
  return null;
}

async function runCall(
  { name, request }: WorkerCall,
  signal: AbortSignal,
): Promise<BackupWorkerCalls[typeof name]['result']> {
  if (name === 'run') return backUp(request, signal);
  if (name === 'sample') return sample(request, signal);
  let lastPercent = -1;
  const onProgress = (fraction: number): void => {
    const percent = Math.min(100, Math.floor(fraction * 100));
    if (percent > lastPercent) report({ progress: (lastPercent = percent) / 100 });
  };
  const { archive } = request;
  const options = { identityFile: request.identityFile || undefined, signal, onProgress };
  if (name === 'verify') {
    const { recorded, problem, outcome } = await verifyArchive(archive, options);
    // The view reads the result from the archive, which may be on a read-only disk.
    if (recorded) return null;
    if (problem !== null) throw new UsageError('BadDataDirectory', problem.messageKeyed ?? problem.message);
    report({
      warning: backupSetupErrors[outcome === 'verified' ? 'restoreNotRecorded' : 'checksumsNotRecorded']({ archive }),
    });
    return null;
  }
  if (name === 'restore') {
    const { directory, steps } = await restoreArchive(archive, { ...request, ...options });
    return { directory, steps: [...steps] };
  }
  const plan = await planArchiveRestore(archive, { ...request, ...options });
  return { ...plan, warnings: [...plan.warnings], products: [...plan.products] };
}

/** Runs the call that the app sends. Returns the exit code. */
export async function runBackupWorker(): Promise<number> {
  if (!process.connected) return 1;
  const abort = new AbortController();
  const signal = AbortSignal.any([abort.signal, createTerminationSignal()]);
  process.once('disconnect', () => {
    abort.abort();
    setTimeout(() => process.exit(1), WORKER_STOP_TIMEOUT_MS).unref();
  });
  const call = await new Promise<WorkerCall>((resolve) => {
    process.on('message', (message: MessageToWorker) => {
      if (message.type === 'call') resolve(message);
      if (message.type === 'stop') abort.abort();
    });
  });
  await send(
    await runCall(call, signal).then(
      (result) => ({ type: 'result', result }),
      (error: unknown) => ({ type: 'failure', failure: toFailure(error) }),
    ),
  );
  return 0;
}
