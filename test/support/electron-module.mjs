/**
 * The least that the built main process wants of the module `electron` to show its window: what only has to be there is
 * a nothing that can be called, built and asked for more of the same. It says on standard output what a window loaded
 * with its answer, and then ends the app as a signal would. The names that the process imports are put behind this.
 */
import { EventEmitter } from 'node:events';

const nothing = new Proxy(function () {}, {
  get: (_target, name) => (name === 'then' ? undefined : name === Symbol.toPrimitive ? () => '' : nothing),
  apply: () => nothing,
  construct: () => nothing,
});

/** @param {object} known */
const withTheRest = (known) =>
  new Proxy(known, {
    get(target, name) {
      const value = Reflect.get(target, name);
      return value === undefined && name !== 'then'
        ? nothing
        : typeof value === 'function'
          ? value.bind(target)
          : value;
    },
  });

const events = new EventEmitter();
/** @param {string} name @returns {boolean} whether nobody held it up */
function asked(name) {
  let held = false;
  events.emit(name, {
    preventDefault: () => {
      held = true;
    },
  });
  return !held;
}

const app = withTheRest({
  on: events.on.bind(events),
  once: events.once.bind(events),
  requestSingleInstanceLock: () => true,
  getVersion: () => '0.0.0',
  whenReady: () =>
    new Promise((resolve) => {
      setTimeout(resolve, 10);
    }),
  quit: () => void (asked('before-quit') && asked('will-quit') && process.exit(0)),
  exit: (code = 0) => process.exit(code),
});

/** @type {Map<string, (request: Request) => Promise<Response>>} */
const schemes = new Map();
const protocol = withTheRest({ handle: (scheme, handler) => void schemes.set(scheme, handler) });

class BrowserWindow {
  constructor() {
    return withTheRest({
      async loadURL(url) {
        const answer = await schemes.get(new URL(url).protocol.slice(0, -1))?.(new Request(url));
        process.stdout.write(`${url} ${answer?.status}\n${await answer?.text()}\n`);
        setTimeout(() => process.kill(process.pid, 'SIGTERM'), 100);
      },
    });
  }
}

export const known = { app, protocol, BrowserWindow };
export const valueOf = (name) => known[name] ?? nothing;
