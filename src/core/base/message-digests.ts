/** Cryptographic hash functions. The platform layer provides the implementation. */

export interface HashFunctionProvider {
  /**
   * Hashes the bytes.
   *
   * @param algorithm The Java name of the algorithm, such as SHA1, SHA-256 or SHA3-256.
   * @returns The hash, or null if the algorithm is unknown.
   */
  digest(algorithm: string, bytes: Uint8Array): Uint8Array | null;
}
