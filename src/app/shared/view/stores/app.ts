/** App-wide state: version information, settings, and the state of the link to the host. */

import { defineStore } from 'pinia';
import { ref, shallowRef } from 'vue';
import { DEFAULT_APP_SETTINGS, type AppNotice, type AppSettings } from '../../contract/app.ts';
import type { FilePickerRequest, WindowDisplayAction } from '../../contract/window.ts';
import type { CommandResult } from '../../contract/contract.ts';
import { applyLanguage } from '../i18n/i18n.ts';
import { useText } from '../i18n/use-text.ts';
import { applyTheme } from '../theme/theme.ts';
import type { BackendConnectionState } from '../api/api-client.ts';
import { BrowserAppearance } from './appearance.ts';
import { getBackend, onHostReconnect } from './backend.ts';
import { useToastsStore } from './toasts.ts';
import { isViewer } from '../base/viewer.ts';

export type AppInfo = CommandResult<'app.info'>;

/**
 * Shows the desktop app's log file in the system's file manager.
 *
 * @throws ApiError if the call fails.
 */
const showLogs = async (): Promise<void> => void (await getBackend().call('window.showLogs', {}));

/** Zooms the desktop app's window, or toggles its full screen. @throws ApiError if the call fails. */
const changeDisplay = async (action: WindowDisplayAction): Promise<void> =>
  void (await getBackend().call('window.changeDisplay', { action }));

/**
 * Starts a check for updates, whose result the desktop app shows.
 *
 * @throws ApiError if the call fails.
 */
const checkForUpdates = async (): Promise<void> => void (await getBackend().call('window.checkForUpdates', {}));

/**
 * Returns the versions of the desktop app and its runtime, or null in a browser.
 *
 * @throws ApiError if the call fails.
 */
const readDetails = async (): Promise<string | null> => (await getBackend().call('window.details', {})).text;

/**
 * Returns a page of the manual as Markdown.
 *
 * @throws ApiError if the call fails.
 */
const readManualPage = async (page: string): Promise<string> =>
  (await getBackend().call('window.manualPage', { page })).markdown ?? '';

/**
 * Lists the sections of the manual that best match a query.
 *
 * @throws ApiError if the call fails.
 */
const searchManual = async (query: string) => (await getBackend().call('window.searchManual', { query })).hits;

/**
 * Shows the native file dialog, and returns null if the user cancels.
 *
 * @throws ApiError if the call fails.
 */
const choosePath = async (request: FilePickerRequest): Promise<string | null> =>
  (await getBackend().call('window.choosePath', request)).path;

/**
 * Saves a file through the native dialog, and returns its name, or null if the user cancels.
 *
 * @throws ApiError if the call fails.
 */
const saveFile = async (name: string, bytes: Uint8Array<ArrayBuffer>): Promise<string | null> =>
  (await getBackend().call('window.saveFile', { name, bytes })).savedAs;

/**
 * The actions that the host performs for this window. They are defined outside the store, because they do not use its
 * state.
 */
const windowActions = {
  showLogs,
  changeDisplay,
  checkForUpdates,
  readDetails,
  readManualPage,
  searchManual,
  choosePath,
  saveFile,
};

function showNotice({ message, messageKeyed, level }: AppNotice): void {
  if (level === 'info') return;
  const text = useText().translateBackend(messageKeyed ?? message);
  useToastsStore().showSticky(text, undefined, undefined, level === 'error' ? 'error' : 'info');
}

function reconnect(): void {
  getBackend().reconnect();
}

/** A page stays signed in across a restart, which may have been an upgrade. Another tab may also have changed the token. */
async function reloadIfOutdated(before: AppInfo): Promise<void> {
  const now = await getBackend().call('app.info', {});
  if (now.version !== before.version || now.isViewer !== before.isViewer) location.reload();
}

export const useAppStore = defineStore('app', () => {
  const info = shallowRef<AppInfo | null>(null);
  const settings = shallowRef<AppSettings>(DEFAULT_APP_SETTINGS);
  const link = shallowRef<BackendConnectionState>({ kind: 'connecting', reason: null, opened: 0, retryAtMs: null });
  /** True until the connection or file that was requested at launch has been opened. */
  const isStartingUp = ref<boolean>(true);
  /** The current time, updated every 20 seconds, for relative times such as "3 minutes ago". */
  const nowMs = ref<number>(Date.now());
  const appearance = new BrowserAppearance();

  async function applySettings(shared: AppSettings): Promise<void> {
    const next = { ...shared, ...appearance.settings };
    settings.value = next;
    applyTheme(next.theme);
    await applyLanguage(next.language).catch((error: unknown) =>
      useToastsStore().showError(useText().t('start.languageFailed'), error),
    );
  }

  /**
   * Loads the settings and subscribes to changes.
   *
   * @throws ApiError if a call fails.
   */
  async function start(): Promise<void> {
    const api = getBackend();
    link.value = api.linkState;
    api.onLinkState((state) => {
      link.value = state;
    });
    api.on('settings.changed', (next) => void applySettings(next));
    api.on('app.notice', showNotice);
    setInterval(() => {
      nowMs.value = Date.now();
    }, 20_000);
    const [initialSettings, appInfo] = await Promise.all([api.call('settings.get', {}), api.call('app.info', {})]);
    await applySettings(initialSettings);
    info.value = appInfo;
    if (appInfo.host === 'web') onHostReconnect(() => void reloadIfOutdated(appInfo).catch(() => undefined));
    if (!isViewer()) for (const notice of await api.call('app.notices', {})) showNotice(notice);
  }

  /**
   * Applies a settings change immediately and then saves it.
   *
   * @throws ApiError if saving fails. The change is then rolled back.
   */
  async function updateSettings(changes: Partial<AppSettings>): Promise<void> {
    const before = settings.value;
    const shared = info.value?.host === 'web' ? appearance.take(before, changes) : changes;
    void applySettings({ ...before, ...changes });
    if (isViewer()) return;
    try {
      await applySettings(await getBackend().call('settings.set', shared));
    } catch (error) {
      await applySettings(before);
      throw error;
    }
  }

  return { info, settings, link, isStartingUp, nowMs, start, updateSettings, ...windowActions, reconnect };
});
