/** The handler that reports what an open connection or file is used for. */

import { BOUNDS, Reader } from '../../lenses/core/kit/reader.ts';
import { ProductOwnership } from '../../lenses/core/ownership.ts';
import type { HandlersOf } from '../../../app/service/context.ts';
import { fileForLenses } from '../../lenses/service/lens-source.ts';
import { loadLenses, type LensFolder } from '../../lenses/service/shelf.ts';
import type { Sources } from '../../../app/service/sources/sources.ts';
import { findInhabitants } from './inhabitants.ts';

export const overviewHandlers = (
  sources: Sources,
  lensFolder: LensFolder | undefined,
): HandlersOf<'overview.inhabitants'> => ({
  'overview.inhabitants'({ connectionId }, { signal }) {
    const source = sources.get(connectionId);
    let ownership: ProductOwnership | undefined;
    return findInhabitants(source, signal, async (path, holder) => {
      // Recognizing a product needs no session lookups, so a live source can be read like a file.
      ownership ??= new ProductOwnership(
        new Reader(await fileForLenses(source, signal), BOUNDS.glance),
        (await loadLenses(lensFolder)).lenses,
      );
      return (await ownership.findOwner(path, [holder])) != null;
    });
  },
});
