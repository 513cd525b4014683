/** Encrypts and decrypts the files of an archive in the age format. The library is loaded on first use. */

import { existsSync } from 'node:fs';
import { UsageError } from '#core/model/errors.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { readTextFileLeniently } from '#platform/files/text-files.ts';
import { backupArchiveErrors as errors } from '../contract/archive-errors.ts';

/**
 * A follower also encrypts to a temporary identity that exists only in its memory. With it, the follower can verify its
 * own files without the owner's private key.
 */
export interface ArchiveEncryption {
  readonly recipients: readonly string[];
  readonly temporary: { readonly identity: string; readonly recipient: string } | null;
  encrypt(content: ReadableStream<Uint8Array>): Promise<ReadableStream<Uint8Array>>;
}

const isPostQuantumRecipient = (key: string): boolean => key.startsWith('age1pq1') || key.startsWith('age1tagpq1');

async function readKeyLines(file: string): Promise<string[]> {
  const text = await readTextFileLeniently(file).catch((error: unknown) => Promise.reject(toFileError(file, error)));
  return text
    .split(/[\r\n]+/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
}

/**
 * Prepares the encryption of a run. No error repeats a key, which could be a private one by mistake.
 *
 * @param encryptTo Recipients, or files of recipients.
 * @returns Null if the list is empty.
 * @throws UsageError BadOptions or FileFailed.
 */
export async function createArchiveEncryption(
  encryptTo: readonly string[],
  withTemporaryIdentity: boolean,
): Promise<ArchiveEncryption | null> {
  if (encryptTo.length === 0) return null;
  const age = await import('age-encryption');
  const encrypter = new age.Encrypter();
  const recipients: string[] = [];
  for (const entry of encryptTo) {
    const isFile = existsSync(entry);
    const keys = isFile ? await readKeyLines(entry) : [entry.trim()];
    const invalid = new UsageError(
      'BadOptions',
      isFile ? errors.badRecipientFile({ file: entry }) : errors.badRecipient(),
    );
    if (keys.length === 0) throw invalid;
    try {
      for (const key of keys) encrypter.addRecipient(key);
    } catch {
      throw invalid;
    }
    recipients.push(...keys);
  }
  // A classic key beside a post-quantum one would weaken the files. The library refuses that only once it encrypts.
  const isPostQuantum = recipients.some(isPostQuantumRecipient);
  if (isPostQuantum && !recipients.every(isPostQuantumRecipient))
    throw new UsageError('BadOptions', errors.mixedRecipients());

  let temporary: ArchiveEncryption['temporary'] = null;
  if (withTemporaryIdentity) {
    const identity = await (isPostQuantum ? age.generateHybridIdentity() : age.generateX25519Identity());
    temporary = { identity, recipient: await age.identityToRecipient(identity) };
    encrypter.addRecipient(temporary.recipient);
  }
  return { recipients, temporary, encrypt: (content) => encrypter.encrypt(content) };
}

/**
 * Reads the private keys in a file that age-keygen wrote.
 *
 * @throws UsageError BadOptions or FileFailed.
 */
export async function readIdentityFile(file: string): Promise<string[]> {
  const identities = (await readKeyLines(file)).filter((line) => line.startsWith('AGE-SECRET-KEY-'));
  const recipients = await Promise.all(identities.map(getIdentityRecipient)).catch(() => []);
  if (recipients.length === 0) throw new UsageError('BadOptions', errors.badIdentityFile({ file }));
  return identities;
}

export const getIdentityRecipient = async (identity: string): Promise<string> =>
  (await import('age-encryption')).identityToRecipient(identity);

/**
 * Decrypts a file. Each chunk is authenticated before it is yielded.
 *
 * @throws UsageError SecretsMissing without a matching identity, or BadDataDirectory if the file is damaged.
 */
export async function* decryptChunks(
  file: string,
  stored: AsyncIterable<Uint8Array>,
  identities: readonly string[],
): AsyncGenerator<Uint8Array> {
  if (identities.length === 0) throw new UsageError('SecretsMissing', errors.needsIdentity({ file }));
  const decrypter = new (await import('age-encryption')).Decrypter();
  for (const identity of identities) decrypter.addIdentity(identity);
  const chunks = stored[Symbol.asyncIterator]();
  const input = new ReadableStream<Uint8Array>({
    async pull(controller) {
      const next = await chunks.next();
      if (next.done === true) controller.close();
      else controller.enqueue(next.value);
    },
  });
  try {
    yield* await decrypter.decrypt(input);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw String(error).includes('no identity matched')
      ? new UsageError('SecretsMissing', errors.wrongIdentity({ file }))
      : new UsageError('BadDataDirectory', errors.damagedFile({ file }));
  } finally {
    await chunks.return?.();
  }
}
