/** The extension points of the node view and the node dialogs. */

import type { Component } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { defineExtensionPoint } from '../../shared/view/base/extension-point.ts';
import { defineLazySlot } from '../../shared/view/base/lazy-slot.ts';
import { defineSlot } from '../../shared/view/base/slot.ts';
import type { MessageKey } from '../../shared/view/i18n/i18n.ts';

interface NodeProps {
  readonly connectionId: string;
  readonly path: string;
}

export interface ZnodeViewTabDefinition {
  readonly id: string;
  readonly label: MessageKey;
  readonly component: Component<NodeProps>;
  readonly when: (connection: ConnectionState) => boolean;
  /** Whether this tab opens first for a znode that does not exist. */
  readonly isPreferred?: boolean;
}

/** The tabs that features add to the znode view. They appear after the built-in tabs. */
export const znodeViewTabExtensions = defineExtensionPoint<ZnodeViewTabDefinition>();

export interface ChildrenModeDefinition {
  readonly id: string;
  readonly label: MessageKey;
  /** `refreshed` is a counter that increases whenever the user requests a refresh. */
  readonly component: Component<NodeProps & { readonly refreshed: number }>;
  /** Returns whether this mode holds unsaved edits in the tab of this znode. */
  readonly hasEdits: (connectionId: string, path: string) => boolean;
}

/** The modes that features add to the Children tab. */
export const childrenModeExtensions = defineExtensionPoint<ChildrenModeDefinition>();

/**
 * Holds the banners shown below an open znode and in the delete dialog. `mzxid` identifies the version of the znode
 * data that is on screen. A banner stays mounted when the pane shows another znode, so it must follow its props.
 */
export const znodeViewBannerSlot = defineSlot<NodeProps & { mzxid: bigint | undefined; inDialog: boolean }>();

/** Holds the sections that features add to the Watch tab, below its controls. */
export const znodeWatchTabSlot = defineLazySlot<NodeProps>();

/** The buttons that features add to the History tab, which record the past of a subtree. */
export const historyButtonExtensions = defineExtensionPoint<{
  readonly label: MessageKey;
  readonly icon: Component;
  readonly run: (node: NodeProps) => void;
}>();

/** Holds the button that asks for the key of an encrypted backup, which the History tab cannot search without it. */
export const unlockBackupSlot = defineSlot<{ archive: string; onUnlocked: () => void }>();

/** Opens the view in which the user sets up a backup, which the History tab offers if it has gaps. */
export const backupViewOpeners = defineExtensionPoint<(connectionId: string) => void>();

/** The links that lead from an ephemeral znode to the session that owns it. */
export const ephemeralOwnerLinkExtensions = defineExtensionPoint<{
  readonly label: MessageKey;
  readonly open: (connectionId: string, sessionId: bigint) => void;
}>();
