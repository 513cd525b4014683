<script setup lang="ts">
/** Lists the jobs and changes made from this computer. */
import HistoryView from '../history/HistoryView.vue';

defineProps<{ connectionId?: string | undefined }>();
</script>

<template>
  <HistoryView />
</template>
