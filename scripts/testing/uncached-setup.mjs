/**
 * Keeps the modules that run in Vitest's main process, such as a global setup, out of `experimental.fsModuleCache`.
 * Vitest 4.1 reads them from the cache as a Buffer. Formatting the stack of any error then throws
 * "code.charCodeAt is not a function", which ends the run even if the error is handled.
 * @type {import('vitest/config').Plugin}
 */
export const uncachedGlobalSetup = {
  name: 'uncached-global-setup',
  configureVitest(context) {
    context.defineCacheKeyGenerator(({ environment }) => (environment.name === '__vitest__' ? false : ''));
  },
};
