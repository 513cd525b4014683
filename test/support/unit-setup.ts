/** Runs before each file of the suites that need only Node, most of which share processes. */

import { afterAll, vi } from 'vitest';

/** Vitest waits for one second by default, which a child process or a socket can exceed on a busy machine. */
const WAIT_TIMEOUT_MS = 30_000;

const waitFor = vi.waitFor;
vi.waitFor = (check, options) =>
  waitFor(check, typeof options === 'number' ? options : { timeout: WAIT_TIMEOUT_MS, ...options });

// A poll that outlived its file would schedule itself on the fake clock of a later file.
const native = { setTimeout, setInterval };
const timers: NodeJS.Timeout[] = [];
const recorder: ProxyHandler<typeof setTimeout | typeof setInterval> = {
  apply(start, self, args) {
    timers.push(Reflect.apply(start, self, args) as NodeJS.Timeout);
    return timers.at(-1);
  },
};
for (const [name, start] of Object.entries(native)) Object.assign(globalThis, { [name]: new Proxy(start, recorder) });

afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  for (const timer of timers.splice(0)) clearTimeout(timer);
  Object.assign(globalThis, native);
  vi.waitFor = waitFor;
});
