/** Lists the translatable failure messages. The UI has a message `reason.<name>` for each. */

import type { TranslatableMessage } from '#core/model/errors.ts';

export const FAILURE_REASON_NAMES = ['secretsMissing', 'ancestorAclUnknown', 'unsavable'] as const;

/**
 * Maps the app and each feature to the names of its translatable failure messages. A feature adds its entry by
 * declaration merging.
 */
export interface ReasonsByOwner {
  app: (typeof FAILURE_REASON_NAMES)[number];
}

export type FailureReasonName = ReasonsByOwner[keyof ReasonsByOwner];

/**
 * Creates the translatable message for a failure.
 *
 * @param params The values for the message's placeholders.
 */
export function createFailureReason(
  name: FailureReasonName,
  params: TranslatableMessage['params'],
): TranslatableMessage {
  return { key: `reason.${name}`, params };
}
