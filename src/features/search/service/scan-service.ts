/**
 * Scans the tree of an open connection or file, either to search it or to measure the size of its subtrees. Each scan
 * uses its own session, so that it does not slow down browsing. A scan stops when the view that started it is closed.
 */

import { prefixMessage, type MessageText } from '#core/base/keyed-message.ts';
import { searchErrors } from '../core/errors.ts';
import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import { MAX_SEARCH_HITS, type searchCommands, type SearchHit } from '../contract.ts';
import { createEmptyScanCounts } from '#app/sources/contract/scan.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { UsageError } from '#core/model/errors.ts';
import { PathPacker } from '#core/model/packed-paths.ts';
import { findMaskedSpans } from '#core/values/masks.ts';
import { JobController } from '#core/transfer/control.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import type { ConnectionsService } from '#app/connections/service/connections-service.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '#app/shared/service/context.ts';
import type { MonitoringCommandSender, PlatformAdapters } from '#app/shared/service/ports.ts';
import type { TaskGroup, TaskManager } from '#app/shared/service/shell/tasks.ts';
import { createServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import type { NodeSourceRegistry } from '#app/sources/service/source-registry.ts';
import { createJobSessionProvider, type JobSessionDeps } from '#app/connections/service/job-sessions.ts';
import { openOfflineScanSource } from '#app/sources/service/file-scan-source.ts';
import { findMatchingNodes } from './find-nodes.ts';
import { openLiveScanSource, type ScanContext } from '#app/shared/service/znodes/scan-source.ts';
import { getFilterRootPath } from '#core/filter/matcher.ts';
import { FilterPreviewCollector } from '#core/filter/preview.ts';
import { findSessionIdsForFilteredHosts } from './host-sessions.ts';
import { listLiveChanges } from './live-changes.ts';
import { measureSpaceUsage } from './measure-space.ts';
import { createScanProgressSender } from './progress-sender.ts';
import { restrictToViewer, VIEWER_MATCHING_LIMIT } from './viewer-scan.ts';
import { estimateSpaceUsage } from './sample-space.ts';

export const MAX_CONCURRENT_SCANS = 4;

const SCANS: TaskGroup<JobController> = {
  limit: {
    max: MAX_CONCURRENT_SCANS,
    createError: () => new UsageError('TooManyJobs', searchErrors.tooManyScans({ limit: MAX_CONCURRENT_SCANS })),
  },
};

export interface TreeScanServiceDeps extends JobSessionDeps {
  readonly ports: PlatformAdapters;
  readonly askAdmin: MonitoringCommandSender;
  readonly connections: ConnectionsService;
  readonly sources: NodeSourceRegistry;
  readonly tasks: TaskManager;
  readonly emit: ServiceEventEmitFn;
}

type ScanRequest = Pick<CommandParams<'search.run'>, 'connectionId' | 'scanId' | 'nodesPerSecondMax'>;

export class TreeScanService {
  readonly #deps: TreeScanServiceDeps;

  constructor(deps: TreeScanServiceDeps) {
    this.#deps = deps;
  }

  readonly handlers: CommandHandlersFor<keyof typeof searchCommands> = {
    'search.getRoundTripMs': ({ connectionId }) =>
      this.#deps.connections.find(connectionId)?.client.scheduler.latencyMs ?? null,
    'search.control': ({ scanId, paused, nodesPerSecondMax }) => {
      const task = this.#deps.tasks.find(SCANS, scanId);
      const control = task?.controller;
      task?.setPaused(paused);
      control?.setNodesPerSecondMax(nodesPerSecondMax);
      if (paused) control?.pause();
      else control?.resume();
      return null;
    },
    'search.run': (params, { signal }) => {
      const {
        ports: { clock },
        connections,
        askServer,
        askAdmin,
      } = this.#deps;
      const { filter, problem } = parseFilter(params.filter);
      if (filter === null)
        throw new UsageError(
          'InvalidParams',
          prefixMessage(searchErrors.invalidFilter({ position: problem.start + 1 }), problem.message),
        );
      const connection = connections.find(params.connectionId);
      return this.#runScan(
        params,
        searchErrors.searchTitle({ filter: params.filter }),
        signal,
        async (context, onHit) => {
          const owners = await findSessionIdsForFilteredHosts(
            filter,
            connection === undefined ? null : createServerQueryDeps(connection, askServer, clock, askAdmin),
            signal,
          );
          const time = { nowMs: clock.wallMs(), zoneMinutes: params.zoneMinutes };
          const collector =
            params.withPreview === true
              ? new FilterPreviewCollector(params.filter, getFilterRootPath(filter), time)
              : undefined;
          const paths = params.withPaths === true ? new PathPacker() : undefined;
          await findMatchingNodes(context, filter, { ...time, ...owners }, onHit, {
            preview: collector,
            paths,
            findSecrets: findMaskedSpans,
            locatesMatches: true,
          });
          return {
            ...context.counts,
            ...(collector && { filterPreview: collector.preview }),
            ...(paths && { paths: paths.result }),
          };
        },
      );
    },
    'search.listChanges': (params, { signal }) =>
      this.#runScan(params, searchErrors.changesTitle({ path: params.path }), signal, async (context) => ({
        changes: await listLiveChanges(context, params.path, params.sinceMs),
        counts: context.counts,
      })),
    'search.measure': (params, { signal }) =>
      this.#runScan(params, searchErrors.measureTitle({ path: params.path }), signal, (context) =>
        params.sample
          ? estimateSpaceUsage(context, params.path, this.#deps.ports.random)
          : measureSpaceUsage(context, params.path),
      ),
  };

  async #runScan<T>(
    request: ScanRequest,
    title: MessageText,
    signal: CancelSignal,
    work: (context: ScanContext, onHit: (hit: SearchHit) => void) => Promise<T>,
  ): Promise<T> {
    const {
      ports: { clock },
      connections,
      sources,
      tasks,
      emit,
    } = this.#deps;
    const side = sources.get(request.connectionId).toTransferSide('/');
    const { connectionId, scanId: id } = request;
    const task = tasks.start({ title, group: SCANS, id, connectionId, signal });

    const control = new JobController(clock, request.nodesPerSecondMax, () => undefined);
    if (this.#deps.ports.app.isViewer) control.slicer.limit = VIEWER_MATCHING_LIMIT;

    const counts = createEmptyScanCounts();
    let waiting = false;
    // Queued hits are not counted yet, so that the count of a stopped search matches its list.
    const progress = createScanProgressSender<SearchHit>(clock, (hits, queued) =>
      emit('search.progress', {
        scanId: request.scanId,
        counts: { ...counts, found: counts.found - queued },
        hits,
        waiting,
      }),
    );
    const onWaiting = (now: boolean): void => {
      waiting = now;
      progress.request();
    };

    task.controller = control;
    onCancel(task.signal, () => control.cancel());
    let endpoint: TransferEnsembleConnection | undefined;

    try {
      const source =
        side.kind === 'file'
          ? await openOfflineScanSource(this.#deps, side, control)
          : await openLiveScanSource(
              (endpoint = new TransferEnsembleConnection(
                await createJobSessionProvider(this.#deps, connections.get(request.connectionId)),
                clock,
                control.signal,
                { onWaiting },
              )),
            );
      return await work(
        {
          source: this.#deps.ports.app.isViewer ? restrictToViewer(source, counts) : source,
          control,
          counts,
          onStep: () => progress.request(),
        },
        (hit) => {
          if (counts.found <= MAX_SEARCH_HITS) progress.add(hit);
        },
      );
    } finally {
      // Cancel first, so that reads still in flight do not open another session.
      void task.cancel();
      await Promise.all([progress.finish(signal), endpoint?.close()]).finally(task.end);
    }
  }
}
