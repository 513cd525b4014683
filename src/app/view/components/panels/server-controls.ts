/** Lets the cluster panel control the servers whose processes this app manages. */

import type { ManagedServerStatus } from '../../../core/cluster/poll-result.ts';
import { defineExtensionPoint } from '../../base/extension-point.ts';
import type { MenuItem } from '../base/menu-item.ts';

export interface ServerControls {
  readonly state: ManagedServerStatus['state'];
  /** The reason why the server does not respond, or null while it is running. */
  readonly downReason: string | null;
  readonly menuLabel: string;
  readonly menu: MenuItem[];
}

/**
 * A function that returns the controls for a server, or null if the provider does not manage that server. `address` is
 * `host:port`.
 */
export type ServerControlsFinder = (profileId: string, address: string) => ServerControls | null;

/**
 * Composables that provide controls, such as stop and kill, for servers that a feature manages. Each row of the cluster
 * panel calls them in its setup.
 */
export const serverControlProviders = defineExtensionPoint<() => ServerControlsFinder>();
