<script setup lang="ts">
/** Reports the znodes that a scan could not fully examine, with their count and example paths. */
import type { SubtreeScanCounters } from '#app/sources/contract/scan.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import { formatZnodePath } from '#core/values/readable-names.ts';

const MAX_LISTED_PATHS = 4;

defineProps<{ connectionId: string; counts: SubtreeScanCounters }>();
const { t, count } = useText();
const tree = useTreeStore();
</script>

<template>
  <ul v-if="counts.unreadable > 0 || counts.unopened || counts.ownerUnknown || counts.unlistedPath">
    <FindingRow
      v-if="counts.unlistedPath"
      severity="info"
      :title="t('search.walk.unlisted')"
      :text="formatZnodePath(counts.unlistedPath)"
    />
    <FindingRow
      v-if="counts.ownerUnknown"
      severity="info"
      confidence="unknown"
      :title="count('search.walk.ownerUnknown', counts.ownerUnknown.count)"
      :text="formatZnodePath(counts.ownerUnknown.path) + (counts.ownerUnknown.count > 1 ? ', …' : '')"
      :repair="t('common.openNode')"
      @repair="tree.goTo(connectionId, counts.ownerUnknown.path)"
    />
    <FindingRow
      v-if="counts.unopened"
      severity="info"
      :title="count('search.walk.unopened', counts.unopened.count)"
      :text="formatZnodePath(counts.unopened.path) + (counts.unopened.count > 1 ? ', …' : '')"
      :repair="t('common.openNode')"
      @repair="tree.goTo(connectionId, counts.unopened.path)"
    />
    <FindingRow
      v-if="counts.unreadable > 0"
      severity="info"
      :title="count('search.walk.unreadable', counts.unreadable)"
      :text="
        counts.unreadablePaths.slice(0, MAX_LISTED_PATHS).map(formatZnodePath).join(', ') +
        (counts.unreadable > MAX_LISTED_PATHS ? ', …' : '')
      "
      :repair="t('common.openNode')"
      @repair="tree.goTo(connectionId, counts.unreadablePaths[0] ?? '/')"
    />
  </ul>
</template>
