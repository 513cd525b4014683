/**
 * The handlers of `lenses.*`. They detect the products in a source, report their state, and explain individual znodes.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { explainNode } from '../core/explain.ts';
import { findAbove, findBelow, findUsual } from '../core/find.ts';
import { partsOf } from '../core/kit/patterns.ts';
import { BOUNDS, Reader, type Bound } from '../core/kit/reader.ts';
import { readProduct } from '../core/read.ts';
import { isWithin } from '../../../core/model/zpath.ts';
import { createThrottle } from '../../../core/tasks/throttle.ts';
import type { ConnectionsService } from '../../../app/service/connections/connections-service.ts';
import type { HandlersOf, Tell } from '../../../app/service/context.ts';
import { nodesOfSource } from '../../../app/service/scan/nodes.ts';
import type { AskServer, Ports } from '../../../app/service/ports.ts';
import { askingOf } from '../../../app/service/server-queries/asking.ts';
import type { Sources } from '../../../app/service/sources/sources.ts';
import { ensembleForLenses, fileForLenses } from './lens-source.ts';
import { loadLenses, type LensFolder, type Shelf } from './shelf.ts';

const PROGRESS_INTERVAL_MS = 250;

export interface LensParts {
  readonly ports: Pick<Ports, 'clock'>;
  readonly lensFolder: LensFolder | undefined;
  readonly askServer: AskServer;
  readonly askAdmin: AskServer;
  readonly connections: ConnectionsService;
  readonly sources: Sources;
  readonly tell: Tell;
}

/** All requests use the connection's own session, and so appear in its request log. */
export function lensHandlers({
  ports,
  lensFolder,
  askServer,
  askAdmin,
  connections,
  sources,
  tell,
}: LensParts): HandlersOf<'lenses.find' | 'lenses.read' | 'lenses.explain'> {
  /** The lenses that were loaded last. They are cached so that opening a znode does not read the lens folder. */
  let shelf: Promise<Shelf> | undefined;
  const reload = (): Promise<Shelf> => (shelf = loadLenses(lensFolder));

  async function readerOf(
    connectionId: string,
    bound: Bound,
    signal: CancelSignal,
    onRequest?: () => void,
  ): Promise<Reader> {
    const source = sources.get(connectionId);
    const connection = connections.find(connectionId);
    const isPartial = sources.files.find(connectionId)?.pointInTime?.isPartial === true;
    if (connection === undefined)
      return new Reader({ ...(await fileForLenses(source, signal)), isPartial }, bound, onRequest);
    return new Reader(
      ensembleForLenses(nodesOfSource(source, signal), askingOf(connection, askServer, ports.clock, askAdmin), signal),
      bound,
      onRequest,
    );
  }

  return {
    async 'lenses.find'({ connectionId, below }, { signal }) {
      const { lenses, own } = await reload();
      const reader = await readerOf(connectionId, below === null ? BOUNDS.glance : BOUNDS.search, signal);
      const products = await (below === null ? findUsual(reader, lenses) : findBelow(reader, lenses, below));
      return { products, own, requests: reader.requests, more: reader.unread + reader.denied.size > 0 };
    },

    async 'lenses.read'({ connectionId, lens: id, root, all }, { signal }) {
      const lens = (await reload()).lenses.find((each) => each.id === id);
      const progress = createThrottle(ports.clock, PROGRESS_INTERVAL_MS, () =>
        tell('lenses.progress', { connectionId, lens: id, root, requests: reader.requests }),
      );
      const reader: Reader = await readerOf(connectionId, all ? BOUNDS.all : BOUNDS.first, signal, () =>
        progress.request(),
      );
      return lens === undefined ? null : readProduct(reader, lens, root).finally(() => progress.stop());
    },

    async 'lenses.explain'({ connectionId, path, known }, { signal }) {
      const { lenses } = await (shelf ?? reload());
      const reader = await readerOf(connectionId, BOUNDS.glance, signal);
      const meaning = await explainNode(reader, lenses, known, path);
      if (meaning !== null || known.some(({ root }) => root !== '/' && isWithin(path, root))) return meaning;
      const hinted = lenses.filter(({ telltales }) => partsOf(path).some((name) => telltales.includes(name)));
      return explainNode(reader, lenses, await findAbove(reader, hinted, path), path);
    },
  };
}
