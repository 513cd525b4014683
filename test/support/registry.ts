/** Prepares a test file that uses the npm registry. */

/**
 * Tests run without NODE_EXTRA_CA_CERTS, because loading the certificates costs every Node process 0.1 s. npm may need
 * them to reach its registry, so call this before `describeWithPrerequisites(['registry'], …)`.
 */
export function restoreExtraCaCertificates(): void {
  const file = process.env['ZOOSCOPE_EXTRA_CA_CERTS'];
  if (file !== undefined) process.env['NODE_EXTRA_CA_CERTS'] = file;
}
