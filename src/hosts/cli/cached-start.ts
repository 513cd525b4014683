/**
 * Starts the CLI from a single bundle with the V8 code cache from the build. Used for commands that load most of the
 * code.
 */

import { join } from 'node:path';
import { getBuildCodeCachePath, CodeCachedScript } from '../../platform/processes/code-cache.ts';

const file = join(import.meta.dirname, 'app.cjs');
// `require` is available because this file is built as CommonJS, next to the bundle.
new CodeCachedScript(file, getBuildCodeCachePath(file)).run(require);
