/** The extension points of the Locks and Services views. */

import { defineLazySlot } from '../../../app/view/base/lazy-slot.ts';

/** Buttons at the end of the view's toolbar. `recipe` tells which of the two views it is. */
export const recipeToolsSlot = defineLazySlot<{ connectionId: string; recipe: 'lock' | 'service' }>();
