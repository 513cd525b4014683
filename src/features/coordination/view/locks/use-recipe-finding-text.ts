/** Formats findings about locks and services for display. */

import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText, type MessageParams } from '#app/shared/view/i18n/use-text.ts';
import type { Finding } from '../store.ts';
import { getLockDisplayName } from './lock-rows.ts';

export interface RecipeFindingText {
  readonly title: string;
  readonly text: string;
}

/** Returns a function that formats a finding. The time left until a session expires is computed from `nowMs`. */
export function useRecipeFindingText(): (
  finding: Finding,
  scannedPaths: readonly string[],
  nowMs: number,
) => RecipeFindingText {
  const { tryTranslate, t, count } = useText();
  const { span } = useFormat();
  const toTextParams = (facts: Finding['facts']): MessageParams => {
    const spans = Object.entries(facts).filter(([name]) => name.endsWith('Ms') && !name.endsWith('AtMs'));
    return { ...facts, ...Object.fromEntries(spans.map(([name, ms]) => [name.slice(0, -2), span(Number(ms))])) };
  };
  return ({ code, subject, facts }, scannedPaths, nowMs) => {
    const node = subject.kind === 'node' ? subject.path : '';
    const path = String(facts['path'] ?? node);
    const params = {
      ...toTextParams(facts),
      path,
      name: escapeForDisplay(getLockDisplayName(path, scannedPaths)),
      node: escapeForDisplay(node),
    };
    switch (code) {
      case 'holderGone': {
        const endsAtMs = facts['expiresAtMs'];
        const key = endsAtMs === undefined ? 'unknown' : facts['next'] === undefined ? 'ends' : 'next';
        const time = span(Number(endsAtMs ?? 0) - nowMs);
        return {
          title: t('coordination.finding.holderGone.title', params),
          text: t(`coordination.finding.holderGone.${key}`, { ...params, time }),
        };
      }
      case 'deadlock': {
        const clients = Number(facts['clients'] ?? 2);
        return {
          title:
            clients > 2
              ? count('coordination.finding.deadlock.more', clients)
              : t('coordination.finding.deadlock.title', params),
          text: t('coordination.finding.deadlock.text'),
        };
      }
      case 'emptyFolders':
      case 'unverifiedProvider':
        return {
          title: count(`coordination.finding.${code}.title`, Number(facts['count'] ?? 0), params),
          text: t(`coordination.finding.${code}.text`, params),
        };
      case 'noProvider':
        return {
          title: count('coordination.finding.noProvider.title', Number(facts['count'] ?? 0), params),
          text: t(
            `coordination.finding.noProvider.${facts['reason'] === 'interfaceOnly' ? 'interfaceOnly' : 'text'}`,
            params,
          ),
        };
      default:
        return {
          title: tryTranslate(`coordination.finding.${code}.title`, params) ?? code,
          text: tryTranslate(`coordination.finding.${code}.text`, params) ?? '',
        };
    }
  };
}
