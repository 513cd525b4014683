/** Lists the commands that the title bar's field searches, including those that cannot run now. */

import type { ConnectionState } from '../../connections/contract/connections.ts';
import {
  getCommandDefinition,
  isCommandAvailableOffline,
  listCommandIds,
  type RegisteredCommandId,
} from '../../shared/view/base/commands.ts';
import type { PaletteEntry } from './palette-order.ts';
import { listViewsWithCommand } from '../../shared/view/base/views.ts';
import { getCommandLabelKey, type CommandId } from '../../shared/view/i18n/command-name.ts';
import type { MessageKey } from '../../shared/view/i18n/i18n.ts';
import { findTemplate } from '../../shared/view/i18n/messages.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';

export interface CommandPaletteEntry extends PaletteEntry {
  readonly command: CommandId;
}

type ShownConnection = Pick<ConnectionState, 'source'> | null | undefined;

/** Returns the message that explains why a command has no enabled handler. */
function explainUnavailable(command: CommandId, connection: ShownConnection): MessageKey {
  const definition = getCommandDefinition(command);
  if (definition?.unavailableReason !== undefined) return definition.unavailableReason;
  if (definition?.menu === 'file:new') return 'workbench.unavailable.now';
  if (!connection) return 'workbench.unavailable.noConnection';
  // Only the commands that open a view have no definition.
  if (definition === undefined) return 'workbench.unavailable.connection';
  const { source } = connection;
  if (source !== undefined && !isCommandAvailableOffline(command as RegisteredCommandId, source.format))
    return 'workbench.unavailable.file';
  const { when } = definition;
  if (when?.({ path: '/znode' }) !== true) return 'workbench.unavailable.now';
  return when({ path: '/' }) ? 'workbench.unavailable.noZnode' : 'workbench.unavailable.noChildZnode';
}

/** Returns the words of a command's English title, so that they find the command in every language. */
const listEnglishTitleWords = (command: CommandId): string[] =>
  findTemplate('en', getCommandLabelKey(command))?.match(/(?<![{\w])\w+/g) ?? [];

/**
 * Returns an entry for every command and view. Commands that only the desktop app has are listed only if available.
 *
 * @param available The commands that have an enabled handler.
 */
export function listPaletteEntries(
  available: readonly CommandId[],
  connection: ShownConnection,
): CommandPaletteEntry[] {
  const { t } = useText();
  const views = listViewsWithCommand();
  const everywhere = listCommandIds().filter(
    (id) => id !== 'showMenu' && getCommandDefinition(id)?.desktopOnly !== true,
  );
  return [...new Set([...available, ...everywhere, ...views.map((view) => view.command)])].map((command) => ({
    command,
    title: t(getCommandLabelKey(command), getCommandDefinition(command)?.titleParams),
    keywords: [
      ...((getCommandDefinition(command) ?? views.find((view) => view.command === command))?.keywords ?? []),
      ...listEnglishTitleWords(command),
    ],
    unavailableReason: available.includes(command) ? undefined : t(explainUnavailable(command, connection)),
  }));
}
