/** Whether anybody can see this window: what is asked for only to be looked at can wait while nobody can. */

import { readonly, ref, type Ref } from 'vue';

const shown = ref<boolean>(typeof document === 'undefined' || document.visibilityState !== 'hidden');

if (typeof document !== 'undefined') {
  document.addEventListener('visibilitychange', () => {
    shown.value = document.visibilityState !== 'hidden';
  });
}

/** False while the window is minimised, or its tab is behind another. */
export const windowShown: Readonly<Ref<boolean>> = readonly(shown);
