/**
 * Runs the link and the latency probe in processes of their own. In the benchmark's process, its other work would delay
 * their timers, which would turn a paced stream into bursts and add to the measured latencies.
 */
import { fork } from 'node:child_process';
import { createBirpc } from 'birpc';

/**
 * Starts a script that calls `serveHelper`. The script ends with the benchmark's process.
 * @param {URL} script @param {readonly (string | number)[]} args
 * @returns {Promise<any>} The functions of the script.
 */
export function startHelper(script, args) {
  const child = fork(script, args.map(String), { serialization: 'advanced' });
  return new Promise((resolve, reject) => {
    child.once('exit', (code) => reject(new Error(`${script.pathname} ended with ${code}.`)));
    child.once('message', () => {
      const post = (/** @type {any} */ message) => child.send(message);
      resolve(createBirpc({}, { post, on: (listener) => child.on('message', listener), timeout: -1 }));
    });
  });
}

/** Offers functions to the benchmark's process. @param {object} functions */
export function serveHelper(functions) {
  createBirpc(functions, {
    post: (message) => process.send?.(message),
    on: (listener) => process.on('message', listener),
  });
  process.once('disconnect', () => process.exit());
  process.once('SIGINT', () => process.exit());
  process.send?.('ready');
}
