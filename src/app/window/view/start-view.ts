/** Starts the UI over a link to the host, which is either the page's real link or a test link. */

import { createPinia } from 'pinia';
import { createApp, watch, type App as VueApp } from 'vue';
import { createBackendApiClient, type BackendConnection } from '../../shared/view/api/api-client.ts';
import App from './App.vue';
import { blockImeKeyEvents } from '../../shared/view/base/composing-keys.ts';
import { registerLanguageCommands } from '../../shared/view/base/commands.ts';
import { appStartHooks } from '../../shared/view/base/start-hooks.ts';
import { applyLanguage } from '../../shared/view/i18n/i18n.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { loadNodeView } from '../../explorer/view/load-node-view.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { provideBackend } from '../../shared/view/stores/backend.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import { useBrowserAddressStore } from './stores/browser-address.ts';
import { useRequestsToOpenStore } from '../../shared/view/stores/open-requests.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { usePasswordStorageStore } from '../../secrets/view/stores/password-storage.ts';
import { useWindowCloseStore } from './stores/window-close.ts';
import { useMenusStore } from './stores/menus.ts';
import { useProfilesStore } from '../../connections/view/stores/profiles.ts';
import { useRoutePromptsStore } from '../../connections/view/stores/route-prompts.ts';
import { withSecretPrompts, useSecretsStore } from '../../secrets/view/stores/secrets.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useHistoryStore } from '../../history/view/stores/history.ts';
import { useJobsStore } from '../../jobs/view/stores/jobs.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import './register.ts';
import './dialogs/register.ts';
import '../../shared/view/theme/fonts.css';
import '../../shared/view/theme/tokens.css';
import '../../shared/view/theme/base.css';
import { usePreviousConnectionsStore } from './stores/previous-connections.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';

/**
 * Mounts the UI on an element, then shows a connection that is already open or the one requested on the command line.
 */
export async function startUi(link: BackendConnection, element: Element): Promise<VueApp> {
  provideBackend(
    withSecretPrompts(createBackendApiClient(link), (profileId, name) => useSecretsStore().ask(profileId, name)),
  );
  // If this fails, the app store tries again with the saved language, and reports the failure.
  await applyLanguage('system').catch(() => undefined);
  registerLanguageCommands();
  blockImeKeyEvents(window);

  const app = createApp(App).use(createPinia());
  const toasts = useToastsStore();

  useWindowCloseStore().start();
  useMenusStore().start();
  const previous = usePreviousConnectionsStore();
  // The pane then loads while the backend starts. A failure is reported when a znode is shown.
  if (previous.isRestoring) loadNodeView().catch(() => undefined);
  app.mount(element);

  const started = [
    useAppStore().start(),
    useProfilesStore().start(),
    useConnectionsStore().start(),
    ...appStartHooks.items.map(async (hook) => hook()),
    ...(isViewer() ? [] : [useJobsStore().start(), useRoutePromptsStore().start()]),
  ];
  // The first page does not wait for the keychain, which may be slow.
  if (!isViewer())
    usePasswordStorageStore()
      .start()
      .catch((thrown: unknown) => toasts.showError(useText().t('start.loadFailed'), thrown));
  useHistoryStore();

  for (const result of await Promise.allSettled(started)) {
    if (result.status === 'rejected') toasts.showError(useText().t('start.loadFailed'), result.reason);
  }
  notifyInterruptedJobs();

  // If the backend has open connections, only the page was reloaded.
  const isRestart = useConnectionsStore().list.length === 0;
  previous.start();
  await showInitialPage(toasts);
  if (isRestart) void previous.reopenAll();
  else previous.isRestoring = false;

  useAppStore().isStartingUp = false;
  if (useAppStore().info?.host === 'web') (await import('./report-other-windows.ts')).reportOtherWindows();
  if (!isViewer()) await useRequestsToOpenStore().start();
  return app;
}

/**
 * The sessionStorage key for the ID of the connection in the left editor group. Each browser tab has its own value,
 * which is discarded when the tab closes.
 */
const ACTIVE_CONNECTION_KEY = 'zooscope.shown';

async function showInitialPage(toasts: ReturnType<typeof useToastsStore>): Promise<void> {
  const workbench = useWorkbenchStore();
  const connections = useConnectionsStore();
  const address = useBrowserAddressStore();
  const { startProfileId = null, startFile, host } = useAppStore().info ?? {};
  const [only, another] = useProfilesStore().profiles;
  const open = connections.list.at(-1);
  // Restore the active connection, so that a reload never switches the user to a different ensemble.
  const previousId = sessionStorage.getItem(ACTIVE_CONNECTION_KEY);
  watch(
    () => workbench.leftId,
    (id) => sessionStorage.setItem(ACTIVE_CONNECTION_KEY, id ?? ''),
  );
  // Any open connection can have tabs in the right editor group.
  for (const state of connections.list) workbench.ensureWorkspace(state);
  try {
    if (connections.byId.has(previousId ?? '')) workbench.show(previousId);
    if ((host === 'web' && (await address.openCurrent())) || workbench.shownId !== null) return;
    if (startFile !== undefined) useDialogsStore().open({ kind: 'openFile', file: startFile });
    // `--connect` chooses the connection for the first load. The user may have closed it before a reload.
    else if (startProfileId !== null && previousId === null)
      await usePreviousConnectionsStore().openChosen(startProfileId);
    else if (startProfileId !== null) await workbench.openProfile(startProfileId);
    else if (open !== undefined) workbench.show(open.connectionId);
    else if (isViewer() && only !== undefined && another === undefined) await workbench.openProfile(only.id);
  } catch (error) {
    toasts.showError(useText().t('start.openFailed'), error);
  } finally {
    if (host === 'web') address.start();
  }
}

/** Notifies the user of jobs that were interrupted when the app last exited and that can be resumed. */
function notifyInterruptedJobs(): void {
  const jobs = useJobsStore().list.filter(({ state, resumable }) => state === 'interrupted' && resumable);
  const [first] = jobs;
  if (first === undefined) return;
  const { t, count } = useText();
  const show = (): void => useActivityStore().showJob(first.jobId);
  useToastsStore().show(count('jobs.job.interrupted', jobs.length), 'info', {
    label: t('jobs.job.show'),
    run: show,
  });
}
