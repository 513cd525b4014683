/** Formats health findings and errors in alert rules in the current UI language. */

import { translateUnit } from '#app/shared/view/i18n/use-format.ts';
import { formatMetricValue, type MetricUnit } from '../core/units.ts';
import type { Confidence } from '#core/model/confidence.ts';
import { getServerName } from '#app/ensemble/view/server-name.ts';
import type { AlertRuleParseProblem } from '../core/rules/rules-file.ts';
import {
  getFindingTemplateParams,
  getFindingTextKey,
  type HealthFindingText,
} from '../core/messages/format-findings.ts';
import { formatForecast, type ForecastText } from '../core/messages/format-forecasts.ts';
import type { Forecast } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';

const { t, tryTranslate, translateBackend } = useText();

/** Like `formatMetricValue`, but with the duration units of the UI language. */
export const localizeMetricValue = (value: number, unit: MetricUnit): string =>
  formatMetricValue(value, unit, translateUnit);

/**
 * Returns the title, explanation and suggested action of a finding.
 *
 * @param servers The addresses of all servers in the ensemble, which are needed to shorten server names.
 */
export function localizeHealthFinding(
  connectionId: string,
  finding: Parameters<typeof getFindingTemplateParams>[0],
  servers: readonly string[],
): HealthFindingText {
  const params = getFindingTemplateParams(
    finding,
    (server) =>
      finding.facts['via'] === 'balancer'
        ? t('status.behindBalancer', { server })
        : getServerName(connectionId, server, servers),
    localizeMetricValue,
  );
  if (finding.reasonKeyed !== undefined) params['reason'] = translateBackend(finding.reasonKeyed);
  const key = getFindingTextKey(finding);
  const translateField = (name: keyof HealthFindingText): string =>
    (params['product'] === 'keeper' ? tryTranslate(`health.keeperFindings.${key}.${name}`, params) : undefined) ??
    tryTranslate(`health.findings.${key}.${name}`, params) ??
    finding.code;
  return { title: translateField('title'), why: translateField('why'), next: translateField('next') };
}

export const localizeForecast = (forecast: Forecast): ForecastText =>
  formatForecast(
    forecast,
    (key, params) => tryTranslate(`health.forecasts.${key}`, params) ?? key,
    localizeMetricValue,
  );

/**
 * Returns a label that says how certain a finding is, with a leading space, to be appended to the finding's text.
 * Returns an empty string for a confirmed finding.
 */
export function formatConfidenceLabelSuffix(confidence: Confidence): string {
  return confidence === 'confirmed' ? '' : ` [${t(`common.confidence.${confidence}`)}]`;
}

/** Returns the error message for an invalid line in the alert rules. */
export function localizeAlertRuleParseProblem({ line, expected }: AlertRuleParseProblem): string {
  return t('health.rules.line', {
    line,
    what: typeof expected === 'string' ? t(`health.problems.${expected}`) : t(`filter.expected.${expected.filter}`),
  });
}
