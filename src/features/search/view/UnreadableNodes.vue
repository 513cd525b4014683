<script setup lang="ts">
/** Reports the znodes that a scan could not fully examine, with their count and example paths. */
import type { WalkCounts } from '../../../app/contract/scan.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useTreeStore } from '../../../app/view/stores/tree.ts';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';

const NAMED_MAX = 4;

defineProps<{ connectionId: string; counts: WalkCounts }>();
const { t, count } = useText();
const tree = useTreeStore();
</script>

<template>
  <ul v-if="counts.unreadable > 0 || counts.unopened || counts.ownerUnknown">
    <FindingRow
      v-if="counts.ownerUnknown"
      tone="note"
      confidence="unknown"
      :title="count('search.walk.ownerUnknown', counts.ownerUnknown.count)"
      :text="visible(counts.ownerUnknown.path) + (counts.ownerUnknown.count > 1 ? ', …' : '')"
      :repair="t('common.openNode')"
      @repair="tree.goTo(connectionId, counts.ownerUnknown.path)"
    />
    <FindingRow
      v-if="counts.unopened"
      tone="note"
      :title="count('search.walk.unopened', counts.unopened.count)"
      :text="visible(counts.unopened.path) + (counts.unopened.count > 1 ? ', …' : '')"
      :repair="t('common.openNode')"
      @repair="tree.goTo(connectionId, counts.unopened.path)"
    />
    <FindingRow
      v-if="counts.unreadable > 0"
      tone="note"
      :title="count('search.walk.unreadable', counts.unreadable)"
      :text="
        counts.unreadablePaths.slice(0, NAMED_MAX).map(visible).join(', ') +
        (counts.unreadable > NAMED_MAX ? ', …' : '')
      "
      :repair="t('common.openNode')"
      @repair="tree.goTo(connectionId, counts.unreadablePaths[0] ?? '/')"
    />
  </ul>
</template>
