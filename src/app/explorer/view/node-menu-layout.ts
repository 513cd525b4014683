/** Arranges the znode commands into a short menu with submenus. */

export type NodeSubmenuName = 'copy' | 'transfer' | 'access' | 'view';

export interface NodeMenuLayout<Id extends string> {
  /** The commands that the menu shows directly. */
  readonly main: readonly Id[];
  readonly submenus: readonly { readonly name: NodeSubmenuName; readonly ids: readonly Id[] }[];
}

/** The commands that also have a toolbar button, in toolbar order. A command that is not registered is omitted. */
export const NODE_TOOLBAR_COMMANDS: readonly string[] = [
  'watchNode',
  'unwatchNode',
  'snapshotNode',
  'createChild',
];

/** These commands have their own group in the tree's menu. Tables and the znode editor do not offer them. */
export const CLIPBOARD_COMMANDS: readonly string[] = ['cutNodes', 'copyNodes', 'pasteNodes'];

/** The everyday commands. In the tree's menu, those of `EDIT_COMMANDS` follow the clipboard's. */
const MAIN_COMMANDS = [
  'createChild',
  'searchBelow',
  'nodeHistory',
  'snapshotNode',
  'watchNode',
  'exportNode',
  'renameNode',
  'deleteNode',
];
export const EDIT_COMMANDS: readonly string[] = ['renameNode', 'deleteNode'];

/** The other commands, by purpose. */
const SUBMENUS: readonly { readonly name: NodeSubmenuName; readonly ids: readonly string[] }[] = [
  { name: 'copy', ids: ['copyPath', 'copyName'] },
  { name: 'transfer', ids: ['importNode', 'duplicateNodes', 'copyNode', 'moveNode', 'compareNode'] },
  { name: 'access', ids: ['reportAccess', 'setAclBelow', 'editQuota'] },
  { name: 'view', ids: ['refreshBranch', 'readNewest', 'asConfiguration', 'spaceBelow'] },
];

/** Puts each command into exactly one place. One without a fixed place goes into "View", so the menu stays short. */
export function layOutNodeMenu<Id extends string>(ids: readonly Id[]): NodeMenuLayout<Id> {
  const pick = (wanted: readonly string[]): Id[] => wanted.flatMap((each) => ids.filter((id) => id === each));
  const placed = new Set([...MAIN_COMMANDS, ...SUBMENUS.flatMap((submenu) => submenu.ids)]);
  const unplaced = ids.filter((id) => !placed.has(id));
  const submenus = SUBMENUS.map(({ name, ids: wanted }) => ({
    name,
    ids: [...pick(wanted), ...(name === 'view' ? unplaced : [])],
  }));
  return { main: pick(MAIN_COMMANDS), submenus: submenus.filter((submenu) => submenu.ids.length > 0) };
}
