/** Handles the `jobs.*` and `files.*` calls. */

import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { UsageError } from '#core/model/errors.ts';
import { TimeSlicer } from '#core/tasks/time-slicer.ts';
import type { NodeSourceRegistry } from '../../sources/service/source-registry.ts';
import { FileZnodeReader } from './file-znode-reader.ts';
import { readZnodeFromBothJobSides } from './node-difference.ts';
import { checkExportTarget, readExportFileMetadata, suggestExportFileName } from './export-info.ts';
import type { JobService } from './job-service.ts';
import { parsePlanFile } from './plan-file.ts';
import { formatReviewPlan, type CreateDryRunFn } from './review-plans.ts';

const MAX_LISTED_FILES = 200;

type JobCommandName =
  | 'jobs.read'
  | 'jobs.write'
  | 'jobs.formatPlan'
  | 'jobs.openPlan'
  | 'jobs.list'
  | 'jobs.items'
  | 'jobs.settings'
  | 'jobs.difference'
  | 'jobs.control'
  | 'jobs.setRate'
  | 'files.suggestName'
  | 'files.list'
  | 'files.info'
  | 'files.choose';

export function createJobHandlers(
  service: JobService,
  connections: ConnectionsService,
  sources: NodeSourceRegistry,
  ports: PlatformAdapters,
): CommandHandlersFor<JobCommandName> {
  const { files, tools } = ports.transfer;
  const fileZnodes = new FileZnodeReader(files, tools);
  return {
    ...createPlanHandlers(service, sources, ports),
    'jobs.read': async ({ work, dryRun, nodesPerSecondMax = null }) => {
      const reads = work.kind === 'export' || work.kind === 'compare';
      if (!reads && !dryRun)
        throw new UsageError(
          'InvalidParams',
          `dryRun: ${work.kind} jobs modify znodes and must be started with jobs.write`,
        );
      if (work.kind === 'export' && !dryRun) await checkExportTarget(files, work);
      return service.start(sources.resolveJobSides(work), dryRun, nodesPerSecondMax);
    },
    'jobs.write': ({ connectionId, work, nodesPerSecondMax, selection, accepts }) => {
      if (work.kind === 'export' || work.kind === 'compare')
        throw new UsageError('InvalidParams', `work: ${work.kind} jobs must be started with jobs.read`);
      if (work.connectionId !== connectionId)
        throw new UsageError('InvalidParams', 'connectionId: must be the connection that the job writes to');
      if (('reviewed' in work && work.reviewed === true) !== (selection !== undefined))
        throw new UsageError('InvalidParams', 'selection: a reviewed job needs one, and no other job accepts one');
      return service.start(sources.resolveJobSides(work), false, nodesPerSecondMax, { selection, accepts });
    },
    'jobs.list': () => service.list(),
    'jobs.items': ({ jobId, actions, from, count, order }) => service.items(jobId, actions, from, count, order),
    'jobs.settings': async ({ jobId, paths }, { signal }) =>
      new TimeSlicer(ports.clock, signal).run((await service.getDeferredSettings(jobId)).list(paths)),
    'jobs.difference': async ({ jobId, path, copied }, { signal }) =>
      readZnodeFromBothJobSides(
        { connections, files, fileZnodes, opened: sources.files, clock: ports.clock, plans: service.plans },
        await service.get(jobId),
        path,
        signal,
        copied,
      ),
    'jobs.control': async ({ jobId, action, confirmTarget }) => {
      await service.control(jobId, action, confirmTarget);
      return {};
    },
    'jobs.setRate': async ({ jobId, nodesPerSecondMax }) => {
      await service.setRate(jobId, nodesPerSecondMax);
      return {};
    },
    'files.suggestName': async ({ connectionId, path, redact }) => ({
      file: await suggestExportFileName(
        files,
        sources.files.find(connectionId)?.state.name ?? connections.get(connectionId).profile.name,
        path,
        ports.clock.wallMs(),
        redact,
      ),
    }),
    'files.list': async () => {
      const found = [...(await files.list())].sort((a, b) => b.atMs - a.atMs);
      return { folder: files.folder, files: found.slice(0, MAX_LISTED_FILES).map((file) => ({ ...file })) };
    },
    'files.info': ({ file, configFormat, place }, { signal }) =>
      readExportFileMetadata(ports.transfer, file, configFormat, place && { place, signal }),
    'files.choose': ({ mode, suggested }) => files.choose(mode, suggested),
  };
}

function createPlanHandlers(
  service: JobService,
  sources: NodeSourceRegistry,
  { clock }: PlatformAdapters,
): CommandHandlersFor<'jobs.formatPlan' | 'jobs.openPlan'> {
  return {
    'jobs.formatPlan': async ({ work, rows }, { signal }) => {
      const resolved = sources.resolveJobSides(work);
      const createDryRun: CreateDryRunFn = (...listeners) => service.createPlanDryRun(resolved, ...listeners);
      return { text: await formatReviewPlan(service.hooks, { work, rows }, createDryRun, signal) };
    },
    'jobs.openPlan': ({ name, text }) => {
      const plan = parsePlanFile(text, name);
      return {
        plan: { planId: service.plans.add(plan, clock.wallMs()), name },
        policy: plan.policy,
        // A review lists the leftover items of a list only among the extra znodes.
        removeExtra: plan.removeExtra || plan.znodes.some(({ action }) => action === 'delete'),
        exclude: plan.exclude && [...plan.exclude],
      };
    },
  };
}
