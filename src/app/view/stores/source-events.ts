/** Events about what a connection shows. They let one feature react to another without importing it. */

import type { ConnectionState } from '../../contract/connections.ts';
import { defineExtensionPoint } from '../base/extension-point.ts';

/** The user opened a file or a data directory. `from` is the connection that was on screen before. */
export const fileOpenedListeners = defineExtensionPoint<(opened: ConnectionState, from: ConnectionState) => void>();

/** A source now shows another point in time. Listeners must read again, or drop, whatever they have read from it. */
export const sourceMovedListeners = defineExtensionPoint<(connectionId: string) => void>();

/** The app has finished an action that may have changed the tree in many places, so summaries of it are stale. */
export const treeSettledListeners = defineExtensionPoint<(connectionId: string) => void>();
