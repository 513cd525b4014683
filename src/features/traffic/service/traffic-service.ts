/** Runs the sources of the Traffic tab. It samples or captures only while a call asks for it. */

import type { CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import { createServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import type { SharedBackendServices } from '#app/backend/service/service-graph.ts';
import type { Task, TaskGroup } from '#app/shared/service/shell/tasks.ts';
import { KeyedError } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { createReadAccount, type ReadAccount } from '#core/client/read-policy.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { BACKUP_SERVICE_KEY } from '../../backup/service/backup-service-key.ts';
import { DataDir, MAX_ZXID } from '../../data-dir/core/data-dir.ts';
import type { TrafficSourceInfo } from '../contract.ts';
import type { TrafficReport } from '../contract/report.ts';
import { trafficWindowMessages as messages } from '../contract/window-messages.ts';
import { TrafficAggregator } from '../core/aggregator.ts';
import { CaptureReader } from '../core/capture/capture-reader.ts';
import { reportMessages } from '../core/report-messages.ts';
import { readTxnTraffic } from '../core/txn-traffic.ts';
import { findCaptureTarget, type CaptureTarget } from './capture-target.ts';
import { CounterSource } from './counter-source.ts';
import { LIVE_WINDOW_MS, runLiveCapture } from './live-capture.ts';
import type { TrafficPlatform } from './ports.ts';

interface CounterState {
  readonly source: CounterSource;
  readonly account: ReadAccount;
  samples: number;
  requestedAtMs: number;
  /** Two windows can sample one connection, and their samples must not overlap. */
  queue: Promise<unknown>;
}

const LIVE_CAPTURES: TaskGroup = {};

export class TrafficService {
  readonly #app: SharedBackendServices;
  readonly #hostPlatform: TrafficPlatform | undefined;
  readonly #counters = new Map<string, CounterState>();

  constructor(app: SharedBackendServices, platform: TrafficPlatform | undefined) {
    this.#app = app;
    this.#hostPlatform = platform;
    app.connections.onClosed((connectionId) => this.#counters.delete(connectionId));
  }

  async describeSources(connectionId: string): Promise<TrafficSourceInfo> {
    const connection = this.#app.connections.get(connectionId);
    const backupArchive = await this.#app.registry.get(BACKUP_SERVICE_KEY).getArchivePath(connection.profile.id);
    return { ...(await findConnectionCaptureTarget(connection)), backupArchive };
  }

  async sampleCounters(connectionId: string, signal: CancelSignal): Promise<CommandResult<'traffic.sampleCounters'>> {
    const connection = this.#app.connections.get(connectionId);
    const nowMs = this.#app.ports.clock.monotonicMs();

    let state = this.#counters.get(connectionId);
    // After a long pause, the next difference would be an average of the whole pause.
    if (state === undefined || nowMs - state.requestedAtMs > LIVE_WINDOW_MS) {
      const account = createReadAccount('report');
      state = {
        source: this.#createCounterSource(connection, account),
        account,
        samples: 0,
        requestedAtMs: nowMs,
        queue: Promise.resolve(),
      };
      this.#counters.set(connectionId, state);
    }

    const { source } = state;
    // Rates need two samples. `cons` grows with the number of clients, so further ones wait for the budget.
    const isDue = state.samples++ < 2 || connection.client.readPolicy.getWaitMs(state.account) === 0;
    const sampled = state.queue.then(() => (isDue ? source.sample(signal) : undefined));
    state.requestedAtMs = nowMs;
    state.queue = sampled.catch(() => undefined);
    await sampled;

    if (source.failure !== null) throw new UsageError('Unreachable', source.failure);
    const report = source.report({ recent: true });
    return { report, hasRates: report.durationMs > 0 };
  }

  readCapture(params: CommandParams<'traffic.readCapture'>, signal: CancelSignal): Promise<TrafficReport> {
    return this.#analyse(params.runId, signal, (task) => this.#readCapture(params, task));
  }

  readLogs(params: CommandParams<'traffic.readLogs'>, signal: CancelSignal): Promise<TrafficReport> {
    return this.#analyse(params.runId, signal, (task) => this.#readLogs(params, task));
  }

  #analyse(runId: string, signal: CancelSignal, work: (task: Task) => Promise<TrafficReport>): Promise<TrafficReport> {
    const onProgress = (fraction: number): void => this.#app.emit('traffic.progress', { runId, fraction });
    return this.#app.tasks.run({ title: messages.analysisTitle(), signal, onProgress }, work);
  }

  async #readCapture(
    params: CommandParams<'traffic.readCapture'>,
    { signal, setProgress }: Task,
  ): Promise<TrafficReport> {
    const platform = this.#platform;
    const file = platform.normalizePath(params.file);
    const name = params.isUpload ? file.replace(/^.*[\\/]/, '') : file;
    const aggregator = new TrafficAggregator();
    const reader = new CaptureReader(aggregator, { name });
    const onProgress = (read: number, total: number | null): void => setProgress(total === null ? null : read / total);
    try {
      await platform.readCapture(file, reader, { signal, onProgress }).catch(rethrowCaptureError);
    } finally {
      // A capture contains credentials, and the user did not ask for a copy of it on this machine.
      if (params.isUpload) await platform.deleteUpload(file);
    }
    throwIfCancelled(signal);
    return aggregator.report(
      {
        kind: 'capture',
        description: reportMessages.captureSource({ name }),
        notVisible: [...reader.notVisible(), messages.notRecorded()],
      },
      { nowMs: reader.lastTimeMs ?? undefined },
    );
  }

  async #readLogs(params: CommandParams<'traffic.readLogs'>, { signal, setProgress }: Task): Promise<TrafficReport> {
    const { path, identityFile, lastMs } = params;
    const platform = this.#platform;
    const keyFile = identityFile === '' ? undefined : platform.normalizePath(identityFile);
    const files = await platform.openDataDir(platform.normalizePath(path), signal, keyFile);
    const dir = await DataDir.open(files, signal);
    try {
      const newestMs = lastMs === null ? null : await findNewestTransactionMs(dir, signal);
      const range = lastMs === null || newestMs === null ? {} : { sinceMs: newestMs - lastMs };
      return await readTxnTraffic(dir, range, { signal, onPart: setProgress });
    } finally {
      await files.close();
    }
  }

  /** The capture also stops when `signal` aborts, which includes the closing of the window. */
  async capture(params: CommandParams<'traffic.capture'>, signal: CancelSignal): Promise<TrafficReport> {
    const { runId, connectionId, ...request } = params;
    const connection = this.#app.connections.get(connectionId);
    const { tasks } = this.#app;
    if (tasks.list(LIVE_CAPTURES).some(({ spec }) => spec.connectionId === connectionId))
      throw new UsageError('CaptureFailed', messages.alreadyCapturing());
    const title = messages.captureTitle({ host: request.sshHost });
    return tasks.run({ title, group: LIVE_CAPTURES, id: runId, connectionId, signal }, async (task) => {
      const { sshHost, ports, isSshHostServer } = await findConnectionCaptureTarget(connection);
      if (sshHost !== request.sshHost || ports.join() !== request.ports.join())
        throw new UsageError('CaptureFailed', messages.settingsChanged());
      const deps = {
        clock: this.#app.ports.clock,
        platform: this.#platform,
        route: connection.routeSettings,
        isSshHostServer,
        counters: this.#createCounterSource(connection, createReadAccount('job')),
        onReport: (report: TrafficReport) => this.#app.emit('traffic.progress', { runId, report }),
      };
      return runLiveCapture(deps, request, task.signal).catch(rethrowCaptureError);
    });
  }

  stopCapture(runId: string): null {
    void this.#app.tasks.find(LIVE_CAPTURES, runId)?.cancel();
    return null;
  }

  get #platform(): TrafficPlatform {
    if (this.#hostPlatform === undefined) throw new UsageError('BadOptions', messages.unsupported());
    return this.#hostPlatform;
  }

  #createCounterSource(connection: ActiveEnsembleConnection, account: ReadAccount): CounterSource {
    const { askServer, askAdmin, ports } = this.#app;
    return new CounterSource({
      queries: () => createServerQueryDeps(connection, askServer, ports.clock, askAdmin, account),
      windowMs: LIVE_WINDOW_MS,
    });
  }
}

async function findConnectionCaptureTarget(connection: ActiveEnsembleConnection): Promise<CaptureTarget> {
  const { access } = connection.routeSettings;
  return findCaptureTarget(access, connection.servers, access.tls === null ? '' : await connection.config());
}

async function findNewestTransactionMs(dir: DataDir, signal: CancelSignal): Promise<number | null> {
  const newest = await dir.blocks(0n, MAX_ZXID, true, { signal }).next();
  return newest.done === true ? null : newest.value[0].lastMs;
}

/** The capture reader's errors have no code, so the dispatcher would report them as bugs. */
function rethrowCaptureError(error: unknown): never {
  throw error instanceof KeyedError && !(error instanceof ZooError) ? new UsageError('BadCapture', error.text) : error;
}
