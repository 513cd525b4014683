/**
 * Collects what is needed to undo a session's changes: the state of each znode just before the session first changed
 * it.
 */

import type { SessionDeeds } from '../../../app/contract/jobs.ts';
import type { DataTree } from '../../../server/tree/data-tree.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { isWithin, pathLineage } from '../../../core/model/zpath.ts';
import { formatId } from '../../../core/model/zxid.ts';
import type { Choice } from '../../../core/transfer/api.ts';
import { relativePath } from '../../../core/transfer/order.ts';
import { firstChange, partFits, type LogQuery } from './changes.ts';
import { ZXID_MAX, type DataDir } from './data-dir.ts';
import { createsEphemeral, partsOf } from './log/parts.ts';
import { refusePartial, treeAt } from './moments.ts';
import { PastTree } from './past-tree.ts';
import type { ReadWatch } from './ports.ts';

/** The maximum number of individual znodes that can be passed to a job. */
export const DEEDS_NODES_MAX = 100_000;

export interface BeforeDeeds {
  /** The znodes that existed before the session changed them, and their ancestors. */
  readonly past: PastTree;
  /** The paths that the session changed or created, excluding ephemeral znodes. */
  readonly touched: ReadonlySet<string>;
}

/**
 * @throws UsageError NothingToPutBack if the session changed nothing, NoSuchMoment if the files lack the earlier state,
 *   or FileFailed if a file cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function beforeDeeds(dir: DataDir, deeds: SessionDeeds, watch: ReadWatch): Promise<BeforeDeeds> {
  const query: LogQuery = {
    ...deeds,
    kinds: deeds.onlyDeletions ? ['delete'] : ['create', 'setData', 'setACL', 'delete'],
  };
  const first = await firstChange(dir, query, watch);
  const last = await firstChange(dir, { ...query, back: true }, watch);
  const nothing = new UsageError(
    'NothingToPutBack',
    `in these logs the session ${formatId(deeds.session)} changed no persistent node at or below ${deeds.path}`,
  );
  if (first === null || last === null) throw nothing;
  const running = await treeAt(dir, first.header.zxid - 1n, watch);
  refusePartial(running);
  const past = new PastTree();
  past.atMs = running.atMs;
  past.tree.lastZxid = running.zxid;
  if (running.precision !== 'exact') past.horizon = ZXID_MAX;
  const touched = new Set<string>();
  await running.advance(dir, last.header.zxid, watch, ({ header, body }) => {
    if (header.sessionId !== deeds.session) return;
    for (const part of partsOf(body)) {
      const { path } = part;
      if (
        path === null ||
        touched.has(path) ||
        !partFits(part, query) ||
        createsEphemeral(part.body) ||
        (running.tree.stat(path)?.ephemeralOwner ?? 0n) !== 0n
      )
        continue;
      // Znodes that the session itself created are not copied, and neither are their descendants.
      for (const each of pathLineage(path))
        if (!touched.has(each) && (each === path || !past.tree.has(each))) copyNode(running.tree, past.tree, each);
      touched.add(path);
    }
  });
  if (running.zxid !== last.header.zxid)
    throw new UsageError(
      'NoSuchMoment',
      `the logs have a hole after ${formatId(running.zxid)}, while that session was at work`,
    );
  if (touched.size === 0) throw nothing;
  return { past, touched };
}

function copyNode(from: DataTree, to: DataTree, path: string): void {
  const node = from.node(path);
  if (node === undefined) return;
  const { data, acl } = node;
  if (!to.has(path))
    to.state.create(
      { path, data: null, acl, owner: node.ephemeralOwner, parentCVersion: -1 },
      { zxid: node.czxid, timeMs: node.ctime, changes: null },
    );
  to.state.setData(path, data, node.version, { zxid: node.mzxid, timeMs: node.mtime, changes: null });
  to.state.setAcl(path, acl, node.aversion);
}

/**
 * Converts paths to the selection for a job that is rooted at `root`. Their ancestors are created if they are missing,
 * and are otherwise left unchanged.
 */
export function choicesOf(root: string, paths: ReadonlySet<string>, below: boolean): Choice[] {
  const all = new Set([...paths].flatMap((path) => pathLineage(path)));
  return [...all]
    .filter((path) => isWithin(path, root))
    .map((path) => ({ path: relativePath(root, path), below: below && paths.has(path), ifMissing: !paths.has(path) }));
}
