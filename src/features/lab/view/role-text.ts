/** What a server on the stage is, in a word. */

import type { StageServer } from '../contract.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';

/** Its role while it runs, else why it has none. */
export function roleText({ state, role }: Pick<StageServer, 'state' | 'role'>): string {
  const { t } = useText();
  if (state !== 'running') return t(`lab.${state}`);
  return role === 'looking' ? t('lab.looking') : role;
}
