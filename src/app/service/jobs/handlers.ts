/** Handles the `jobs.*` and `files.*` calls. */

import type { HandlersOf } from '../context.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { Ports } from '../ports.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { Sources } from '../sources/sources.ts';
import { readDifference } from './difference.ts';
import { readFileInfo, suggestFile } from './export-info.ts';
import type { TransferService } from './transfer-service.ts';

const FILES_SHOWN_MAX = 200;

type Names =
  | 'jobs.read'
  | 'jobs.write'
  | 'jobs.list'
  | 'jobs.items'
  | 'jobs.difference'
  | 'jobs.control'
  | 'jobs.setRate'
  | 'files.suggestName'
  | 'files.list'
  | 'files.info'
  | 'files.choose';

export function transferHandlers(
  service: TransferService,
  connections: ConnectionsService,
  sources: Sources,
  ports: Ports,
): HandlersOf<Names> {
  const { files, tools } = ports.transfer;
  return {
    'jobs.read': ({ work, dryRun, nodesPerSecondMax = null }) => {
      const reads = work.kind === 'export' || work.kind === 'compare';
      if (!reads && !dryRun)
        throw new UsageError('InvalidParams', `dryRun: a ${work.kind} writes, and is started by jobs.write`);
      return service.start(sources.workOn(work), dryRun, nodesPerSecondMax);
    },
    'jobs.write': ({ connectionId, work, nodesPerSecondMax }) => {
      if (work.kind === 'export' || work.kind === 'compare')
        throw new UsageError('InvalidParams', `work: a ${work.kind} is started by jobs.read`);
      if (work.connectionId !== connectionId)
        throw new UsageError('InvalidParams', 'connectionId: not the connection that the work writes to');
      return service.start(sources.workOn(work), false, nodesPerSecondMax);
    },
    'jobs.list': () => service.list(),
    'jobs.items': ({ jobId, actions, from, count }) => service.items(jobId, actions, from, count),
    'jobs.difference': async ({ jobId, path }, { signal }) =>
      readDifference({ connections, files, tools, opened: sources.files }, await service.get(jobId), path, signal),
    'jobs.control': async ({ jobId, action }) => {
      await service.control(jobId, action);
      return {};
    },
    'jobs.setRate': async ({ jobId, nodesPerSecondMax }) => {
      await service.setRate(jobId, nodesPerSecondMax);
      return {};
    },
    'files.suggestName': async ({ connectionId, path }) => ({
      file: await suggestFile(
        files,
        sources.files.find(connectionId)?.state.name ?? connections.get(connectionId).profile.name,
        path,
        ports.clock.wallMs(),
      ),
    }),
    'files.list': async () => {
      const found = [...(await files.list())].sort((a, b) => b.atMs - a.atMs);
      return { folder: files.folder, files: found.slice(0, FILES_SHOWN_MAX).map((file) => ({ ...file })) };
    },
    'files.info': ({ file }) => readFileInfo(ports.transfer, file),
    'files.choose': ({ mode, suggested }) => files.choose(mode, suggested),
  };
}
