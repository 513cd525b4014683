import { defineExtensionPoint } from './extension-point.ts';

/**
 * Functions that run once the app is mounted, such as the start of a store that must listen from the beginning. The app
 * waits for them before it opens the first connection, and shows a rejection as a toast.
 */
export const startHooks = defineExtensionPoint<() => Promise<void> | void>();
