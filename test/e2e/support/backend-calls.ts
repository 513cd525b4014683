/** Observes and delays the calls that a page sends to the backend. */

import type { Page } from 'playwright-core';

/** Counts the calls of a command from now on. With `holds`, they reach the backend only after `release`. */
export async function interceptCalls(page: Page, command: string, { holds = false } = {}) {
  const handle = await page.evaluateHandle(
    (options) => {
      const state = { calls: 0, holds: options.holds, held: [] as (() => void)[] };
      const send: WebSocket['send'] = Reflect.get(WebSocket.prototype, 'send');
      WebSocket.prototype.send = function (this: WebSocket, frame: Uint8Array<ArrayBuffer>): void {
        const isMatch = new TextDecoder().decode(frame).includes(options.command);
        if (isMatch) state.calls += 1;
        if (isMatch && state.holds) state.held.push(send.bind(this, frame.slice()));
        else send.call(this, frame);
      };
      return state;
    },
    { command, holds },
  );
  return {
    count: (): Promise<number> => handle.evaluate(({ calls }) => calls),
    release: (): Promise<void> =>
      handle.evaluate((state) => {
        state.holds = false;
        for (const send of state.held.splice(0)) send();
      }),
  };
}
