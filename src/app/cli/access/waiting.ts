/** Prints status messages while a command that has no progress line waits for an ensemble. */

import type { Clock } from '../../../core/base/clock.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import { timeText } from '../text-format.ts';

const LOOK_EVERY_MS = 1_000;
/**
 * The number of polls without a reply before a message is printed, and between repeated messages. A server that is only
 * busy replies sooner.
 */
const SILENT_LOOKS = 10;

/**
 * Starts reporting why the client has no session, once per reason, and whether the session then resumed or expired.
 * Also reports a server that replies to pings but not to requests.
 *
 * @param describeFailure Returns why the ensemble is unreachable, or null if the reason is unknown.
 * @returns A function that stops the reporting.
 */
export function tellWaiting(
  client: Pick<ZooKeeper, 'state' | 'load' | 'requests'>,
  trouble: () => string | null,
  clock: Clock,
  say: (line: string) => void,
): () => void {
  const told = new Set<string>();
  let silentLooks = 0;
  let hasStood = false;
  const stopHearing = client.requests.on(() => (silentLooks = 0));
  const look = (): void => {
    const reason = client.state === 'connecting' ? trouble() : null;
    if (reason !== null && !told.has(reason)) {
      told.add(reason);
      say(`waiting: ${reason}`);
    }
    const stands = client.state === 'connected' || client.state === 'connectedReadOnly';
    if (stands && hasStood && told.size > 0) say('connected again, with the same session');
    if (client.state === 'expired' && hasStood) say('the session has expired, and its ephemerals and watches with it');
    if (stands) told.clear();
    if (client.state !== 'connecting') hasStood = stands;
    silentLooks = client.load.inFlight > 0 ? silentLooks + 1 : 0;
    if (silentLooks > 0 && silentLooks % SILENT_LOOKS === 0)
      say(`waiting: connected, and no answer for ${timeText(silentLooks * LOOK_EVERY_MS)}`);
    stopLooking = clock.after(LOOK_EVERY_MS, look);
  };
  let stopLooking = clock.after(LOOK_EVERY_MS, look);
  return () => {
    stopLooking();
    stopHearing();
  };
}
