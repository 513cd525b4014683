/** Starts the UI over a link to the host, which is either the page's real link or a test link. */

import { createPinia } from 'pinia';
import { createApp, watch, type App as VueApp } from 'vue';
import { createApi, type Link } from './api/api-client.ts';
import App from './App.vue';
import { holdComposingKeys } from './base/composing-keys.ts';
import { startHooks } from './base/start-hooks.ts';
import { applyLanguage, i18n } from './i18n/i18n.ts';
import { useText } from './i18n/use-text.ts';
import { useAppStore } from './stores/app.ts';
import { provideBackend } from './stores/backend.ts';
import { useActivityStore } from './stores/activity.ts';
import { useArrivalsStore } from './stores/arrivals.ts';
import { useConnectionsStore } from './stores/connections.ts';
import { useDialogsStore } from './stores/dialogs.ts';
import { useKeepingStore } from './stores/keeping.ts';
import { useLeavingStore } from './stores/leaving.ts';
import { useMenusStore } from './stores/menus.ts';
import { useProfilesStore } from './stores/profiles.ts';
import { useQuestionsStore } from './stores/questions.ts';
import { askingForSecrets, useSecretsStore } from './stores/secrets.ts';
import { useToastsStore } from './stores/toasts.ts';
import { useHistoryStore } from './stores/history.ts';
import { useTransfersStore } from './stores/jobs.ts';
import { useTreeStore } from './stores/tree.ts';
import { useWorkbenchStore } from './stores/workbench.ts';
import './register.ts';
import './theme/fonts.css';
import './theme/tokens.css';
import './theme/base.css';

/**
 * Mounts the UI on an element, then shows a connection that is already open or the one requested on the command line.
 */
export async function startView(link: Link, element: Element): Promise<VueApp> {
  provideBackend(askingForSecrets(createApi(link), (profileId, name) => useSecretsStore().ask(profileId, name)));
  applyLanguage('system');
  holdComposingKeys(window);
  const app = createApp(App).use(createPinia());
  const toasts = useToastsStore();
  useTreeStore().start();
  useLeavingStore().start();
  useMenusStore().start();
  app.mount(element);
  const started = [
    useAppStore().start(),
    useProfilesStore().start(),
    useConnectionsStore().start(),
    ...startHooks.items.map(async (hook) => hook()),
    useTransfersStore().start(),
    useQuestionsStore().start(),
    useKeepingStore().start(),
  ];
  useHistoryStore();
  for (const result of await Promise.allSettled(started)) {
    if (result.status === 'rejected') toasts.fail(i18n.global.t('start.loadFailed'), result.reason);
  }
  tellInterrupted();
  await showFirst(toasts);
  useAppStore().beginning = false;
  await useArrivalsStore().start();
  return app;
}

/** The sessionStorage key for the active connection. The value belongs to this browser tab and ends with it. */
const SHOWN_KEY = 'zooscope.shown';

async function showFirst(toasts: ReturnType<typeof useToastsStore>): Promise<void> {
  const workbench = useWorkbenchStore();
  const connections = useConnectionsStore();
  const { startProfileId = null, startFile } = useAppStore().info ?? {};
  const open = connections.list.at(-1);
  // Restore the active connection, so that a reload never switches the user to a different ensemble.
  const before = sessionStorage.getItem(SHOWN_KEY) ?? '';
  watch(
    () => workbench.shownId,
    (id) => sessionStorage.setItem(SHOWN_KEY, id ?? ''),
  );
  try {
    if (connections.byId.has(before)) workbench.show(before);
    else if (startFile !== undefined) useDialogsStore().open({ kind: 'openFile', file: startFile });
    else if (startProfileId !== null) await workbench.openProfile(startProfileId);
    else if (open !== undefined) workbench.show(open.connectionId);
  } catch (thrown) {
    toasts.fail(i18n.global.t('start.openFailed'), thrown);
  }
}

/** Notifies the user of jobs that were interrupted when the app last exited and that can be resumed. */
function tellInterrupted(): void {
  const jobs = useTransfersStore().list.filter(({ state, resumable }) => state === 'interrupted' && resumable);
  const [first] = jobs;
  if (first === undefined) return;
  const { t, count } = useText();
  const show = (): void => useActivityStore().showJob(first.jobId);
  useToastsStore().say(count('jobs.job.interrupted', jobs.length), 'info', {
    label: t('jobs.job.show'),
    run: show,
  });
}
