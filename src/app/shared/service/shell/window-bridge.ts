/**
 * Connects the app's native window with the renderer inside it. It forwards requests to open a URL or a file, menu
 * commands, and requests to close the window. Each request to open something is delivered exactly once. An unresponsive
 * renderer cannot keep the window open.
 */

import type { Translation } from '#core/base/keyed-message.ts';
import type { Clock } from '#core/base/clock.ts';
import type { WindowActivationRequest, NativeMenuDefinition } from '../../contract/window.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '../context.ts';
import type { NativeWindowFunctions } from '../ports.ts';
import type { TaskManager } from './tasks.ts';

/**
 * The renderer's response to a request to close the window. `silent` means that there was no response, because the
 * renderer has crashed, hangs or has not started.
 */
export type WindowCloseDecision = 'leave' | 'stay' | 'silent';

export interface RendererWindowBridge {
  /** The number of unsaved edits that the renderer last reported. */
  readonly unsaved: number;
  /** How many of those edits a restart would not restore completely. */
  readonly unstored: number;
  /** The work that quitting would stop. */
  readonly tasks: Pick<TaskManager, 'list' | 'listTitles' | 'changed'>;
  /**
   * Queues a request from the operating system to open a URL or a file. The request stays in the queue until the
   * renderer fetches it.
   */
  queueOpenRequest(request: WindowActivationRequest): void;
  /**
   * Asks the renderer whether the window may close. The renderer may ask the user. If this method is called again
   * before the answer arrives, the request is sent again, and both calls get the same result.
   */
  requestClose(): Promise<WindowCloseDecision>;
  /** Sets the listener that is called whenever the renderer's menus change. There can be only one listener. */
  onMenus(listener: (menus: readonly NativeMenuDefinition[], translation: Translation) => void): void;
  /** Tells the renderer to run the command that the user selected in a native menu. */
  runMenuCommand(command: string): void;
  /**
   * Sets the listener that is called when the renderer asks to bring the window to the front. There can be only one
   * listener.
   */
  onActivate(listener: () => void): void;
  /** Records that the renderer no longer exists. */
  handleRendererLost(): void;
}

/** How long a busy renderer may take to acknowledge a close request. */
const CLOSE_RESPONSE_TIMEOUT_MS = 3_000;
const MAX_QUEUED_OPEN_REQUESTS = 100;
const NO_EDITS = { edits: 0, unstored: 0 };

type HostCall =
  | 'window.changeDisplay'
  | 'window.showLogs'
  | 'window.checkForUpdates'
  | 'window.details'
  | 'window.choosePath'
  | 'window.saveFile';
type WindowHandlers = CommandHandlersFor<
  | 'window.activate'
  | 'window.takeOpenRequests'
  | 'window.respondToClose'
  | 'window.unsaved'
  | 'window.menus'
  | 'window.tasks'
  | HostCall
>;

/**
 * Creates the bridge between the app's native window and its renderer.
 *
 * @param host The functions of the native window. It is omitted if there is no such window, as when the UI runs in a
 *   browser.
 */
export function createWindowBridge(
  clock: Clock,
  emit: ServiceEventEmitFn,
  tasks: TaskManager,
  host?: NativeWindowFunctions,
): RendererWindowBridge & { readonly handlers: WindowHandlers } {
  let openRequests: WindowActivationRequest[] = [];
  let counts = NO_EDITS;
  let activate: () => void = () => undefined;
  let waiting: readonly ((decision: WindowCloseDecision) => void)[] = [];
  let stopTimer: () => void = () => undefined;
  let showMenus: (menus: readonly NativeMenuDefinition[], translation: Translation) => void = () => undefined;

  const settle = (decision: WindowCloseDecision): void => {
    stopTimer();
    for (const resolve of waiting) resolve(decision);
    waiting = [];
  };
  return {
    get unsaved() {
      return counts.edits;
    },
    get unstored() {
      return counts.unstored;
    },
    tasks,
    queueOpenRequest(request) {
      openRequests = [...openRequests, request].slice(-MAX_QUEUED_OPEN_REQUESTS);
      emit('window.openRequested', {});
    },
    requestClose() {
      stopTimer();
      const answer = new Promise<WindowCloseDecision>((resolve) => {
        waiting = [...waiting, resolve];
      });
      stopTimer = clock.after(CLOSE_RESPONSE_TIMEOUT_MS, () => settle('silent'));
      emit('window.closing', {});
      return answer;
    },
    onMenus: (listener) => void (showMenus = listener),
    runMenuCommand: (command) => emit('window.menuCommand', { command }),
    onActivate: (listener) => void (activate = listener),
    handleRendererLost() {
      counts = NO_EDITS;
      settle('silent');
    },
    handlers: {
      'window.activate': () => {
        activate();
        return {};
      },
      'window.takeOpenRequests': () => openRequests.splice(0),
      'window.respondToClose': ({ answer }) => {
        if (answer === 'prompting') stopTimer();
        else settle(answer);
        return {};
      },
      'window.tasks': () => tasks.listTitles(),
      'window.unsaved': (reported) => {
        counts = reported;
        return {};
      },
      'window.menus': ({ menus, translation }) => {
        showMenus(menus, translation);
        return {};
      },
      ...createHostHandlers(host),
    },
  };
}

/** Forwards calls to the native window. In a browser there is no such window, and the calls return empty results. */
function createHostHandlers(host: NativeWindowFunctions | undefined): CommandHandlersFor<HostCall> {
  return {
    'window.showLogs': () => {
      host?.showLogs();
      return { shown: host !== undefined };
    },
    'window.changeDisplay': ({ action }) => {
      host?.changeDisplay(action);
      return {};
    },
    'window.checkForUpdates': () => {
      host?.checkForUpdates();
      return {};
    },
    'window.details': () => ({ text: host?.details() ?? null }),
    'window.choosePath': async (request) => ({ path: (await host?.choosePath(request)) ?? null }),
    'window.saveFile': async ({ name, bytes }) => ({ savedAs: (await host?.saveFile(name, bytes)) ?? null }),
  };
}
