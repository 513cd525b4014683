/** The names of views, tabs and commands. */

import { InvariantError } from '../../../core/base/invariant.ts';
import { getCommandDefinition, type RegisteredCommandId } from '../base/commands.ts';
import { listConnectionViews, type RegisteredView, type ViewName } from '../base/views.ts';
import type { MessageKey } from './i18n.ts';

export type { ViewName } from '../base/views.ts';

/** The ID of any command: a registered command, or a generated command that opens a view. */
export type CommandId = RegisteredCommandId | RegisteredView['command'];

/** The ID of a view's tab. A view that opens one tab per subject uses the form `name:subject`. */
export type ViewTabId = ViewName | `${ViewName}:${string}`;

/** Splits a tab ID into the view name and the subject. The subject is empty if the tab has none. */
export function parseViewTabId(tab: string): { readonly name: ViewName; readonly subject: string } {
  const [name, ...rest] = tab.split(':');
  return { name: name as ViewName, subject: rest.join(':') };
}

/** Returns the message key of a command's label. */
export function getCommandLabelKey(id: CommandId): MessageKey {
  const title =
    getCommandDefinition(id)?.title ??
    listConnectionViews(undefined).find(({ command }) => command === id)?.commandTitle;
  if (title === undefined)
    throw new InvariantError(`The command "${id}" is declared but not registered. Call registerCommand.`);
  return title;
}
