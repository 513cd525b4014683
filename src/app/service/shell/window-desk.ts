/**
 * Between a host's window and the page in it. In: what reached the host, and its question whether it may close. Out: the
 * page's answers. Must hold: a page that does not answer never keeps the window open, and nothing that arrived is lost
 * or given twice.
 */

import type { Clock } from '../../../core/base/clock.ts';
import type { Arrival, PageMenu } from '../../contract/window.ts';
import type { HandlersOf, Tell } from '../context.ts';
import type { HostWindow } from '../ports.ts';

/** `silent`: the page does not answer: it crashed, hangs, or has not begun. */
export type Leave = 'leave' | 'stay' | 'silent';

export interface WindowDesk {
  /** Edits that were not saved when the page last told. */
  readonly unsaved: number;
  /** Hands it to the page, or keeps it until there is one. */
  arrive(arrival: Arrival): void;
  /** Asks the page, which may ask the person. A second call asks anew, and the first has the same answer. */
  mayClose(): Promise<Leave>;
  /** Tells the page's menus whenever they change. One listener: the window. */
  onMenus(listener: (menus: readonly PageMenu[]) => void): void;
  /** Does what was chosen in one of them. */
  choose(command: string): void;
  /** Sets the one listener for the page's requests to bring the window to the front. */
  onActivate(listener: () => void): void;
  /** The page has gone with what was typed into it. */
  pageLost(): void;
}

/** So long a busy page may take to say that it is there, ms. */
const ANSWER_MS = 3_000;
const KEPT_MAX = 100;

type HostCall = 'window.showLogs' | 'window.details' | 'window.choosePath' | 'window.saveFile' | 'window.manualPage';
type WindowHandlers = HandlersOf<
  'window.activate' | 'window.arrivals' | 'window.leave' | 'window.unsaved' | 'window.menus' | HostCall
>;

/** @param host what the window's system can do; left out where there is no window */
export function createWindowDesk(
  clock: Clock,
  tell: Tell,
  host?: HostWindow,
): WindowDesk & { readonly handlers: WindowHandlers } {
  let arrivals: Arrival[] = [];
  let unsaved = 0;
  let activate: () => void = () => undefined;
  let waiting: readonly ((leave: Leave) => void)[] = [];
  let stopTimer: () => void = () => undefined;
  let showMenus: (menus: readonly PageMenu[]) => void = () => undefined;

  const settle = (leave: Leave): void => {
    stopTimer();
    const all = waiting;
    waiting = [];
    for (const resolve of all) resolve(leave);
  };
  return {
    get unsaved() {
      return unsaved;
    },
    arrive(arrival) {
      arrivals = [...arrivals, arrival].slice(-KEPT_MAX);
      tell('window.arrived', {});
    },
    mayClose() {
      stopTimer();
      const answer = new Promise<Leave>((resolve) => {
        waiting = [...waiting, resolve];
      });
      stopTimer = clock.after(ANSWER_MS, () => settle('silent'));
      tell('window.closing', {});
      return answer;
    },
    onMenus: (listener) => void (showMenus = listener),
    choose: (command) => tell('window.chosen', { command }),
    onActivate: (listener) => void (activate = listener),
    pageLost() {
      unsaved = 0;
      settle('silent');
    },
    handlers: {
      'window.activate': () => {
        activate();
        return {};
      },
      'window.arrivals': () => arrivals.splice(0),
      'window.leave': ({ answer }) => {
        if (answer === 'asking') stopTimer();
        else settle(answer);
        return {};
      },
      'window.unsaved': ({ edits }) => {
        unsaved = edits;
        return {};
      },
      'window.menus': ({ menus }) => {
        showMenus(menus);
        return {};
      },
      ...createHostHandlers(host),
    },
  };
}

/** Forwards calls to the window's system. A browser has none, and gets empty results. */
function createHostHandlers(host: HostWindow | undefined): HandlersOf<HostCall> {
  return {
    'window.showLogs': () => {
      host?.showLogs();
      return { shown: host !== undefined };
    },
    'window.details': () => ({ text: host?.details() ?? null }),
    'window.choosePath': async (request) => ({ path: (await host?.choosePath(request)) ?? null }),
    'window.saveFile': async ({ name, bytes }) => ({ saved: (await host?.saveFile(name, bytes)) ?? false }),
    'window.manualPage': async ({ page }) => ({ markdown: (await host?.readManualPage(page)) ?? null }),
  };
}
