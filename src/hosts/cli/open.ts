/**
 * Runs `zooscope open`. It starts the desktop app if possible, and otherwise prints the reason and serves the app to a
 * browser.
 */

import { UsageError } from '../../core/model/errors.ts';
import type { WebHost } from '../web/web-host.ts';
import { openBrowser } from './browser.ts';
import { runDesktop } from './desktop.ts';
import { hasDisplay, type Machine } from '../../app/cli/machine.ts';
import { runServe, type ServeOptions } from './serve.ts';
import { toldAddress } from './served-address.ts';

export interface OpenOptions extends Pick<
  ServeOptions,
  'files' | 'dataDirectory' | 'logger' | 'stdout' | 'stderr' | 'signal'
> {
  readonly machine: Machine;
  /** The absolute path of an export file to open. */
  readonly file?: string;
}

/**
 * Runs the app until it exits.
 *
 * @returns The exit code.
 */
export async function runOpen(options: OpenOptions): Promise<number> {
  const { machine, files, stderr, signal } = options;
  const tell = (line: string): void => stderr(`zooscope: ${line}\n`);
  const end = await runDesktop({ machine, files, tell, signal, file: options.file });
  if (end.kind === 'ended') return end.exitCode;
  tell(`${end.what}: serving to the browser instead`);
  try {
    return await runServe({
      ...options,
      host: '127.0.0.1',
      port: null,
      connect: null,
      ready: (host) => show(machine, host),
    });
  } catch (error) {
    if (!(error instanceof UsageError) || error.code !== 'AlreadyRunning') throw error;
    throw await withAddress(error, options);
  }
}

/** Adds the address of the running instance to an AlreadyRunning error, and explains how to open the file there. */
async function withAddress(error: UsageError, { dataDirectory, file }: OpenOptions): Promise<UsageError> {
  const address = await toldAddress(dataDirectory);
  if (address === null) return error;
  const there = file === undefined ? '' : `; choose "Open a file…" there for ${file}`;
  return new UsageError(error.code, `Zooscope is already running at ${address}${there}`);
}

async function show(machine: Machine, host: WebHost): Promise<void> {
  if (hasDisplay(machine)) await openBrowser(machine, host.ticketUrl());
}
