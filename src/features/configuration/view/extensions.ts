/** The extension points of the configuration view. */

import { defineExtensionPoint } from '../../../app/view/base/extension-point.ts';

/** Each lists the paths below which a connection is known to keep settings. The view offers them to the user. */
export const configurationPathSources = defineExtensionPoint<(connectionId: string) => readonly string[]>();
