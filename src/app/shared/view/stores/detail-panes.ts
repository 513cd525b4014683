/** Counts the detail panes on the screen, so that the tree can leave them room. */

import { defineStore } from 'pinia';
import { ref } from 'vue';

export const useDetailPanesStore = defineStore('detailPanes', () => ({ count: ref<number>(0) }));
