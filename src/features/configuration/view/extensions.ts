/** The extension points of the configuration view. */

import { defineExtensionPoint } from '../../../app/view/base/extension-point.ts';

/**
 * Lets other features tell the Configuration view where configuration data is stored. Each registered function returns
 * the root paths of such data for a connection, and the view offers these paths to the user.
 */
export const configRootPathProviders = defineExtensionPoint<(connectionId: string) => readonly string[]>();
