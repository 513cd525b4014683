<script setup lang="ts">
/** Explains which connections the sessions table lacks, and the zoo.cfg setting that would provide them. */
import type { SessionsReport } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import SessionListGapNote from './SessionListGapNote.vue';
import MissingServerSettingNote from './MissingServerSettingNote.vue';

const { report } = defineProps<{ report: SessionsReport }>();
const { t } = useText();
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
  <SessionListGapNote v-if="report.gap && !(report.setting && report.gap === 'noList')" :gap="report.gap" />
</template>
