<script setup lang="ts">
/** Reports the znodes that a scan could not fully examine, with their count and example paths. */
import { computed } from 'vue';
import type { SubtreeScanCounters } from '#app/sources/contract/scan.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { listSkippedZnodes } from './scan-progress-text.ts';

const MAX_LISTED_PATHS = 4;

const { counts } = defineProps<{ connectionId: string; counts: SubtreeScanCounters }>();
const { t, count } = useText();
const tree = useTreeStore();
const skipped = computed(() => listSkippedZnodes(counts));
</script>

<template>
  <ul v-if="counts.unreadable > 0 || skipped.length > 0 || counts.unlistedPath">
    <FindingRow
      v-if="counts.unlistedPath"
      severity="info"
      :title="t('search.walk.unlisted')"
      :text="formatZnodePath(counts.unlistedPath)"
    />
    <FindingRow
      v-for="{ cause, count: total, path } in skipped"
      :key="cause"
      severity="info"
      :confidence="cause === 'unopened' ? undefined : 'unknown'"
      :title="count(`search.walk.${cause}`, total)"
      :text="formatZnodePath(path) + (total > 1 ? ', …' : '')"
      :repair="t('common.openNode')"
      @repair="tree.goTo(connectionId, path)"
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
