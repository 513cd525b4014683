/** Loads the znode pane, with the parts that features add to it. */

import { znodeWatchTabSlot } from '../../znodes/view/extensions.ts';

export const loadNodeView = () => znodeWatchTabSlot.loadWith(import('./NodeView.vue'));
