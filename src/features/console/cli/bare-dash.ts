/** Checks data that is a bare dash, which many programs take for standard input. */

import { fstatSync, ReadStream } from 'node:fs';
import { Socket } from 'node:net';
import { UsageError } from '#core/model/errors.ts';

const ADVICE = 'Use @- to read the data from standard input, or "-- -" to store a dash.';
/** A pipe that a script has inherited may stay open and silent for ever. */
const PIPE_WAIT_MS = 2_000;

/**
 * A file gets only a warning, because every command in a loop such as `while read ... done <list` inherits it.
 *
 * @throws UsageError if standard input is a pipe that delivers data.
 */
export async function checkBareDash(stderr: (text: string) => void): Promise<void> {
  const { stdin } = process;
  // Node represents every kind of pipe as a socket, whereas `isFIFO` is always false on Windows.
  const isPipe = stdin instanceof Socket && !stdin.isTTY;
  if (isPipe && (await deliversData(stdin)))
    throw new UsageError('InvalidParams', `a bare - would store a dash. ${ADVICE}`);
  if (isPipe || (stdin instanceof ReadStream && fstatSync(0).isFile()))
    stderr(`zooscope: warning: a bare - stores a dash. ${ADVICE}\n`);
}

function deliversData(pipe: Socket): Promise<boolean> {
  return new Promise<boolean>((resolve) => {
    pipe.once('data', () => resolve(true));
    for (const event of ['end', 'error', 'timeout']) pipe.once(event, () => resolve(false));
    pipe.setTimeout(PIPE_WAIT_MS);
  }).finally(() => pipe.destroy());
}
