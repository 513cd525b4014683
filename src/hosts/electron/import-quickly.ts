/** Speeds up the import of the backend, which consists of about 200 built files. */

import nodeModule from 'node:module';

type ResolveHook = (
  specifier: string,
  context: { readonly parentURL?: string },
  next: (specifier: string, context: object) => object,
) => object;

/** Electron's Node has these functions. The types are those of Node 20, which lacks them. */
interface ModuleLoaderApi {
  enableCompileCache(directory: string): unknown;
  registerHooks(hooks: { readonly resolve: ResolveHook }): { deregister(): void };
}

/**
 * Resolves the imports between the built chunks without the file system. For each of the thousands of import
 * statements, Node would otherwise check the file, resolve its links and look for its package.json.
 */
export const resolveBuiltChunk: ResolveHook = (specifier, context, next) =>
  /^\.\/[^/]+\.js$/.test(specifier) && /\/out\/main\/chunks\/[^/]+$/.test(context.parentURL ?? '')
    ? { url: new URL(specifier, context.parentURL).href, format: 'module', shortCircuit: true }
    : next(specifier, context);

/**
 * Runs a dynamic import with Node's compile cache. Node writes the cache at exit, and ignores one that is stale, damaged
 * or unwritable.
 */
export async function importQuickly<Module>(load: () => Promise<Module>, cacheDirectory: string): Promise<Module> {
  const loader = nodeModule as unknown as ModuleLoaderApi;
  loader.enableCompileCache(cacheDirectory);
  const hooks = loader.registerHooks({ resolve: resolveBuiltChunk });
  try {
    return await load();
  } finally {
    hooks.deregister();
  }
}
