/** Sets up the environment for tests that download packages from the npm registry. */

/**
 * Restores NODE_EXTRA_CA_CERTS, which npm may need to reach its registry. Call this before
 * `describeWithPrerequisites(['registry'], …)`.
 *
 * Tests normally run without the variable, because loading the certificates slows the start of every Node process by
 * 0.1 s.
 */
export function restoreExtraCaCertificates(): void {
  const file = process.env['ZOOSCOPE_EXTRA_CA_CERTS'];
  if (file !== undefined) process.env['NODE_EXTRA_CA_CERTS'] = file;
}
