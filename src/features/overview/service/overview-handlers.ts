/**
 * Handles the call that detects what an ensemble or an opened file is used for, for example which products store their
 * znodes in it.
 */

import { LENS_READ_BUDGETS, LensReader } from '../../lenses/core/kit/reader.ts';
import { ProductOwnershipResolver } from '../../lenses/core/ownership.ts';
import type { HandlersOf } from '../../../app/service/context.ts';
import { createFileLensSource } from '../../lenses/service/lens-source.ts';
import { loadLenses, type CustomLensFolder } from '../../lenses/service/lens-registry.ts';
import type { NodeSourceRegistry } from '../../../app/service/sources/source-registry.ts';
import { detectEnsembleUsage } from './detect-usage.ts';

export const createOverviewHandlers = (
  sources: NodeSourceRegistry,
  lensFolder: CustomLensFolder | undefined,
): HandlersOf<'overview.inhabitants'> => ({
  'overview.inhabitants'({ connectionId }, { signal }) {
    const source = sources.get(connectionId);
    let ownership: ProductOwnershipResolver | undefined;
    return detectEnsembleUsage(source, signal, async (path, holder) => {
      // `createFileLensSource` is meant for files, and provides no session information. It is sufficient for a live
      // connection here, because recognizing a product does not need sessions.
      ownership ??= new ProductOwnershipResolver(
        new LensReader(await createFileLensSource(source, signal), LENS_READ_BUDGETS.glance),
        (await loadLenses(lensFolder)).lenses,
      );
      return (await ownership.findOwner(path, [holder])) != null;
    });
  },
});
