/**
 * A minimal client for the DevTools protocol. Benchmarks use it instead of Playwright, which makes the page send it a
 * Base64 copy of every WebSocket message and would distort the measurements.
 */
import { EventEmitter, once } from 'node:events';

/** @typedef {(method: string, params?: object, sessionId?: string) => Promise<any>} SendDevToolsCall */

/**
 * Returns a function that sends calls to a process that was started with `--remote-debugging-pipe`.
 * @param {import('node:child_process').ChildProcess} browser
 * @returns {SendDevToolsCall}
 */
export function createDevToolsClient(browser) {
  const [toBrowser, fromBrowser] = /** @type {import('node:stream').Duplex[]} */ (browser.stdio.slice(3));
  const replies = new EventEmitter();
  let lastId = 0;
  let buffered = '';
  // The pipes break when the process is killed.
  for (const pipe of [toBrowser, fromBrowser]) pipe?.on('error', () => undefined);
  fromBrowser?.setEncoding('utf8').on('data', (text) => {
    const messages = (buffered + text).split('\0');
    buffered = messages.pop() ?? '';
    for (const message of messages.map((each) => JSON.parse(each))) replies.emit(String(message.id), message);
  });
  return async (method, params = {}, sessionId) => {
    toBrowser?.write(`${JSON.stringify({ id: ++lastId, method, params, sessionId })}\0`);
    const [{ result, error }] = await once(replies, String(lastId));
    if (error !== undefined) throw new Error(`${method}: ${error.message}`);
    return result;
  };
}

/** @param {SendDevToolsCall} send @param {string} targetId */
export async function attachToPage(send, targetId) {
  const { sessionId } = await send('Target.attachToTarget', { targetId, flatten: true });
  /** @param {string} method @param {object} [params] */
  const call = (method, params) => send(method, params, sessionId);
  return {
    call,
    /**
     * Runs a function in the page.
     * @template Argument, Result
     * @param {(argument: Argument) => Result} work @param {Argument} [argument] @returns {Promise<Awaited<Result>>}
     */
    async evaluate(work, argument) {
      const { result, exceptionDetails } = await call('Runtime.evaluate', {
        expression: `(${work.toString()})(${JSON.stringify(argument)})`,
        awaitPromise: true,
        returnByValue: true,
      });
      if (exceptionDetails !== undefined) throw new Error(exceptionDetails.exception?.description);
      return result.value;
    },
  };
}
