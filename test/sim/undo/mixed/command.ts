/** Runs a command through the CLI's entry in this process. A second command may run while the first one waits. */

import { locateAppFiles } from '#app/shared/node/app-files.ts';
import { runCli } from '#hosts/cli/run.ts';

export const APP_FILES = locateAppFiles(import.meta.dirname);

export interface CommandResult {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

type Listener = (...args: unknown[]) => void;

/** A command leaves its listeners in place, because its process ends. */
function trackListeners(emitter: NodeJS.EventEmitter, event: string) {
  const earlier = new Set(emitter.listeners(event));
  const listAdded = () => emitter.listeners(event).filter((listener) => !earlier.has(listener)) as Listener[];
  return { listAdded, remove: () => listAdded().forEach((listener) => emitter.off(event, listener)) };
}

/** @returns A function that ends the capture, and returns the text. */
function capture(stream: NodeJS.WriteStream): () => string {
  const write = stream.write.bind(stream);
  let text = '';
  stream.write = (chunk: string | Uint8Array, ...rest: unknown[]) => {
    text += Buffer.from(chunk).toString();
    const done = rest.at(-1);
    if (typeof done === 'function') queueMicrotask(done as Listener);
    return true;
  };
  return () => {
    stream.write = write;
    return text;
  };
}

/**
 * ZOOSCOPE_HOME names the data folder.
 *
 * @param signal Sends SIGINT to the command.
 */
export async function runCommand(argv: readonly string[], signal?: AbortSignal): Promise<CommandResult> {
  const interrupts = trackListeners(process, 'SIGINT');
  const others = [
    trackListeners(process, 'SIGTERM'),
    trackListeners(process, 'SIGHUP'),
    trackListeners(process.stdout, 'error'),
  ];
  signal?.addEventListener('abort', () => interrupts.listAdded().forEach((listener) => listener('SIGINT')));

  const endOut = capture(process.stdout);
  const endErr = capture(process.stderr);
  try {
    return { code: await runCli(argv, APP_FILES), out: endOut(), err: endErr() };
  } finally {
    endOut();
    endErr();
    for (const listeners of [interrupts, ...others]) listeners.remove();
  }
}

export interface ListedChange {
  readonly id: string;
  readonly kind: string;
  readonly state: string;
  readonly origin: string;
}

/** Returns the list of `zooscope undo`, newest first. */
export async function listChangesByCommand(): Promise<ListedChange[]> {
  const { out } = await runCommand(['undo', '--json']);
  return (out.match(/.+/g) ?? []).map((line) => JSON.parse(line) as ListedChange);
}
