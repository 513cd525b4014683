/** Keeps the secrets in znode names, such as the token of a Dubbo provider, out of a saved plan. */

import { planMessages } from '../../messages/plans.ts';
import { UsageError } from '../../model/errors.ts';
import { maskZnodeNames } from '../../values/readable-names.ts';
import { hasSecretInName, hasSecretInPath } from '../../values/redaction/redact-name.ts';

const MAX_NAMED_PATHS = 3;

/** Returns a pattern for `--exclude` that matches the name with the secret, and its siblings, without showing it. */
function suggestPattern(path: string): string {
  const names = path.split('/');
  return [...names.slice(0, names.findIndex(hasSecretInName)), '*'].join('/');
}

/** A plan identifies each znode by its path, so it cannot mask one. */
export function refuseSecretPaths(paths: readonly string[]): void {
  const found = [...new Set(paths.filter(hasSecretInPath))];
  if (found[0] === undefined) return;

  const named = [
    ...found.slice(0, MAX_NAMED_PATHS).map(maskZnodeNames),
    ...(found.length > MAX_NAMED_PATHS ? ['…'] : []),
  ];
  throw new UsageError(
    'BadPlan',
    planMessages.secretInPath({ paths: named.join(', '), pattern: `'${suggestPattern(found[0])}'` }),
  );
}
