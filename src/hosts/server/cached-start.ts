/**
 * The entry point for `node out/main/server.js ... <zoo.cfg>`. It runs the server bundle with the V8 code cache from
 * the build.
 */

import { join } from 'node:path';
import { getBuildCodeCachePath, CodeCachedScript } from '../../platform/processes/code-cache.ts';

const file = join(import.meta.dirname, 'server.cjs');
// `process.getBuiltinModule` can serve as `require` here, because the server bundle imports only Node's built-in
// modules.
new CodeCachedScript(file, getBuildCodeCachePath(file)).run((name) => process.getBuiltinModule(name));
