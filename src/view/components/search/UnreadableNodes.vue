<script setup lang="ts">
/** What a walk was not allowed to look into: counted and named, never hidden. */
import type { WalkCounts } from '../../../contract/search.ts';
import { visible } from '../../../model/visible-text.ts';
import { useText } from '../../i18n/use-text.ts';
import { useTreeStore } from '../../stores/tree.ts';
import FindingRow from '../view/FindingRow.vue';

const NAMED_MAX = 4;

defineProps<{ connectionId: string; counts: WalkCounts }>();
const { t, count } = useText();
const tree = useTreeStore();
</script>

<template>
  <ul v-if="counts.unreadable > 0">
    <FindingRow
      tone="note"
      :title="count('walk.unreadable', counts.unreadable)"
      :text="counts.unreadablePaths.slice(0, NAMED_MAX).map(visible).join(', ') + (counts.unreadable > NAMED_MAX ? ', …' : '')"
      :repair="t('walk.openNode')"
      @repair="tree.goTo(connectionId, counts.unreadablePaths[0] ?? '/')"
    />
  </ul>
</template>
