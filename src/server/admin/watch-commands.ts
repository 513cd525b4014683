/**
 * Implements the four-letter commands wchs, wchc and wchp. As in Apache's server, they report only data watches
 * (WatchCommand).
 */

import type { ServerStateForAdminCommands } from './admin-view.ts';
import { toUnsignedHex, joinLinesWithTrailingNewline } from './java-format.ts';

export function runWchsCommand(view: ServerStateForAdminCommands): string {
  const { connections, paths, watches } = view.watches.summary();
  return joinLinesWithTrailingNewline([
    `${connections} connections watching ${paths} paths`,
    `Total watches:${watches}`,
  ]);
}

function createSessionIdLookup(view: ServerStateForAdminCommands): (key: number) => string {
  const ids = new Map(view.connections().map(({ key, sessionId }) => [key, sessionId]));
  return (key) => `0x${toUnsignedHex(ids.get(key) ?? 0n)}`;
}

export function runWchcCommand(view: ServerStateForAdminCommands): string {
  const idOf = createSessionIdLookup(view);
  const out: string[] = [];
  for (const [key, paths] of view.watches.byConnection()) out.push(idOf(key), ...paths.map((path) => `\t${path}`));
  return joinLinesWithTrailingNewline([...out, '']);
}

export function runWchpCommand(view: ServerStateForAdminCommands): string {
  const idOf = createSessionIdLookup(view);
  const out: string[] = [];
  for (const [path, keys] of view.watches.byPath()) out.push(path, ...keys.map((key) => `\t${idOf(key)}`));
  return joinLinesWithTrailingNewline([...out, '']);
}
