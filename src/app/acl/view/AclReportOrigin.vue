<script setup lang="ts">
/** Leads back to the access report from which an ACL was opened. */
import { computed } from 'vue';
import Button from '../../shared/view/components/base/Button.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { useReportOriginStore } from './stores/report-origin.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t } = useText();
const dialogs = useDialogsStore();
const origins = useReportOriginStore();
const earlier = computed(() => origins.findReport(connectionId, path));
</script>

<template>
  <NoticeBar v-if="earlier" :text="t('aclEditor.fromReport', { path: earlier.report.path })">
    <Button
      size="small"
      @click="dialogs.open({ kind: 'accessReport', connectionId, path: earlier.report.path, earlier })"
      >{{ t('aclEditor.backToReport') }}</Button
    >
  </NoticeBar>
</template>
