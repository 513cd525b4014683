/** Arranges the znode commands into a short menu with submenus. */

export type NodeSubmenuName = 'copy' | 'transfer' | 'more';

export interface NodeMenuLayout<Id extends string> {
  /** The commands that the menu shows directly. */
  readonly main: readonly Id[];
  readonly submenus: readonly { readonly name: NodeSubmenuName; readonly ids: readonly Id[] }[];
}

/** In the toolbar, these are in a menu beside the Snapshot button. */
export const SNAPSHOT_MENU_COMMANDS: readonly string[] = ['restoreSnapshot', 'showSnapshots'];

/** The commands that also have a toolbar button, in toolbar order. A command that is not registered is omitted. */
export const NODE_TOOLBAR_COMMANDS: readonly string[] = [
  'watchNode',
  'unwatchNode',
  'snapshotNode',
  ...SNAPSHOT_MENU_COMMANDS,
  'createChild',
];

/** These commands have their own group in the tree's menu. Tables and the znode editor do not offer them. */
export const CLIPBOARD_COMMANDS: readonly string[] = ['cutNodes', 'copyNodes', 'pasteNodes', 'duplicateNodes'];

const MAIN_COMMANDS = [
  'createChild',
  'watchNode',
  'snapshotNode',
  'restoreSnapshot',
  'exportNode',
  'importNode',
  'renameNode',
  'deleteNode',
  'refreshBranch',
];
const TRANSFER_COMMANDS = ['copyNode', 'moveNode', 'compareNode'];

/**
 * Puts each command into exactly one place. Commands without a fixed place go into "More", so the menu stays short when
 * a feature adds one.
 *
 * @param getGroup Returns the `menu` value of a command's definition.
 */
export function layOutNodeMenu<Id extends string>(
  ids: readonly Id[],
  getGroup: (id: Id) => string | undefined,
): NodeMenuLayout<Id> {
  const findPlace = (id: Id): NodeSubmenuName | 'main' => {
    if (MAIN_COMMANDS.includes(id)) return 'main';
    if (TRANSFER_COMMANDS.includes(id)) return 'transfer';
    return getGroup(id) === 'node:copy' ? 'copy' : 'more';
  };
  return {
    main: MAIN_COMMANDS.flatMap((wanted) => ids.filter((id) => id === wanted)),
    submenus: (['copy', 'transfer', 'more'] as const)
      .map((name) => ({ name, ids: ids.filter((id) => findPlace(id) === name) }))
      .filter((submenu) => submenu.ids.length > 0),
  };
}
