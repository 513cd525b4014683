/** Which commands and views there are, by their texts, and what a command is called. */

import type { OwnCommandId } from '../base/commands.ts';
import { en } from './en/index.ts';
import type { MessageKey } from './i18n.ts';

/** A view of a connection: it has texts here, and a row in components/workbench/views.ts. */
export type ViewName = keyof typeof en.view;

/** A row of base/commands.ts, or a view to be shown. */
export type CommandId = OwnCommandId | `show${Capitalize<ViewName>}`;

export const VIEW_NAMES = Object.keys(en.view) as readonly ViewName[];

/** The tab of a view; behind a colon stands its subject, where a view has a tab for each. */
export type ViewTab = ViewName | `${ViewName}:${string}`;

/** The view that a tab shows, and its subject; empty where it has none. */
export function viewOfTab(tab: string): { readonly name: ViewName; readonly subject: string } {
  const [name, ...rest] = tab.split(':');
  return { name: name as ViewName, subject: rest.join(':') };
}

/** The command that shows a view. */
export const showing = <Name extends ViewName>(view: Name): `show${Capitalize<Name>}` =>
  `show${view.charAt(0).toUpperCase()}${view.slice(1)}` as `show${Capitalize<Name>}`;

/** The message with a command's name. */
export function nameOfCommand(id: CommandId): MessageKey {
  const view = VIEW_NAMES.find((name) => showing(name) === id);
  return view === undefined ? `command.${id as OwnCommandId}` : `view.${view}.show`;
}
