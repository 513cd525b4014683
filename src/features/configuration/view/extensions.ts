/** The extension points of the configuration view. */

import { defineExtensionPoint } from '../../../app/view/base/extension-point.ts';

/**
 * Lets other features register a function that lists the paths of configuration subtrees on a connection. The
 * Configuration view offers these paths to the user.
 */
export const configRootPathProviders = defineExtensionPoint<(connectionId: string) => readonly string[]>();
