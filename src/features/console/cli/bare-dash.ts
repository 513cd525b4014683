/** Checks data that is a bare dash, which many programs take for standard input. */

import { fstatSync, ReadStream } from 'node:fs';
import { Socket } from 'node:net';
import { UsageError } from '#core/model/errors.ts';

const ADVICE = 'Use @- to read the data from standard input, or "-- -" to store a dash.';
/** A pipe that a script has inherited may stay silent for ever, but a program such as kubectl can take many seconds. */
const PIPE_WAIT_SECONDS = 30;
const NOTICE_AFTER_MS = 1_000;

/**
 * A file gets only a warning, because every command in a loop such as `while read ... done <list` inherits it.
 *
 * @throws UsageError if standard input is a pipe that delivers data.
 */
export async function checkBareDash(stderr: (text: string) => void): Promise<void> {
  const { stdin } = process;
  // Node represents every kind of pipe as a socket, whereas `isFIFO` is always false on Windows.
  const isPipe = stdin instanceof Socket && !stdin.isTTY;
  if (isPipe && (await deliversData(stdin, stderr)))
    throw new UsageError('InvalidParams', `a bare - would store a dash. ${ADVICE}`);
  if (isPipe || (stdin instanceof ReadStream && fstatSync(0).isFile()))
    stderr(`zooscope: warning: a bare - stores a dash. ${ADVICE}\n`);
}

function deliversData(pipe: Socket, stderr: (text: string) => void): Promise<boolean> {
  const notice = setTimeout(
    () =>
      stderr(
        `zooscope: waiting up to ${PIPE_WAIT_SECONDS} seconds to see whether standard input has data. ${ADVICE}\n`,
      ),
    NOTICE_AFTER_MS,
  );
  return new Promise<boolean>((resolve) => {
    pipe.once('data', () => resolve(true));
    for (const event of ['end', 'error', 'timeout']) pipe.once(event, () => resolve(false));
    pipe.setTimeout(PIPE_WAIT_SECONDS * 1000);
  }).finally(() => {
    clearTimeout(notice);
    pipe.destroy();
  });
}
