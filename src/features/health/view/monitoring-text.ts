/** Formats health findings and errors in alert rules in the current UI language. */

import type { Confidence } from '../../../core/model/confidence.ts';
import { isAddress, splitAddress } from '../../../core/model/server-names.ts';
import type { RulesProblem } from '../core/rules/rules-file.ts';
import { paramsOf, type FindingText } from '../core/messages/wording.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';

const { t, any } = useText();

/** Shortens `zk-3.orders.internal:2181` to `zk-3`, unless another server has the same short name. */
export function shortName(server: string, all: readonly string[]): string {
  const short = (address: string): string => {
    const host = splitAddress(address)?.host ?? address;
    return isAddress(host) ? host : (host.split('.')[0] ?? host);
  };
  return all.some((other) => other !== server && short(other) === short(server)) ? server : short(server);
}

/**
 * Returns the title, explanation and suggested action of a finding.
 *
 * @param servers The addresses of all servers in the ensemble, which are needed to shorten server names.
 */
export function wordFinding(finding: Parameters<typeof paramsOf>[0], servers: readonly string[]): FindingText {
  const params = paramsOf(finding, (server) => shortName(server, servers));
  const part = (name: keyof FindingText): string =>
    (params['product'] === 'keeper' ? any(`health.keeperFindings.${finding.code}.${name}`, params) : undefined) ??
    any(`health.findings.${finding.code}.${name}`, params) ??
    finding.code;
  return { title: part('title'), why: part('why'), next: part('next') };
}

/**
 * Returns the confidence label to append to a plain-text statement, with a leading space. It is empty for a confirmed
 * statement.
 */
export function wordConfidence(confidence: Confidence): string {
  return confidence === 'confirmed' ? '' : ` [${t(`common.confidence.${confidence}`)}]`;
}

/** Returns the error message for an invalid line in the alert rules. */
export function wordProblem({ line, expected }: RulesProblem): string {
  return t('health.rules.line', {
    line,
    what: typeof expected === 'string' ? t(`health.problems.${expected}`) : t(`filter.expected.${expected.filter}`),
  });
}
