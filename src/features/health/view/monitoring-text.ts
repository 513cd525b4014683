/** Findings, events and problems of rules in the language in force. */

import type { Confidence } from '../../../core/model/confidence.ts';
import { isAddress, splitAddress } from '../../../core/model/server-names.ts';
import type { RulesProblem } from '../core/rules/rules-file.ts';
import { paramsOf, type FindingText } from '../core/messages/wording.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';

const { t, any } = useText();

/** `zk-3` for `zk-3.orders.internal:2181`, where that tells it from the others. */
export function shortName(server: string, all: readonly string[]): string {
  const short = (address: string): string => {
    const host = splitAddress(address)?.host ?? address;
    return isAddress(host) ? host : (host.split('.')[0] ?? host);
  };
  return all.some((other) => other !== server && short(other) === short(server)) ? server : short(server);
}

/** @param servers all of the ensemble */
export function wordFinding(finding: Parameters<typeof paramsOf>[0], servers: readonly string[]): FindingText {
  const params = paramsOf(finding, (server) => shortName(server, servers));
  const part = (name: keyof FindingText): string =>
    (params['product'] === 'keeper' ? any(`health.keeperFindings.${finding.code}.${name}`, params) : undefined) ??
    any(`health.findings.${finding.code}.${name}`, params) ??
    finding.code;
  return { title: part('title'), why: part('why'), next: part('next') };
}

/** The label after a statement in plain text, with a leading space. A confirmed statement has none. */
export function wordConfidence(confidence: Confidence): string {
  return confidence === 'confirmed' ? '' : ` [${t(`common.confidence.${confidence}`)}]`;
}

/** What is wrong with a line of rules. */
export function wordProblem({ line, expected }: RulesProblem): string {
  return t('health.rules.line', {
    line,
    what: typeof expected === 'string' ? t(`health.problems.${expected}`) : t(`filter.expected.${expected.filter}`),
  });
}
