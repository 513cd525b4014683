/** Words the reasons of `LossBackoff` for viewers, who have no jobs, no commands and no "Resume large reads". */

import type { KeyedMessage } from '../base/keyed-message.ts';
import { clientMessages } from '../messages/client.ts';

export function toViewerReason(reason: KeyedMessage): KeyedMessage {
  const params = reason.params as { server: string; path: string; minutes: number };
  switch (reason.key) {
    case 'client.waitingForSpareServer':
    case 'client.waitingForAddress':
    case 'client.noSpareServer':
      return clientMessages.viewerWaiting(params);
    case 'client.heldList':
      return clientMessages.viewerHeldList(params);
    case 'client.heldValue':
      return clientMessages.viewerHeldValue(params);
    case 'job.lostAgain':
      return clientMessages.viewerLostAgain(params);
    default:
      return reason;
  }
}
