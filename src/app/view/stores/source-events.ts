/** Events about a connection's data source. They let one feature react to another without importing it. */

import type { ConnectionState } from '../../contract/connections.ts';
import { defineExtensionPoint } from '../base/extension-point.ts';

/**
 * Listeners that are called after the user opens a file or a data directory. `from` is the connection that was on
 * screen before.
 */
export const fileOpenedListeners = defineExtensionPoint<(opened: ConnectionState, from: ConnectionState) => void>();

/**
 * Listeners that are called when an opened data directory moves to another point in time. They must reload or discard
 * any data that they read from it.
 */
export const pointInTimeChangedListeners = defineExtensionPoint<(connectionId: string) => void>();

/**
 * Listeners that are called after an action that may have changed many znodes. Any cached summary of the tree is then
 * stale.
 */
export const treeBulkChangeListeners = defineExtensionPoint<(connectionId: string) => void>();
