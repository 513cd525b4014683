/** Arranges the znode commands. The tree, the header of the znode editor and the menu bar all show this one menu. */

export interface NodeMenuLayout<Id extends string> {
  /** The groups that the menu shows directly. */
  readonly main: readonly (readonly Id[])[];
  /** The groups under More. */
  readonly more: readonly (readonly Id[])[];
}

/** The commands that also have a toolbar button, in toolbar order. A command that is not registered is omitted. */
export const NODE_TOOLBAR_COMMANDS: readonly string[] = ['watchNode', 'unwatchNode', 'snapshotNode', 'createChild'];

/** Tables do not offer these commands for their checked rows. */
export const CLIPBOARD_COMMANDS: readonly string[] = ['cutNodes', 'copyNodes', 'pasteNodes'];

const EVERYDAY_GROUPS = [
  ['createChild', 'searchBelow', 'watchNode', 'unwatchNode', 'nodeHistory', 'snapshotNode'],
  ['copyData', 'copyPath', 'exportNode', 'importNode'],
  [...CLIPBOARD_COMMANDS, 'renameNode', 'deleteNode'],
];

const MORE_GROUPS = [
  ['openInNewTab', 'openBeside', 'toggleFavourite', 'labelFavourite', 'copyName', 'copyLink'],
  ['duplicateNodes', 'copyNode', 'moveNode', 'compareNode', 'undoLastWrite'],
  ['reportAccess', 'setAclBelow', 'editQuota'],
  ['asConfiguration', 'spaceBelow', 'refreshBranch', 'readNewest', 'removeRoot'],
];

/** Puts each command into exactly one place. One without a fixed place goes under More, so the menu stays short. */
export function layOutNodeMenu<Id extends string>(ids: readonly Id[]): NodeMenuLayout<Id> {
  const pick = (groups: readonly (readonly string[])[]): Id[][] =>
    groups
      .map((group) => group.flatMap((wanted) => ids.filter((id) => id === wanted)))
      .filter((group) => group.length > 0);
  const placed = new Set([...EVERYDAY_GROUPS, ...MORE_GROUPS].flat());
  return { main: pick(EVERYDAY_GROUPS), more: pick([...MORE_GROUPS, ids.filter((id) => !placed.has(id))]) };
}
