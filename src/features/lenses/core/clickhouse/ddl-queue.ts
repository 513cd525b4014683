/** Reads the queue of ON CLUSTER queries (DDLWorker). */

import { asInteger } from '../kit/fields.ts';
import { expandPathPattern } from '../kit/patterns.ts';
import type { LensTree } from '../kit/tree.ts';
import { decodeClickHouseHostName, parseDdlHosts, getClickHouseField, maskSqlStrings } from './entries.ts';

/**
 * The maximum number of DDL tasks to read, newest first. ClickHouse keeps 1,000 tasks. Each host runs the tasks in
 * order, so the newest tasks are enough to reveal a stuck host.
 */
const MAX_TASKS_READ = 50;
/** The number of newest tasks whose results are read. Reading a task's results costs one request per host. */
const MAX_TASKS_WITH_RESULTS = 10;

export interface ClickHouseDdlTask {
  readonly name: string;
  readonly path: string;
  readonly ageMs: number | null;
  readonly query: string;
  readonly hosts: number;
  readonly waitsFor: readonly string[];
  /** The hosts on which the query failed, each with its error code. */
  readonly failedOn: readonly string[];
  /** Whether any host is known to have run the query without an error. */
  readonly hasSucceeded: boolean;
}

/**
 * Reads the newest DDL tasks of each task queue, and returns them in the order of their creation. There can be several
 * queues, because the ClickHouse Kubernetes operator creates one for each installation.
 */
export async function readClickHouseDdlTasks(tree: LensTree): Promise<ClickHouseDdlTask[]> {
  const queues =
    (await tree.stat('task_queue')) === null
      ? await expandPathPattern(tree, '*/task_queue/ddl', MAX_TASKS_READ)
      : [{ path: tree.path('task_queue/ddl') }];
  const tasks = await tree.mapConcurrently(queues, async ({ path }) => {
    const names =
      (await tree.listChildren(path))?.filter((name) => name.startsWith('query-')).slice(-MAX_TASKS_READ) ?? [];
    return tree.mapConcurrently(names, (name) =>
      readTask(tree.subtree(`${path}/${name}`), names.slice(-MAX_TASKS_WITH_RESULTS).includes(name)),
    );
  });
  return tasks.flat();
}

async function readTask(tree: LensTree, withResults: boolean): Promise<ClickHouseDdlTask | null> {
  const [node, finished] = await Promise.all([tree.read(''), tree.listChildren('finished')]);
  if (node == null || finished === undefined) return null;
  const failedOn = [];
  let hasSucceeded = false;
  const results = await tree.reader.map(withResults ? finished : [], async (host) => ({
    host,
    code: asInteger((await tree.read(`finished/${host}`))?.text.split('\n', 1)[0]),
  }));
  for (const { host, code } of results) {
    if (code === 0) hasSucceeded = true;
    else if (code !== undefined) failedOn.push(`${decodeClickHouseHostName(host)} (${code})`);
  }
  const { name, path, ageMs, text } = node;
  const hosts = parseDdlHosts(text);
  return {
    name,
    path,
    ageMs,
    failedOn,
    hasSucceeded,
    query: maskSqlStrings(getClickHouseField(text, 'query')),
    hosts: hosts.length,
    waitsFor: hosts.filter((host) => !finished.includes(host)).map(decodeClickHouseHostName),
  };
}
