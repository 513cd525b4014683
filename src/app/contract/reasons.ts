/** Lists the translatable failure messages. The UI has a message `reason.<name>` for each. */

import type { Reason } from '../../core/model/errors.ts';

export const REASONS = ['secretsMissing', 'ancestorAclUnknown'] as const;

/** The names of the reasons by their owner. A feature adds its own by declaration merging, under its namespace. */
export interface ReasonsByOwner {
  app: (typeof REASONS)[number];
}

export type ReasonName = ReasonsByOwner[keyof ReasonsByOwner];

/** @param params The values for the message's placeholders. */
export function reason(name: ReasonName, params: Reason['params']): Reason {
  return { key: `reason.${name}`, params };
}
