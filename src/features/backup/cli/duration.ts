/** Parses the periods of backup options, such as `7d`. */

import { InvalidArgumentError } from 'commander';

const MS_BY_UNIT: Readonly<Record<string, number>> = { s: 1e3, m: 6e4, min: 6e4, h: 36e5, d: 864e5, w: 6048e5 };

/**
 * Returns a duration in milliseconds. Units are case-sensitive, because `1M` could mean a month. Unlike in
 * other commands, the unit is required, because reading `--keep 7` as seconds would delete almost the whole archive.
 *
 * @throws InvalidArgumentError if the text is not a positive number with a unit.
 */
export function parsePeriodArgument(text: string): number {
  const [, count = '', unit = ''] = /^(\d{1,6}(?:\.\d{1,3})?) ?(s|m|min|h|d|w)$/.exec(text.trim()) ?? [];
  const ms = Math.round(Number(count) * (MS_BY_UNIT[unit] ?? 0));
  if (ms <= 0) throw new InvalidArgumentError('Specify a positive duration such as 30s, 15m, 6h, 7d or 2w.');
  return ms;
}

const MS_BY_UNIT_NAME = { day: 864e5, hour: 36e5, minute: 6e4 };

/** Spells out the unit, as in `1 minute`. */
export function formatPeriod(ms: number): string {
  const [name, unitMs] = Object.entries(MS_BY_UNIT_NAME).find(([, each]) => ms % each === 0) ?? ['second', 1e3];
  return `${ms / unitMs} ${name}${ms === unitMs ? '' : 's'}`;
}

/** Returns a warning line or an empty string. In restic, `m` means months. */
export const describeShortRetention = (keepMs: number | null): string =>
  keepMs === null || keepMs >= MS_BY_UNIT_NAME.hour
    ? ''
    : `warning: --keep is only ${formatPeriod(keepMs)}, so older recovery points are removed. For a month, write 30d\n`;
