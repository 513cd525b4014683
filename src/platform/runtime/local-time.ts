/** Moments as the clocks of this machine's time zone show them. What no date can hold stays a number. */

const MINUTE_MS = 60_000;

/** Minutes east of Greenwich at that moment. */
export const zoneMinutes = (atMs = Date.now()): number => -new Date(atMs).getTimezoneOffset();

function written(atMs: number, write: (clock: string, zone: string) => string): string {
  const minutes = zoneMinutes(atMs);
  const shifted = new Date(atMs + minutes * MINUTE_MS);
  if (Number.isNaN(shifted.getTime())) return String(atMs);
  const offset = new Date(Math.abs(minutes) * MINUTE_MS).toISOString().slice(11, 16);
  return write(shifted.toISOString().slice(0, -1), `${minutes < 0 ? '-' : '+'}${offset}`);
}

const toSeconds = (clock: string): string => clock.slice(0, -4).replace('T', ' ');

/** `2026-01-31T16:14:08.250+08:00`, as `--at` reads it. */
export const localTime = (atMs: number): string =>
  written(atMs, (clock, zone) => clock + (zone === '+00:00' ? 'Z' : zone));

/** `2026-01-31 16:14:08` */
export const localClock = (atMs: number): string => written(atMs, toSeconds);

/** `2026-01-31 16:14:08 +08:00` */
export const localClockWithZone = (atMs: number): string =>
  written(atMs, (clock, zone) => `${toSeconds(clock)} ${zone}`);
