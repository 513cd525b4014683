<script setup lang="ts">
/** Warns of the periods that cannot be restored. Only the newest one is shown at first. */
import { computed, ref } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { ArchiveOverview } from '../contract.ts';
import BackupNotice from './BackupNotice.vue';
import { formatDayAndTime } from './format-day-and-time.ts';

const { gaps, nowMs } = defineProps<{ gaps: ArchiveOverview['gaps']; nowMs: number }>();
const { t, count } = useText();
const isExpanded = ref<boolean>(false);

const lines = computed(() =>
  gaps.toReversed().map(({ fromMs, toMs, reason, provisionalFromZxid: zxid }) => ({
    period: t('backup.gap', { from: formatDayAndTime(fromMs, nowMs, true), to: formatDayAndTime(toMs, nowMs, true) }),
    reason: t(`backup.gapReasons.${reason}`),
    provisional: zxid === undefined ? '' : t('backup.gapProvisional', { zxid: formatHexId(zxid) }),
  })),
);
</script>

<template>
  <BackupNotice severity="warning">
    <span
      v-for="({ period, reason, provisional }, index) in isExpanded ? lines : lines.slice(0, 1)"
      :key="index"
      class="line"
      ><strong class="text-strong">{{ period }}</strong> {{ reason }} {{ provisional }}</span
    >
    <template v-if="gaps.length > 1" #actions>
      <button type="button" class="link" :aria-expanded="isExpanded" @click="isExpanded = !isExpanded">
        {{ count('backup.allGaps', gaps.length) }}
      </button>
    </template>
  </BackupNotice>
</template>

<style scoped>
.line {
  display: block;
}
</style>
