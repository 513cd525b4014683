/** Runs `zooscope locks`, which lists the holders and waiters of the locks in one ensemble. */

import { formatCount } from '#core/base/units.ts';
import { znodeExists } from '#core/client/znode-existence.ts';
import type { RecipeReport } from '../contract.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { createCustomLensFolder } from '../../lenses/node/lens-folder.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import {
  findRecipesWithinRequestLimit,
  readRecipeAtPath,
  scanForAllRecipes,
  type RecipeSearchContext,
} from '../service/recipe-finder.ts';
import { createEndpointReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import { loadLenses } from '../../lenses/service/lens-registry.ts';
import { listEphemeralPaths } from '../../sessions/service/client-registry.ts';
import { lookUpSessions } from '../../sessions/service/find-sessions.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { toTransferEndpoint } from '#app/ensemble/cli/session-endpoint.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { toLockJson, formatLockFindingsAndWarnings, formatLocksTable, formatLockQueueTable } from './format-locks.ts';
import { createSessionError } from '#app/ensemble/cli/ensemble-connection.ts';
import { EXIT_QUERY_FAILED, runQueryCommand, type QueryCommandDeps } from '#app/ensemble/cli/run-query.ts';
import { openEnsembleOrDataDir, type EnsembleOrDataDir } from '../../data-dir/cli/ensemble-or-files.ts';
import type { LocksCommand } from './command.ts';

/** The exit code if the search did not cover every znode, or if some znodes were not readable. */
const EXIT_INCOMPLETE = 1;
const PROGRESS_INTERVAL_MS = 5_000;

interface ListLocksOptions {
  /**
   * The path to search. If null, the command searches common lock paths such as /locks, and then the rest of the tree
   * up to a limit on the number of requests.
   */
  readonly path: string | null;
  /** The maximum number of znodes to read per second. */
  readonly rate: number | null;
  readonly json: boolean;
  /** The app's data directory, which holds the user's custom lenses. */
  readonly dataDirectory: string;
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
  readonly signal: AbortSignal;
}

/** Runs `zooscope locks` and returns the exit code. */
export function runLocksCommand(options: QueryCommandDeps & { readonly command: LocksCommand }): Promise<number> {
  const { command, dataDirectory, stdout, stderr, reportError, signal } = options;
  const { task, at } = command;
  return runQueryCommand(options, {
    path: task.path,
    readsNodes: true,
    open: () => openEnsembleOrDataDir(at, options),
    async answer(ensemble) {
      if (ensemble.isSessionEstablished)
        return listLocks(ensemble, { ...task, json: at.json, dataDirectory, stdout, stderr, signal });
      reportError(createSessionError(ensemble));
      return EXIT_QUERY_FAILED;
    },
  });
}

/** Finds and prints the locks, and returns the exit code. Throws the same errors as the `export` command. */
async function listLocks(ensemble: EnsembleOrDataDir, options: ListLocksOptions): Promise<number> {
  const { path, json, stdout, stderr, signal } = options;
  const endpoint = toTransferEndpoint(ensemble, signal);
  const { lenses } = await loadLenses(createCustomLensFolder(options.dataDirectory));
  const context: RecipeSearchContext =
    ensemble.past === undefined
      ? {
          signal,
          lenses,
          nowMs: nodeJsClock.wallMs(),
          findSessionLocations: (sessions, own) => lookUpSessions(ensemble.serverQueries, sessions, own),
        }
      : {
          signal,
          lenses,
          nowMs: ensemble.past.atMs,
          findSessionLocations: () => Promise.resolve({ at: new Map(), setting: null }),
        };
  const listEphemerals = (): Promise<string[] | null> =>
    listEphemeralPaths(ensemble.serverQueries, ensemble.client.chroot, signal);
  const singleReport =
    path === null ? null : await readRecipeAtPath(createEndpointReadOperations(endpoint), path, false, context);
  const report =
    singleReport ??
    (path === null
      ? await findRecipesWithinRequestLimit(createEndpointReadOperations(endpoint), null, context, { listEphemerals })
      : await searchSubtree(endpoint, path, options, context));
  if (json) for (const found of report.found) stdout(toJsonOutputLine(toLockJson(found, report.findings)));
  else if (singleReport?.found[0] !== undefined) stdout(formatLockQueueTable(singleReport.found[0], report.atMs));
  else if (report.found.length > 0) stdout(formatLocksTable(report));
  stderr(formatLockFindingsAndWarnings(report));
  return report.more || report.unreadableTotal > 0 || ensemble.past?.lacksTransactions ? EXIT_INCOMPLETE : 0;
}

async function searchSubtree(
  endpoint: TransferEnsembleConnection,
  path: string,
  { rate, stderr }: ListLocksOptions,
  context: RecipeSearchContext,
): Promise<RecipeReport> {
  const client = await endpoint.prepare();
  if (!(await znodeExists(client, path))) throw new KeeperError(ErrorCode.NoNode, path);
  const total = await endpoint.countSubtree(path);
  if (total !== null) stderr(`scanning ${formatNodeCount(total)} under ${path}\n`);
  let lastProgressMs = nodeJsClock.monotonicMs();
  const onProgress = (nodes: number, found: number): void => {
    if (nodeJsClock.monotonicMs() - lastProgressMs < PROGRESS_INTERVAL_MS) return;
    lastProgressMs = nodeJsClock.monotonicMs();
    stderr(`scanned ${formatNodeCount(nodes)}; locks and other recipes found: ${formatCount(found)}\n`);
  };
  return scanForAllRecipes(endpoint, { path, nodesPerSecondMax: rate, onProgress }, context);
}
