/** The extension points of the Cluster view. */

import type { Component } from 'vue';
import type { ManagedServerStatus } from '../core/poll-result.ts';
import { defineExtensionPoint } from '../../shared/view/base/extension-point.ts';
import { defineSlot } from '../../shared/view/base/slot.ts';
import type { MessageKey } from '../../shared/view/i18n/i18n.ts';
import type { MenuAction, MenuItem } from '../../shared/view/components/base/menu-item.ts';

export interface ServerControls {
  readonly id: number;
  readonly state: ManagedServerStatus['state'];
  /** The reason why the server does not respond, or null while it is running. */
  readonly downReason: string | null;
  readonly menuLabel: string;
  readonly menu: MenuItem[];
  /** The menu's action that brings the server back, or null unless it is stopped, killed, crashed or paused. */
  readonly recovery: Pick<MenuAction, 'label' | 'run'> | null;
}

/**
 * A function that returns the controls for a server, or null if the provider does not manage that server. `address` is
 * `host:port`.
 */
export type ServerControlsFinder = (profileId: string, address: string) => ServerControls | null;

/** Composables that provide controls, such as stop and kill, for servers that a feature manages. */
export const serverControlProviders = defineExtensionPoint<() => ServerControlsFinder>();

/** Holds the sections that appear between the member table and the dynamic configuration. */
export const clusterSectionSlot = defineSlot<{ connectionId: string }>();

/** Holds the buttons in the header of the Cluster view. */
export const clusterActionSlot = defineSlot<{ connectionId: string }>();

/** Provides further member table columns after the role. `cell` receives `connectionId` and the server's `address`. */
export const memberColumnProviders = defineExtensionPoint<{
  readonly title: MessageKey;
  readonly help: MessageKey;
  readonly cell: Component;
}>();
