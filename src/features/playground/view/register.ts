/** Adds the playground feature to the UI. */

import { recipeToolsSlot } from '../../coordination/view/extensions.ts';

recipeToolsSlot.addLazy(() => import('./TryButton.vue'));
