/** The text for a child's value in the children table: a one-line preview with secrets masked, or a description. */

import { escapeValueForDisplay } from '#core/model/display-escape.ts';
import { isPlaceholder } from '#core/values/redaction/placeholder.ts';
import { isSecretZnode } from '../../values/view/hidden-secrets.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import type { NodeRowSummary } from './stores/children-table.ts';

export interface ChildValueText {
  readonly text: string;
  /** Whether the text describes the value instead of showing its data. */
  readonly isDescription: boolean;
}

export function useChildValueText(): (connectionId: string, path: string, summary: NodeRowSummary) => ChildValueText {
  const { t, count } = useText();
  const app = useAppStore();
  const describe = (text: string): ChildValueText => ({ text, isDescription: true });

  return (connectionId, path, { value, stat }) => {
    const { hideSecrets } = app.settings;
    if (value.kind === 'none') return describe(stat?.numChildren ? count('node.children.wide', stat.numChildren) : '');
    if (value.kind !== 'text') return describe(t(`node.children.${value.kind}`));
    if (hideSecrets && isSecretZnode(connectionId, path) && !isPlaceholder(value.text))
      return describe(t('value.secrets.brief'));
    return {
      text: escapeValueForDisplay(hideSecrets ? (value.masked ?? value.text) : value.text),
      isDescription: false,
    };
  };
}
