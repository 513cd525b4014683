/** Events about a connection's data source. They let one feature react to another without importing it. */

import type { ConnectionState } from '#app/connections/contract/connections.ts';
import { defineExtensionPoint } from '#app/shared/view/base/extension-point.ts';

/**
 * Listeners that are called after the user opens a file or a data directory. `from` is the connection that was on
 * screen before.
 */
export const fileOpenedListeners = defineExtensionPoint<(opened: ConnectionState, from: ConnectionState) => void>();

/**
 * Listeners that are called when the user views an opened data directory at a different point in time. Each listener
 * must reload or discard the data that it has read from that directory.
 */
export const pointInTimeChangedListeners = defineExtensionPoint<(connectionId: string) => void>();

/**
 * Listeners that are called after an action that may have changed many znodes. Any cached summary of the tree is then
 * stale.
 */
export const bulkZnodeChangeListeners = defineExtensionPoint<(connectionId: string) => void>();

/** Maps the connection ID of a browsed backup to the saved connection that it is a backup of. */
export const backupOrigins = new Map<string, string>();
