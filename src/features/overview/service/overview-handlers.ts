/** The handler that reports what an open connection or file is used for. */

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
      // The lens source for files also works for a live connection here, because recognizing a product needs no session
      // information.
      ownership ??= new ProductOwnershipResolver(
        new LensReader(await createFileLensSource(source, signal), LENS_READ_BUDGETS.glance),
        (await loadLenses(lensFolder)).lenses,
      );
      return (await ownership.findOwner(path, [holder])) != null;
    });
  },
});
