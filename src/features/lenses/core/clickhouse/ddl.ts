/** Reads the queue of ON CLUSTER queries (DDLWorker). */

import { asNumber } from '../kit/fields.ts';
import { expand } from '../kit/patterns.ts';
import type { Tree } from '../kit/tree.ts';
import { hostName, hostsOf, lineOf, withoutStrings } from './entries.ts';

/** ClickHouse keeps 1,000 tasks. A host runs them in order, so the newest tasks are enough to reveal a stuck host. */
const NEWEST_MAX = 50;
/** Reading a task's results costs one request per host, so they are read only for the newest tasks. */
const ANSWERED_MAX = 10;

export interface Task {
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

/** Reads the newest tasks of each queue, oldest first. The Kubernetes operator creates one queue per installation. */
export async function readTasks(tree: Tree): Promise<Task[]> {
  const tasks: Task[] = [];
  const queues =
    (await tree.stat('task_queue')) === null
      ? await expand(tree, '*/task_queue/ddl', NEWEST_MAX)
      : [{ path: tree.path('task_queue/ddl') }];
  for (const { path } of queues) {
    const names = (await tree.names(path))?.filter((name) => name.startsWith('query-')).slice(-NEWEST_MAX) ?? [];
    tasks.push(
      ...(await tree.each(names, (name) =>
        readTask(tree.at(`${path}/${name}`), names.slice(-ANSWERED_MAX).includes(name)),
      )),
    );
  }
  return tasks;
}

async function readTask(tree: Tree, withAnswers: boolean): Promise<Task | null> {
  const node = await tree.read('');
  const finished = await tree.names('finished');
  if (node == null || finished === undefined) return null;
  const failedOn = [];
  let hasSucceeded = false;
  for (const host of withAnswers ? finished : []) {
    const code = asNumber((await tree.read(`finished/${host}`))?.text.split('\n', 1)[0]);
    if (code === 0) hasSucceeded = true;
    else if (code !== undefined) failedOn.push(`${hostName(host)} (${code})`);
  }
  const { name, path, ageMs, text } = node;
  const hosts = hostsOf(text);
  return {
    name,
    path,
    ageMs,
    failedOn,
    hasSucceeded,
    query: withoutStrings(lineOf(text, 'query')),
    hosts: hosts.length,
    waitsFor: hosts.filter((host) => !finished.includes(host)).map(hostName),
  };
}
