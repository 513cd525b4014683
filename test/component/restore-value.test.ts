/** Tests the dialog that restores an earlier value of a znode. */

import { expect, test } from 'vitest';
import { computed, defineComponent, h, provide } from 'vue';
import { EDITOR_GROUP_KEY, useEditorGroup } from '#app/shared/view/base/editor-group-context.ts';
import RestoreValueDialog from '#app/watches/view/RestoreValueDialog.vue';
import { click, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

test.for(['the bottom panel', 'an editor group'])(
  'opened from %s, it names once the production connection on which it allows writes',
  async (opener) => {
    const { harness, connectionId, show } = await openWindow({
      name: 'orders',
      environment: 'production',
      readOnly: true,
    });
    harness.ensemble.put('/a', 'new');
    const value = {
      connectionId,
      path: '/a',
      data: new TextEncoder().encode('old'),
      isEphemeral: false,
      deleted: undefined,
    };
    const Opener = defineComponent(() => {
      if (opener === 'an editor group')
        provide(EDITOR_GROUP_KEY, { ...useEditorGroup(), connectionId: computed(() => connectionId) });
      return () => h(RestoreValueDialog, { value });
    });
    await show(() => h(Opener));
    await waitForText('+old');
    expect(document.querySelector('[role=dialog]')?.textContent.match(/orders/g)).toHaveLength(1);
    await click(/^Allow writes and restore/);
    await waitFor(() => expect(Buffer.from(harness.ensemble.node('/a').data!).toString()).toBe('old'));
  },
);
