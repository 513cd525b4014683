/** The extension points of the node view and the node dialogs. */

import type { Component } from 'vue';
import type { ConnectionState } from '../../../contract/connections.ts';
import { defineExtensionPoint } from '../../base/extension-point.ts';
import { defineLazySlot } from '../../base/lazy-slot.ts';
import { defineSlot } from '../../base/slot.ts';
import type { MessageKey } from '../../i18n/i18n.ts';

interface NodeProps {
  readonly connectionId: string;
  readonly path: string;
}

export interface NodeTab {
  readonly id: string;
  readonly label: MessageKey;
  readonly component: Component<NodeProps>;
  readonly when: (connection: ConnectionState) => boolean;
  /** The tab opens for a node that does not exist. Once selected, it also opens in place of the Children tab. */
  readonly isPreferred?: boolean;
}

/** Tabs of the node view, after the built-in ones. */
export const nodeTabs = defineExtensionPoint<NodeTab>();

/** Banners above an open node, and in the dialog that deletes a node. `mzxid` is that of the value on screen. */
export const nodeBannerSlot = defineSlot<NodeProps & { mzxid: bigint | undefined; inDialog: boolean }>();

/** Sections of the Watch tab, below its controls. */
export const nodeWatchSlot = defineLazySlot<NodeProps>();

/** Links from an ephemeral node to the session that owns it. */
export const ephemeralOwnerLinks = defineExtensionPoint<{
  readonly label: MessageKey;
  readonly open: (connectionId: string, sessionId: bigint) => void;
}>();

/** Each tells whether a node's whole value is a secret, which the node view then masks. */
export const secretDetectors = defineExtensionPoint<(connectionId: string, path: string) => boolean>();
