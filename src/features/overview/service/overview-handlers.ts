/**
 * Handles the call that detects what an ensemble or an opened file is used for, for example which products store their
 * znodes in it.
 */

import { LENS_READ_BUDGETS, LensReader } from '../../lenses/core/kit/reader.ts';
import { OwningProductFinder } from '../../lenses/core/ownership.ts';
import { createNodeSourceReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import type { CommandHandlersFor } from '#app/shared/service/context.ts';
import { createLensSourceForOpenedFile } from '../../lenses/service/lens-source.ts';
import { loadLenses, type CustomLensFolder } from '../../lenses/service/lens-registry.ts';
import type { NodeSourceRegistry } from '#app/sources/service/source-registry.ts';
import { detectEnsembleUseCases } from './detect-usage.ts';

export const createOverviewHandlers = (
  sources: NodeSourceRegistry,
  lensFolder: CustomLensFolder | undefined,
): CommandHandlersFor<'overview.detectUsages'> => ({
  'overview.detectUsages'({ connectionId }, { signal }) {
    const source = sources.getBulk(connectionId, 'detection');
    // `createLensSourceForOpenedFile` provides no session information, which recognizing a product does not need.
    const createFinder = async () => {
      const reader = new LensReader(await createLensSourceForOpenedFile(source, signal), LENS_READ_BUDGETS.glance);
      return { reader, finder: new OwningProductFinder(reader, (await loadLenses(lensFolder)).lenses) };
    };
    let ownership: ReturnType<typeof createFinder> | undefined;
    return detectEnsembleUseCases(createNodeSourceReadOperations(source, signal), signal, async (path, holder) => {
      const { reader, finder } = await (ownership ??= createFinder());
      // A znode whose product could not be looked up must not be reported as a stuck lock.
      return (await finder.findOwner(path, [holder])) != null || reader.refusal !== null;
    });
  },
});
