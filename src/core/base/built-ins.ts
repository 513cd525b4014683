/** Detects a runtime that is too old. bin/zooscope.js repeats this test, because it runs before the build. */

/**
 * Tests the newest built-ins that we use. A version number would not tell: Electron 41 reports Node 24 and has them,
 * but plain Node 24 does not.
 */
export const hasRequiredBuiltIns = (): boolean => 'fromBase64' in Uint8Array && 'getOrInsertComputed' in Map.prototype;
