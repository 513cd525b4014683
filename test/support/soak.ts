/**
 * Lets a test do more work in `npm run test:soak` than in the regular suites. That command runs every
 * `*.soak.test.ts` file, and every test file that imports this module.
 */

/** Whether this is a soak run. Register a soak-only test with `if (isSoakTestRun)`, so that it is not reported as skipped. */
export const isSoakTestRun = process.env['ZOOSCOPE_SOAK'] === '1';

/** Returns `soak` in a soak run, and `regular` otherwise. */
export function pickValueForRegularOrSoakRun<T>(values: Readonly<{ regular: T; soak: T }>): T {
  return isSoakTestRun ? values.soak : values.regular;
}

/** Returns the cases in a soak run, and none otherwise. Spread the result into the table of a `test.each`. */
export function listSoakOnlyCases<const T>(...cases: T[]): T[] {
  return isSoakTestRun ? cases : [];
}

/**
 * False only in the regular `electron-runtime` suite. That suite repeats test files with another cryptography library,
 * so it leaves out the tests in them that do not depend on the library.
 */
export const runsCryptoIndependentTests = isSoakTestRun || process.versions['electron'] === undefined;
