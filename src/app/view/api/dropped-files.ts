/** Where files lie that were dropped on the page: only Electron's preload can tell. */

import { BRIDGE_NAME, type ViewBridge } from '../../contract/wire-api.ts';

/** @returns their paths; none in a browser, which keeps them to itself */
export function pathsOfDropped(files: Iterable<File>, page: object = globalThis): string[] {
  const bridge = (page as Readonly<Record<string, unknown>>)[BRIDGE_NAME] as ViewBridge | undefined;
  return bridge === undefined ? [] : [...files].map((file) => bridge.pathOf(file)).filter((path) => path !== '');
}
