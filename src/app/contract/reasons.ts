/** Lists the translatable failure messages. The UI has a message `reason.<name>` for each. */

import type { TranslatableMessage } from '../../core/model/errors.ts';

export const FAILURE_REASON_NAMES = ['secretsMissing', 'ancestorAclUnknown'] as const;

/** The names of the reasons by their owner. A feature adds its own by declaration merging, under its namespace. */
export interface ReasonsByOwner {
  app: (typeof FAILURE_REASON_NAMES)[number];
}

export type FailureReasonName = ReasonsByOwner[keyof ReasonsByOwner];

/** @param params The values for the message's placeholders. */
export function createFailureReason(
  name: FailureReasonName,
  params: TranslatableMessage['params'],
): TranslatableMessage {
  return { key: `reason.${name}`, params };
}
