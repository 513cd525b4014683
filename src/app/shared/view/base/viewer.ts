/**
 * Says what the page offers to someone with a view-only link. This only hides controls; the backend decides what they can
 * do (`viewer-access.ts`). An extension point gives them only the items of `addForAll`.
 */

import { isWideParent } from '#core/model/read-cost.ts';

let hasViewerKey = false;

/** It does not change while the page is open. */
export const isViewer = (): boolean => hasViewerKey;

export function markAsViewer(): void {
  hasViewerKey = true;
}

export const isListOffered = (childCount: number): boolean => !hasViewerKey || !isWideParent(childCount);

/** A view is offered if the command that shows it is. */
const VIEWER_COMMANDS: ReadonlySet<string> = new Set(
  `showOverview showCluster showSearch showWatches showFeed showProducts
  refreshBranch readNewest watchNode searchBelow nodeHistory copyPath copyName copyLink collapseAll
  reopenTab closeTab closeConnection showMenu showPalette refresh toggleTree togglePanel showNotifications
  splitEditor focusOtherGroup joinGroups closeGroup themeSystem themeLight themeDark languageSystem
  goToPath back forward goToParent focusTree find filterTree focusNode showDataTab showChildrenTab showAclTab
  showHistoryTab nextTab previousTab startPage nextConnection previousConnection showShortcuts showAbout
  nextUnread clearUnread`.split(/\s+/),
);

/** The commands of toolbars and menus that change only what this page shows, or copy from it. */
const VIEWER_CONTROL_COMMANDS: ReadonlySet<string> = new Set(
  `unwatchNode copyData openInNewTab openBeside removeRoot lastUsedTab leastUsedTab closeOtherTabs closeAllTabs keepTab
  revealInTree refreshTree sortNaturally sortByCodeUnit sortIgnoringCase sortDescending toggleInspector toggleWrapping
  toggleSecrets showLayers saveDataFile saveContentFile switchChildrenMode`.split(/\s+/),
);
/** The families of commands, such as `language.en`, that they have whole. */
const VIEWER_COMMAND_FAMILY = /^(language|showAs|layout)\./;

export const isCommandOffered = (id: string): boolean =>
  !hasViewerKey || VIEWER_COMMANDS.has(id) || VIEWER_CONTROL_COMMANDS.has(id) || VIEWER_COMMAND_FAMILY.test(id);
