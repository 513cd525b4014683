/** App-wide state: version information, settings, and the state of the link to the host. */

import { defineStore } from 'pinia';
import { ref, shallowRef } from 'vue';
import { DEFAULT_SETTINGS, type Notice, type Settings } from '../../contract/app.ts';
import type { PathRequest } from '../../contract/window.ts';
import type { Result } from '../../contract/contract.ts';
import { causeIn } from '../i18n/causes.ts';
import { applyLanguage, i18n } from '../i18n/i18n.ts';
import { applyTheme } from '../theme/theme.ts';
import type { LinkState } from '../api/api-client.ts';
import { backend } from './backend.ts';
import { useToastsStore } from './toasts.ts';

export type AppInfo = Result<'app.info'>;

/**
 * Reveals the desktop app's log file.
 *
 * @throws ApiError if the call fails.
 */
const showLogs = async (): Promise<void> => void (await backend().call('window.showLogs', {}));

/**
 * Returns the versions of the desktop app and its runtime, or null in a browser.
 *
 * @throws ApiError if the call fails.
 */
const readDetails = async (): Promise<string | null> => (await backend().call('window.details', {})).text;

/**
 * Returns a page of the manual as Markdown.
 *
 * @throws ApiError if the call fails.
 */
const readManualPage = async (page: string): Promise<string> =>
  (await backend().call('window.manualPage', { page })).markdown ?? '';

/**
 * Shows the native file dialog, and returns null if the user cancels.
 *
 * @throws ApiError if the call fails.
 */
const choosePath = async (request: PathRequest): Promise<string | null> =>
  (await backend().call('window.choosePath', request)).path;

/**
 * Saves a file through the native dialog, and returns false if the user cancels.
 *
 * @throws ApiError if the call fails.
 */
const saveFile = async (name: string, bytes: Uint8Array<ArrayBuffer>): Promise<boolean> =>
  (await backend().call('window.saveFile', { name, bytes })).saved;

/**
 * Copies the version details to the clipboard.
 *
 * @throws ApiError if the call fails, or the browser's error if the clipboard is unavailable.
 */
async function copyDetails(): Promise<void> {
  const text = await readDetails();
  if (text !== null) await navigator.clipboard.writeText(text);
}

export const useAppStore = defineStore('app', () => {
  const info = shallowRef<AppInfo | null>(null);
  const settings = shallowRef<Settings>(DEFAULT_SETTINGS);
  const link = shallowRef<LinkState>({ kind: 'connecting', reason: null, opened: 0, retryAtMs: null });
  /** True until the connection or file that was requested at launch has been opened. */
  const beginning = ref<boolean>(true);
  /** The current time, updated every 20 seconds, for relative times such as "3 minutes ago". */
  const nowMs = ref<number>(Date.now());

  function take(next: Settings): void {
    settings.value = next;
    applyTheme(next.theme);
    applyLanguage(next.language);
  }

  function show({ message, level }: Notice): void {
    if (level !== 'info') useToastsStore().note(causeIn(i18n.global.locale.value, message));
  }

  /**
   * Loads the settings and subscribes to changes.
   *
   * @throws ApiError if a call fails.
   */
  async function start(): Promise<void> {
    const api = backend();
    link.value = api.linkState;
    api.onLinkState((state) => {
      link.value = state;
    });
    api.on('settings.changed', take);
    api.on('app.notice', show);
    setInterval(() => {
      nowMs.value = Date.now();
    }, 20_000);
    const [first, about] = await Promise.all([api.call('settings.get', {}), api.call('app.info', {})]);
    take(first);
    info.value = about;
    for (const notice of await api.call('app.notices', {})) show(notice);
  }

  /** Applies a settings change immediately and then saves it. If saving fails, the change is rolled back. */
  async function change(part: Partial<Settings>, doing: string): Promise<void> {
    const before = settings.value;
    take({ ...before, ...part });
    try {
      take(await backend().call('settings.set', part));
    } catch (thrown) {
      take(before);
      useToastsStore().fail(doing, thrown);
    }
  }

  function reconnect(): void {
    backend().reconnect();
  }

  return {
    info,
    settings,
    link,
    beginning,
    nowMs,
    start,
    change,
    showLogs,
    readDetails,
    copyDetails,
    readManualPage,
    choosePath,
    saveFile,
    reconnect,
  };
});
