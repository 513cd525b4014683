/**
 * Collects the links and export files that the operating system asks the app to open, from the command line or from
 * macOS events. The renderer only shows them and takes no action automatically. Requests that arrive before the
 * renderer exists are queued.
 */

import { isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { App } from 'electron';
import type { Arrival } from '../../app/contract/window.ts';

/**
 * Extracts the links and export files from command-line arguments, and ignores all other arguments. A plain path must
 * have the extension of an export, because the app's own script is also an argument. A `file:` URL is accepted with any
 * extension, because desktop environments pass files that way (`%U`).
 *
 * @param workingDirectory The base for relative paths.
 */
export function arrivalsIn(args: readonly string[], folder: string): Arrival[] {
  return args.flatMap((arg): Arrival[] => {
    if (/^zk:\/\/[^/]/i.test(arg)) return [{ kind: 'link', link: arg }];
    if (/^file:/i.test(arg)) return [{ kind: 'file', file: fileOfAddress(arg) }];
    const isExport = !arg.startsWith('-') && /\.jsonl(\.gz|\.zst)?$/i.test(arg);
    return isExport ? [{ kind: 'file', file: isAbsolute(arg) ? arg : join(folder, arg) }] : [];
  });
}

/**
 * Converts a `file:` URL to a path. An invalid URL is returned unchanged, so that the error appears when it is opened.
 */
function fileOfAddress(address: string): string {
  try {
    return fileURLToPath(address);
  } catch {
    return address;
  }
}

/**
 * Returns the arguments for relaunching the app: the current ones, with their links and files replaced by `requests`.
 */
export function argumentsAfter(own: readonly string[], arrived: readonly Arrival[]): string[] {
  const left = own.filter((arg) => arrivalsIn([arg], '/').length === 0);
  return [
    ...left,
    ...arrived.flatMap((arrival) =>
      arrival.kind === 'link' ? [arrival.link] : arrival.kind === 'file' ? [arrival.file] : [],
    ),
  ];
}

/**
 * Collects open requests from startup onwards, because macOS or a second instance can send them before there is a
 * window.
 *
 * @returns A function that sets the receiver for the queued requests and all later ones.
 */
export function collectArrivals(app: App, first: readonly Arrival[]): (give: (arrival: Arrival) => void) => void {
  const early = [...first];
  let give = (arrival: Arrival): void => void early.push(arrival);
  app.on('second-instance', (_event, args, folder) => {
    for (const arrival of arrivalsIn(args.slice(1), folder)) give(arrival);
  });
  app.on('open-url', (event, url) => {
    event.preventDefault();
    for (const arrival of arrivalsIn([url], '/')) give(arrival);
  });
  app.on('open-file', (event, file) => {
    event.preventDefault();
    give({ kind: 'file', file });
  });
  return (next) => {
    give = next;
    for (const arrival of early.splice(0)) next(arrival);
  };
}
