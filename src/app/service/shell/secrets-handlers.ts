/** Handles the calls with which the UI reads and changes where passwords are stored. */

import type { SecretsState } from '../../contract/secrets.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { HandlersOf, Tell } from '../context.ts';
import type { SecretKeeping, SecretStore } from '../ports.ts';

const IN_MEMORY: SecretsState = {
  kind: 'memory',
  place: 'memory',
  chosen: true,
  locked: false,
  asked: false,
  keychainProblem: 'not looked for',
};

/**
 * Creates the handlers for the `secrets.*` calls, and emits `secrets.changed` when the state changes or a passphrase is
 * needed.
 */
export function secretHandlers(
  { keeping }: SecretStore,
  tell: Tell,
): HandlersOf<'secrets.state' | 'secrets.unlock' | 'secrets.keep'> {
  keeping?.changed.on((state) => tell('secrets.changed', state));
  const decided = (): SecretKeeping => {
    if (keeping === undefined) throw new UsageError('SecretsLocked', 'passwords stay in memory here');
    return keeping;
  };
  return {
    'secrets.state': () => keeping?.state() ?? IN_MEMORY,
    'secrets.unlock': ({ passphrase }) => decided().unlock(passphrase),
    'secrets.keep': (wish) => decided().keep(wish),
  };
}
