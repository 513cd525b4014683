/** The names of views, tabs and commands. */

import { commandRow, type RegisteredCommandId } from '../base/commands.ts';
import { viewsOf, type View, type ViewName } from '../base/views.ts';
import type { MessageKey } from './i18n.ts';

export type { ViewName } from '../base/views.ts';

/** A row of base/commands.ts, or a view to be shown. */
export type CommandId = RegisteredCommandId | View['command'];

/** The tab of a view; behind a colon stands its subject, where a view has a tab for each. */
export type ViewTab = ViewName | `${ViewName}:${string}`;

/** The view that a tab shows, and its subject; empty where it has none. */
export function viewOfTab(tab: string): { readonly name: ViewName; readonly subject: string } {
  const [name, ...rest] = tab.split(':');
  return { name: name as ViewName, subject: rest.join(':') };
}

/** The message with a command's name. */
export function nameOfCommand(id: CommandId): MessageKey {
  const title = commandRow(id)?.title ?? viewsOf(undefined).find(({ command }) => command === id)?.commandTitle;
  if (title === undefined) throw new Error(`The command "${id}" is declared but not registered. Call registerCommand.`);
  return title;
}
