/** The health checks that forecast when the ensemble reaches one of ZooKeeper's fixed limits. */

import type { Forecast, ForecastKind } from '../../contract.ts';
import { checkForecasts, selectForecasts } from '../forecasts/forecasts.ts';
import type { HealthCheckInput, HealthCheckOutcome } from './check-input.ts';

const KINDS_BY_CHECK = {
  rollover: ['zxid'],
  sequences: ['sequence'],
  growth: ['value', 'childList'],
} as const satisfies Record<string, readonly ForecastKind[]>;

export type ForecastCheckName = keyof typeof KINDS_BY_CHECK;
export const FORECAST_CHECK_NAMES = Object.keys(KINDS_BY_CHECK) as readonly ForecastCheckName[];
export const isForecastCheck = (check: string): check is ForecastCheckName => check in KINDS_BY_CHECK;

export function runForecastCheck(
  check: ForecastCheckName,
  { forecasts: all, isScanned }: HealthCheckInput,
): { readonly outcome: HealthCheckOutcome; readonly forecasts: Forecast[] } {
  const kinds: readonly ForecastKind[] = KINDS_BY_CHECK[check];
  const own = all.filter(({ kind }) => kinds.includes(kind));
  const outcome = checkForecasts(own);
  const forecasts = selectForecasts(own);
  if (check === 'rollover') return { outcome: own.length === 0 ? null : outcome, forecasts };
  return { outcome: isScanned ? outcome : null, forecasts };
}
