/** Formats and parses metric values with units. The unit symbols are the same in every language. */

import { COUNTS, readAmount, SIZES, SPANS, type Units } from '../../../core/filter/amounts.ts';

export const SECOND = 1_000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

export type Unit = 'count' | 'ms' | 'bytes' | 'percent';

const STEPS: Readonly<Record<Unit, readonly (readonly [sign: string, factor: number])[]>> = {
  count: [['', 1]],
  percent: [['%', 1]],
  ms: [
    [' ms', 1],
    [' s', SECOND],
    [' min', MINUTE],
    [' h', HOUR],
    [' d', DAY],
  ],
  bytes: [
    [' B', 1],
    [' kB', 1e3],
    [' MB', 1e6],
    [' GB', 1e9],
  ],
};
const TYPED: Readonly<Record<Unit, Units>> = {
  count: COUNTS,
  percent: new Map([['', 1]]),
  ms: new Map([...SPANS, ['ms', 1]]),
  bytes: SIZES,
};

const grouped = (value: number): string =>
  String(value).replace(/^\d+/, (digits) => digits.replace(/\B(?=(\d{3})+$)/g, ','));

/** Formats a rounded value for display, such as `148 ms`, `2.4 s` or `9,840`. */
export function formatValue(value: number, unit: Unit): string {
  const [sign, factor] = STEPS[unit].findLast(([, step]) => step === 1 || value >= step) ?? ['', 1];
  const scaled = value / factor;
  return grouped(Number(scaled.toFixed(scaled < 10 ? 1 : 0))) + sign;
}

/** Formats a value without rounding, so that `parseMetricValue` returns the same number. */
export function writeValue(value: number, unit: Unit): string {
  if (value === 0 && unit === 'ms') return '0 s';
  const [sign, factor] = STEPS[unit].findLast(([, step]) => step === 1 || (value >= step && value % step === 0)) ?? [
    '',
    1,
  ];
  return grouped(value / factor) + sign;
}

/**
 * Parses a value with its unit. A duration other than 0 must have a unit.
 *
 * @returns Null if the text is not a valid value.
 */
export function readValue(text: string, unit: Unit): number | null {
  if (text.trim() === '0') return 0;
  const value = readAmount(unit === 'percent' ? text.replace(/%\s*$/, '') : text, TYPED[unit]);
  return value === null || value < 0 || value > (unit === 'percent' ? 100 : 1e12)
    ? null
    : Math.round(value * 1000) / 1000;
}
