/**
 * What reaches the app from outside: links and export files, by its command line or, on macOS, by events. The page
 * shows them and does nothing by itself. Must hold: nothing that comes before there is a page is lost.
 */

import { isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { App } from 'electron';
import type { Arrival } from '../../app/contract/window.ts';

/**
 * The links and exports among arguments; all else is for Chromium, or nobody. A name needs the ending of an export, since
 * our own program is an argument too; a `file:` address is meant whatever its ending: desktops give files so (`%U`).
 *
 * @param folder where relative names begin
 */
export function arrivalsIn(args: readonly string[], folder: string): Arrival[] {
  return args.flatMap((arg): Arrival[] => {
    if (/^zk:\/\/[^/]/i.test(arg)) return [{ kind: 'link', link: arg }];
    if (/^file:/i.test(arg)) return [{ kind: 'file', file: fileOfAddress(arg) }];
    const isExport = !arg.startsWith('-') && /\.jsonl(\.gz|\.zst)?$/i.test(arg);
    return isExport ? [{ kind: 'file', file: isAbsolute(arg) ? arg : join(folder, arg) }] : [];
  });
}

/** One that names no file here stays as it is: opening it says so. */
function fileOfAddress(address: string): string {
  try {
    return fileURLToPath(address);
  } catch {
    return address;
  }
}

/** The arguments of the app's next start: its own, with what has arrived in the place of what came with this start. */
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
 * Collects links and files from the start, because macOS or a second instance can send them before there is a window.
 *
 * @returns sets the receiver of those that were collected and of all later ones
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
