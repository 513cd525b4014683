import { maskZnodeName } from '../readable-names.ts';
import { countSecretMasks, maskSecretsInPath, SECRET_MASK } from '../secrets.ts';
import { PLACEHOLDER } from './placeholder.ts';

export const hasSecretInName = (name: string): boolean =>
  countSecretMasks(maskZnodeName(name)) > countSecretMasks(name);

/** Whether a name in the path has a secret, such as the `token` in the URL of a Dubbo provider. */
export const hasSecretInPath = (path: string): boolean => path.split('/').some(hasSecretInName);

/** Replaces the secrets in a URL-encoded name. `number` keeps it distinct from siblings that differ only in a secret. */
export function redactName(name: string, number: number): string {
  const masked = maskZnodeName(name);
  const redacted = masked.replaceAll(SECRET_MASK, `${PLACEHOLDER}-${number}`);

  // A name that had to be decoded to find its secret may now contain slashes.
  return masked === maskSecretsInPath(name) ? redacted : encodeURIComponent(redacted);
}
