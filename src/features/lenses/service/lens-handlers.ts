/**
 * Handles the `lenses.*` calls. These calls detect products such as Kafka in a znode tree, report the state of each
 * product, and explain individual znodes.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { DecisiveZnode, lensesCommands } from '../contract.ts';
import { explainZnodeWithLenses } from '../core/explain.ts';
import { findEnclosingProducts, findProductsBelow, findProductsAtDefaultPaths } from '../core/detect-products.ts';
import type { Lens } from '../core/kit/lens.ts';
import { splitPathSegments } from '../core/kit/path-matcher.ts';
import { matchesBelowAnyRoot } from '../core/kit/patterns.ts';
import { LENS_READ_BUDGETS, LensReader, toRevision } from '../core/kit/reader.ts';
import { isKeeperError } from '#core/model/errors.ts';
import { estimateListBytes, LARGE_REPLY_BYTES } from '#core/model/read-cost.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import type { CommandHandlersFor } from '#app/shared/service/context.ts';
import type { ZnodeTreeSource } from '#app/shared/service/znodes/node-source.ts';
import { listSecretPatterns, loadLenses, type LensRegistry } from './lens-registry.ts';
import { REPORT_SUBSCRIPTION, ReportReader } from './report-reader.ts';
import { createSourceOpener, type LensHandlerDeps } from './source-opener.ts';

/** A longer list is not read again after each change. Polling its parent's stat finds the change instead. */
const MAX_WATCHED_CHILDREN = Math.floor(LARGE_REPLY_BYTES / estimateListBytes(1));

/**
 * Creates the handlers of the `lenses.*` calls. All requests use the connection's own session, and so appear in its
 * request log.
 */
export function createLensHandlers(deps: LensHandlerDeps): CommandHandlersFor<keyof typeof lensesCommands> {
  const { lensFolder, sources } = deps;
  const openSource = createSourceOpener(deps);
  /**
   * The result of the most recent load of the lens folder. This cache avoids reading the folder each time the user
   * opens a znode.
   */
  let registry: Promise<LensRegistry> | undefined;
  const reload = (): Promise<LensRegistry> => (registry = loadLenses(lensFolder));
  const reports = new ReportReader(deps, openSource, reload);

  return {
    async 'lenses.find'({ connectionId, below }, { signal }) {
      const { lenses, own } = await reload();
      const budget = below === null ? LENS_READ_BUDGETS.glance : LENS_READ_BUDGETS.search;
      const source = sources.getBulk(connectionId, below === null ? 'detection' : 'job');
      const reader = new LensReader(await openSource({ connectionId }, signal, source), budget);
      const products = await (below === null
        ? findProductsAtDefaultPaths(reader, lenses)
        : findProductsBelow(reader, lenses, below));
      return { products, own, requests: reader.requests, incomplete: reader.incomplete };
    },

    async 'lenses.listSecretPatterns'() {
      const { lenses } = await (registry ?? reload());
      return Object.fromEntries(lenses.map((lens) => [lens.id, listSecretPatterns(lens)]));
    },

    'lenses.read': (params, call) => reports.read(params, call),

    'lenses.readSample': (params, { signal }) => reports.readSample(params, signal),

    'lenses.readRevisions': (params, call) =>
      sources.readSubscribed(params, call, REPORT_SUBSCRIPTION, (source) =>
        Promise.all(params.paths.map((path) => readRevision(source, path, call.signal))),
      ),

    async 'lenses.explain'({ connectionId, path, known }, { signal }) {
      const { lenses } = await (registry ?? reload());
      const source = await openSource({ connectionId }, signal, sources.getBulk(connectionId, 'detection'));
      // The open znode comes first, so a large value is not read a second time after each change.
      const valueReader = new LensReader(source, { ...LENS_READ_BUDGETS.glance, bytes: LARGE_REPLY_BYTES });
      const explanation = await explainZnodeWithLenses(valueReader, lenses, known, path);
      if (explanation !== null || known.some(({ root }) => root !== '/' && isInSubtree(path, root))) return explanation;
      const hinted = lenses.filter((lens) => isTypicalPath(lens, path));
      const reader = new LensReader(source, LENS_READ_BUDGETS.glance);
      const found = await explainZnodeWithLenses(
        valueReader,
        lenses,
        await findEnclosingProducts(reader, hinted, path),
        path,
      );
      // Null would say that the znode is not a secret.
      if (found === null && reader.refusal !== null) throw reader.refusal;
      return found;
    },
  };
}

/** Whether a path justifies the reads that detect the lens's product around it. */
const isTypicalPath = (lens: Lens, path: string): boolean =>
  splitPathSegments(path).some((name) => lens.markerNames.includes(name)) ||
  listSecretPatterns(lens).some((pattern) => matchesBelowAnyRoot(pattern, path));

/** Lists the children, because only that sets a watch that reports a new or deleted child. */
async function readRevision(source: ZnodeTreeSource, path: string, signal: CancelSignal): Promise<DecisiveZnode> {
  try {
    const { stat } = await source.children(path, { wideAbove: MAX_WATCHED_CHILDREN }, signal);
    return { path, revision: toRevision(stat) };
  } catch (error) {
    if (!isKeeperError(error, 'NoNode', 'NoAuth')) throw error;
    return { path, revision: error.code === 'NoNode' ? toRevision(null) : 'denied' };
  }
}
