/** The handlers of `dataDir.*`. */

import type { TaskManager } from '#app/shared/service/shell/tasks.ts';
import { resolveEnteredPath } from '#app/shared/service/entered-path.ts';
import { dataDirErrors } from '../contract/errors.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { CommandResult } from '#app/shared/contract/contract.ts';
import type { dataDirCommands, LoggedTransaction } from '../contract.ts';
import type { LocalEnsembleOptions } from '../../local-ensemble/contract.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { searchTxnLogs, toLoggedTransactionHeader, type MatchedTransaction } from '../core/log-search.ts';
import { MAX_ZXID } from '../core/data-dir.ts';
import { inspectDataDir } from '../core/inspect.ts';
import { searchNodeChanges, readNodeHistoryPage, readNodeAtZxid } from '../core/node-history.ts';
import { rebuildLatestTree, rebuildTreeAtZxid } from '../core/point-in-time.ts';
import { createDataDirFiles, createRepairedDataDirFiles, resetConfigZnode } from '../core/new-data-dir.ts';
import type { DataDirReadOptions } from '../core/ports.ts';
import { summarizeTxnLogs, summarizeSessionChanges, buildActivityHistogram } from '../core/summary.ts';
import type { ConnectionsService } from '#app/connections/service/connections-service.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '#app/shared/service/context.ts';
import type { LocalEnsembleService } from '../../local-ensemble/service/local-ensemble-service.ts';
import type { NodeSourceRegistry } from '#app/sources/service/source-registry.ts';
import type { OpenedDataDir } from './open-data-dir.ts';
import { planRestoreFromDataDir } from './plan-restore.ts';
import type { DataDirSourceProvider, DataDirSourceProviderDeps } from './data-dir-provider.ts';

const PAGE_SIZE = 200;
const MAX_OPERATIONS_SHOWN = 50;
const SINGLE_SERVER: Omit<LocalEnsembleOptions, 'name'> = {
  servers: 1,
  observers: 0,
  clientPort: null,
  engine: 'embedded',
  zookeeper: null,
  stays: false,
  sampleTree: false,
};

export interface DataDirDeps {
  readonly ports: DataDirSourceProviderDeps;
  readonly provider: DataDirSourceProvider;
  readonly sources: NodeSourceRegistry;
  readonly connections: ConnectionsService;
  readonly localEnsembles: LocalEnsembleService;
  readonly tasks: TaskManager;
  readonly emit: ServiceEventEmitFn;
}

/**
 * Creates the handlers. Each one throws UsageError (UnknownConnection) if the id does not belong to an open data
 * directory.
 */
