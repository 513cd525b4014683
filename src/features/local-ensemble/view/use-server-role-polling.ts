/** Makes the backend poll the roles of local servers, but only while a view needs them and the window is visible. */

import { watch } from 'vue';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';

function setRolePolling(on: boolean): void {
  // Ignore errors. If the call fails, the displayed server roles are merely updated less often.
  void getBackend()
    .call('localEnsemble.watch', { on })
    .catch(() => undefined);
}

export function useServerRolePolling() {
  let subscriberCount = 0;

  /** Makes the backend poll the server roles until `unsubscribe` is called. */
  function subscribe(): void {
    if (++subscriberCount === 1 && isWindowVisible.value) setRolePolling(true);
  }

  function unsubscribe(): void {
    if (--subscriberCount === 0) setRolePolling(false);
  }

  watch(isWindowVisible, (isVisible) => {
    if (subscriberCount > 0) setRolePolling(isVisible);
  });

  function resubscribeOnReconnect(): void {
    // The backend stops polling when its connection to the UI is lost, so request polling again after a reconnect.
    getBackend().onLinkState((link) => {
      if (link.kind === 'open' && subscriberCount > 0 && isWindowVisible.value) setRolePolling(true);
    });
  }

  return { subscribe, unsubscribe, resubscribeOnReconnect };
}
