/**
 * What can be done to several nodes at once, wherever they are chosen: those commands of one node (use-node-commands.ts)
 * that many can be given to, and changes of values and ACLs. Each is one act, with one undo.
 */

import { KeyRound, Replace } from '@lucide/vue';
import { canDo, commandRow, isForStill, type NodeCommandId } from '../../base/commands.ts';
import { together } from '../../base/together.ts';
import { useText } from '../../i18n/use-text.ts';
import { abilitiesOf, useConnectionsStore } from '../../stores/connections.ts';
import { useDialogsStore, type Found } from '../../stores/dialogs.ts';
import type { MenuAction } from '../base/menu-item.ts';
import { useCopy } from '../base/use-copy.ts';

/** In the order of their bar. */
const FOR_MANY = ['copyPath', 'exportNode', 'copyNode', 'deleteNode'] as const satisfies readonly NodeCommandId[];

/** @returns the commands for nodes of one connection; `found`: where they are hits of a search */
export function useManyCommands(): (
  connectionId: string,
  paths: readonly string[],
  readOnly: boolean,
  found?: () => Found,
) => MenuAction[] {
  const { t, any } = useText();
  const copyText = useCopy();
  const connections = useConnectionsStore();
  const dialogs = useDialogsStore();

  async function copy(paths: readonly string[]): Promise<void> {
    await copyText(paths.join('\n'));
  }
  const transfer =
    (what: 'export' | 'copy') =>
    (connectionId: string, paths: readonly string[], found?: Found): void =>
      dialogs.open({ kind: 'transfer', what, connectionId, exact: found !== undefined, ...together(paths) });
  const does: Readonly<
    Record<(typeof FOR_MANY)[number], (connectionId: string, paths: readonly string[], found?: Found) => void>
  > = {
    copyPath: (_connectionId, paths) => void copy(paths),
    exportNode: transfer('export'),
    copyNode: transfer('copy'),
    deleteNode: (connectionId, paths, found) =>
      dialogs.open({ kind: 'deleteNode', connectionId, found, ...together(paths) }),
  };

  return (connectionId, paths, readOnly, found) => {
    const changes = abilitiesOf(connections.byId.get(connectionId)).write;
    const ofMany = (
      [
        ['changeValues', Replace],
        ['changeAcls', KeyRound],
      ] as const
    ).map(([kind, icon]) => ({
      id: kind,
      icon,
      label: t(`bulkEdit.${kind}`),
      disabled: readOnly,
      run: () => dialogs.open({ kind, connectionId, paths, found: found?.() }),
    }));
    const ofOne = FOR_MANY.filter(
      (id) => changes || isForStill(id, connections.byId.get(connectionId)?.source?.format),
    ).map((id) => {
      const { icon, danger } = commandRow(id) ?? {};
      const label = any(`tree.many.${id}`) ?? any(`tree.menu.${id}`) ?? t(`command.${id}`);
      // The root would take the whole tree along.
      const disabled = !canDo(id, { path: paths[0] ?? null, readOnly }) || (id !== 'copyPath' && paths.includes('/'));
      return { id, icon, danger, label, disabled, run: () => does[id](connectionId, paths, found?.()) };
    });
    return [...(changes ? ofMany : []), ...ofOne];
  };
}
