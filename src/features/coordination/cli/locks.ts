/** `zooscope locks`: who holds what, and who waits, in one ensemble. */

import { isThere } from '../../../core/client/presence.ts';
import type { CoordinationReport } from '../contract.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { KeeperError } from '../../../core/model/errors.ts';
import { lensFolder } from '../../lenses/node/lens-folder.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { findKnown, readOne, searchAll, type About } from '../service/finder.ts';
import { nodesOfEndpoint } from '../../../app/service/scan/nodes.ts';
import { loadLenses } from '../../lenses/service/shelf.ts';
import { listEphemeralPaths } from '../../sessions/service/client-book.ts';
import { findSessions } from '../../sessions/service/find-sessions.ts';
import type { Endpoint } from '../../../core/transfer/endpoint.ts';
import { countText } from '../../../app/cli/text-format.ts';
import { endpointOf } from '../../../app/cli/endpoint-of.ts';
import { jsonLine } from '../../../app/cli/json.ts';
import { lockFields, locksNotes, locksTable, queueTable } from './locks-text.ts';
import { noSessionText } from '../../../app/cli/one-ensemble.ts';
import { EXIT_NOT_KNOWN, runQuery, type QueryDeps } from '../../../app/cli/run-query.ts';
import { openEnsembleOrFiles, type EnsembleOrFiles } from '../../data-dir/cli/ensemble-or-files.ts';
import type { LocksCommand } from './command.ts';

/** There is more than was looked at, or something may not be read. */
const EXIT_NOT_ALL = 1;
/** Between two words on how far it is. */
const PROGRESS_EVERY_MS = 5_000;

interface LocksOptions {
  /** Null: the well-known paths, and as much of the tree as fits into the request budget. */
  readonly path: string | null;
  /** Nodes a second at most. */
  readonly rate: number | null;
  readonly json: boolean;
  /** The app's directory, which holds the user's own lenses. */
  readonly dataDirectory: string;
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
  readonly signal: AbortSignal;
}

/** @returns the exit code */
export function runLocks(options: QueryDeps & { readonly command: LocksCommand }): Promise<number> {
  const { command, dataDirectory, stdout, stderr, signal } = options;
  const { task, at } = command;
  return runQuery(options, {
    path: task.path,
    readsNodes: true,
    open: () => openEnsembleOrFiles(at, options),
    async answer(ensemble, say) {
      if (ensemble.stands)
        return listLocks(ensemble, { ...task, json: at.json, dataDirectory, stdout, stderr, signal });
      say(noSessionText(ensemble));
      return EXIT_NOT_KNOWN;
    },
  });
}

/** @returns the exit code @throws what an export throws */
async function listLocks(ensemble: EnsembleOrFiles, options: LocksOptions): Promise<number> {
  const { path, json, stdout, stderr, signal } = options;
  const endpoint = endpointOf(ensemble, signal);
  const { lenses } = await loadLenses(lensFolder(options.dataDirectory));
  const about: About =
    ensemble.past === undefined
      ? {
          signal,
          lenses,
          nowMs: nodeClock.wallMs(),
          findPlaces: (sessions, own) => findSessions(ensemble.asking, sessions, own),
        }
      : {
          signal,
          lenses,
          nowMs: ensemble.past.atMs,
          findPlaces: () => Promise.resolve({ at: new Map(), setting: null }),
        };
  const listEphemerals = (): Promise<string[] | null> =>
    listEphemeralPaths(ensemble.asking, ensemble.client.chroot, signal);
  const one = path === null ? null : await readOne(nodesOfEndpoint(endpoint), path, false, about);
  const report =
    one ??
    (path === null
      ? await findKnown(nodesOfEndpoint(endpoint), null, about, { listEphemerals })
      : await search(endpoint, path, options, about));
  if (json) for (const found of report.found) stdout(jsonLine(lockFields(found, report.findings)));
  else if (one?.found[0] !== undefined) stdout(queueTable(one.found[0], report.atMs));
  else if (report.found.length > 0) stdout(locksTable(report));
  stderr(locksNotes(report));
  return report.more || report.unreadableTotal > 0 ? EXIT_NOT_ALL : 0;
}

async function search(
  endpoint: Endpoint,
  path: string,
  { rate, stderr }: LocksOptions,
  about: About,
): Promise<CoordinationReport> {
  const client = await endpoint.prepare();
  if (!(await isThere(client, path))) throw new KeeperError(ErrorCode.NoNode, path);
  const total = await endpoint.countAt(path);
  if (total !== null) stderr(`going through ${countText(total)} nodes below ${path}\n`);
  let told = nodeClock.monotonicMs();
  const onProgress = (nodes: number, found: number): void => {
    if (nodeClock.monotonicMs() - told < PROGRESS_EVERY_MS) return;
    told = nodeClock.monotonicMs();
    stderr(`${countText(nodes)} nodes, ${countText(found)} found\n`);
  };
  return searchAll(endpoint, { path, nodesPerSecondMax: rate, onProgress }, about);
}