export function createDataDirHandlers(deps: DataDirDeps): CommandHandlersFor<keyof typeof dataDirCommands> {
  const { provider, connections, emit } = deps;
  const getOpenDataDir = (connectionId: string): OpenedDataDir => {
    const open = provider.find(connectionId);
    if (open === undefined) throw new UsageError('UnknownConnection', dataDirErrors.notOpen());
    return open;
  };
  const runScan = <T>(connectionId: string, signal: CancelSignal, scan: (options: DataDirReadOptions) => Promise<T>) =>
    deps.tasks.run(
      { title: null, signal, onProgress: (part) => emit('dataDir.progress', { connectionId, part }) },
      (task) => scan({ signal: task.signal, onPart: task.setProgress }),
    );
  return {
    'dataDir.summary': ({ connectionId }, { signal }) =>
      runScan(connectionId, signal, (options) => summarizeTxnLogs(getOpenDataDir(connectionId).dir, options)),
    'dataDir.skipped': ({ connectionId }) => [...getOpenDataDir(connectionId).dir.skipped],
    'dataDir.histogram': ({ connectionId, sinceMs, untilMs }, call) =>
      buildActivityHistogram(getOpenDataDir(connectionId).dir, sinceMs, untilMs, call),
    'dataDir.move': ({ connectionId, target: request }, call) =>
      getOpenDataDir(connectionId)
        .seek(request, call)
        .finally(() => provider.showDataDir(connectionId, getOpenDataDir(connectionId))),
    'dataDir.changes': ({ connectionId, query }, call) =>
      readChangesPage(searchTxnLogs(getOpenDataDir(connectionId).dir, { ...query, back: true }, call)),
    async 'dataDir.nodeHistory'({ connectionId, path, lastZxid = MAX_ZXID }, call) {
      const { dir } = getOpenDataDir(connectionId);
      return readNodeHistoryPage(
        searchNodeChanges(dir, path, lastZxid, call),
        (await summarizeTxnLogs(dir, call)).deletions,
        PAGE_SIZE,
      );
    },
    async 'dataDir.difference'({ connectionId, path, zxid }, call) {
      const { dir } = getOpenDataDir(connectionId);
      return {
        before: await readNodeAtZxid(dir, path, zxid - 1n, call),
        after: await readNodeAtZxid(dir, path, zxid, call),
      };
    },
    'dataDir.session': ({ connectionId, session }, call) =>
      getOpenDataDir(connectionId).sessions.describe(session, call),
    'dataDir.countSessionChanges': ({ connectionId, session }, call) =>
      summarizeSessionChanges(getOpenDataDir(connectionId).dir, session, call),
    'dataDir.inspect': ({ connectionId }, { signal }) =>
      runScan(connectionId, signal, (options) =>
        inspectDataDir(getOpenDataDir(connectionId).dir.withoutIndexes(), options),
      ),
    'dataDir.planRestore': ({ connectionId, targetId, request }, call) =>
      planRestoreFromDataDir(
        getOpenDataDir(connectionId),
        request,
        { connectionId: targetId, client: connections.get(targetId).client },
        call,
      ),
    ...createNewDataDirHandlers(deps, provider, getOpenDataDir),
  };
}

/** Creates the handlers that write a new data directory from an open one. */
function createNewDataDirHandlers(
  { ports, sources: { files }, localEnsembles }: DataDirDeps,
  provider: DataDirSourceProvider,
  getOpenDataDir: (connectionId: string) => OpenedDataDir,
): CommandHandlersFor<'dataDir.repair' | 'dataDir.startLocal'> {
  return {
    async 'dataDir.repair'({ connectionId, folder }, call) {
      const target = resolveEnteredPath(ports.transfer.files, folder);
      const { dir } = getOpenDataDir(connectionId);
      await provider.dataDisk.write(
        target,
        await createRepairedDataDirFiles(dir, await rebuildLatestTree(dir, call)),
        dir.files.path,
      );
      return null;
    },
    async 'dataDir.startLocal'({ connectionId }, call) {
      const {
        dir,
        shown: { zxid },
      } = getOpenDataDir(connectionId);
      const name = `${files.find(connectionId)?.state.name.slice(0, 60)} ${formatHexId(zxid)}`;

      const replayed = await rebuildTreeAtZxid(dir, zxid, call);
      resetConfigZnode(replayed);
      const seed = createDataDirFiles(replayed);

      const options = { ...SINGLE_SERVER, name };
      const { profileId } = await localEnsembles.create(options, (directory) =>
        provider.dataDisk.seed(directory, seed),
      );
      return { profileId };
    },
  };
}

async function readChangesPage(found: AsyncIterable<MatchedTransaction>): Promise<CommandResult<'dataDir.changes'>> {
  const changes: LoggedTransaction[] = [];
  for await (const { header, parts, multi } of found) {
    if (changes.length === PAGE_SIZE) return { changes, more: true };
    changes.push({
      ...toLoggedTransactionHeader(header),
      multi,
      parts: parts.slice(0, MAX_OPERATIONS_SHOWN).map(({ kind, path }) => ({ kind, path })),
      partsTotal: parts.length,
    });
  }
  return { changes, more: false };
}
