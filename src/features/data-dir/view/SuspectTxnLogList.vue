<script setup lang="ts">
/** Lists the transaction logs in a data directory that may come from another server or ensemble. */
import { computed } from 'vue';
import type { OfflineSourceMetadata } from '#app/sources/contract/sources.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';

const { source } = defineProps<{ source: OfflineSourceMetadata }>();
const { t } = useText();
const logs = computed(() => source.dataDir?.suspectLogs ?? []);
</script>

<template>
  <ul v-if="logs.length > 0">
    <FindingRow
      v-for="{ name, other, firstZxid, lastZxid, confidence } in logs"
      :key="name"
      severity="warning"
      :confidence="confidence"
      :title="
        t('dataDir.suspect.reason', {
          name: escapeForDisplay(name),
          other: escapeForDisplay(other),
          first: formatHexId(firstZxid),
          last: formatHexId(lastZxid),
        })
      "
    />
  </ul>
</template>

<style scoped>
ul {
  margin: 0 0 var(--s-6);
}
</style>
