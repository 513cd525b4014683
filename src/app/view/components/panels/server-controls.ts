/** Lets the cluster panel control the servers whose processes this app manages. */

import type { LocalServerInfo } from '../../../core/cluster/poll-result.ts';
import { defineExtensionPoint } from '../../base/extension-point.ts';
import type { MenuItem } from '../base/menu-item.ts';

export interface ServerControls {
  readonly state: LocalServerInfo['state'];
  /** Why the server does not answer. Null while it runs. */
  readonly downReason: string | null;
  readonly menuLabel: string;
  readonly menu: MenuItem[];
}

/** Returns null for a server that the provider does not manage. `address` is `host:port`. */
export type FindServerControls = (profileId: string, address: string) => ServerControls | null;

/** Composables that each row of the panel calls in its setup. */
export const serverControlProviders = defineExtensionPoint<() => FindServerControls>();
