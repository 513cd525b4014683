<script setup lang="ts">
/** Explains which connections the sessions table lacks, and the zoo.cfg setting that would provide them. */
import { computed } from 'vue';
import type { SessionsReport } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import SessionListGapNote from './SessionListGapNote.vue';
import MissingServerSettingNote from './MissingServerSettingNote.vue';

const { report, knowsAllServers = false } = defineProps<{
  report: SessionsReport;
  /** Whether each server either responds or is known to be stopped, and so hides no client. */
  knowsAllServers?: boolean;
}>();
const { t } = useText();

const gap = computed(() => (report.gap === 'noList' && (report.setting || knowsAllServers) ? null : report.gap));
</script>

<template>
  <MissingServerSettingNote
    v-if="report.setting"
    :connection-id="report.connectionId"
    :title="
      t(
        report.servers.some(({ listSource }) => listSource !== null)
          ? 'sessions.setting.some'
          : 'sessions.setting.title',
      )
    "
    :text="t('sessions.setting.text')"
    :setting="report.setting"
  />
  <SessionListGapNote v-if="gap" :gap="gap" />
</template>
