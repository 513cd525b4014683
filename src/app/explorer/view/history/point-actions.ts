/** Lists what the user can do with a point of the time strip, apart from comparing it. */

import { pointProviders, type PointContext } from '#app/history/view/extensions.ts';
import { forgetHistorySource } from '#app/history/view/stores/points.ts';
import { useActivityStore } from '#app/jobs/view/stores/activity.ts';
import type { MenuAction } from '#app/shared/view/components/base/menu-item.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';

const { t } = useText();

function forget(file: string): void {
  forgetHistorySource(file).catch((error: unknown) =>
    useToastsStore().showError(t('timeline.source.forgetFailed'), error),
  );
}

export function listPointActions(context: PointContext): MenuAction[] {
  const { kind, file, operationId, canForget } = context.point;
  const actions: MenuAction[] = [];

  if (operationId !== undefined) {
    const run = () => useActivityStore().showOperation(operationId);
    actions.push({ id: 'showOperation', label: t('timeline.point.showOperation'), run });
  }
  if (kind === 'export' && file !== undefined) {
    const path = `/${context.evidence?.below ?? ''}`;
    const run = () => useDialogsStore().open({ kind: 'openFile', file, path });
    actions.push({ id: 'browse', label: t('timeline.point.browse'), run });
  }
  actions.push(...pointProviders.items.flatMap(({ listActions }) => listActions?.(context) ?? []));
  if (canForget && file !== undefined)
    actions.push({ id: 'forget', label: t('timeline.source.forget'), run: () => forget(file) });
  return actions;
}
