/**
 * Starts the CLI from a single bundle, using the V8 code cache that the build created. This entry point is used for CLI
 * commands that load most of the app's code.
 */

import { join } from 'node:path';
import { getBuildCodeCachePath, CodeCachedScript } from '../../platform/processes/code-cache.ts';

const file = join(import.meta.dirname, 'app.cjs');
// `require` is available because this file is built as CommonJS, next to the bundle.
new CodeCachedScript(file, getBuildCodeCachePath(file)).run(require);
