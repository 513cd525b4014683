import { toTextFields } from '#core/base/keyed-message.ts';
import { feedMessages } from '#core/messages/feed.ts';
import type { ActiveEnsembleConnection } from './open-connection.ts';

/** Notes in the feed that the session lacks these credentials, because their secrets are missing. */
export function reportSkippedCredentials(
  connection: ActiveEnsembleConnection,
  skippedCredentials: readonly string[],
): void {
  for (const entry of skippedCredentials) {
    connection.feed.add({
      kind: 'session',
      type: 'secretMissing',
      ...toTextFields('detail', feedMessages.secretMissing({ entry })),
    });
  }
}
