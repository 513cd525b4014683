<script setup lang="ts">
/** The banner above an opened file. It describes the file and its limitations, and offers to compare or copy it. */
import { FileText, FolderInput, GitCompare } from '@lucide/vue';
import { computed } from 'vue';
import type { OfflineSourceMetadata } from '../contract/sources.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import Banner from '../../shared/view/components/base/Banner.vue';
import Button from '../../shared/view/components/base/Button.vue';

const { connectionId, source } = defineProps<{ connectionId: string; source: OfflineSourceMetadata }>();
const { t } = useText();
const { dateTime } = useFormat();
const dialogs = useDialogsStore();

const description = computed(() => {
  const { format, from, root, atMs } = source;
  if (from === null || atMs === null) return t('file.aboutForeign', { format: t(`jobs.form.formats.${format}`) });
  return t('file.about', { root: root ?? '/', source: from, time: dateTime(atMs) });
});
const openTransferDialog = (what: 'copy' | 'compare'): void =>
  dialogs.open({ kind: 'transfer', what, connectionId, path: '/' });
</script>

<template>
  <Banner :icon="FileText" severity="info">
    <strong>{{ description }}</strong> {{ t('file.limits') }}
    <strong v-if="source.isRedacted">{{ t('file.redacted') }}</strong>
    <template #actions>
      <Button v-if="!source.isRedacted" size="small" :icon="GitCompare" @click="openTransferDialog('compare')">{{
        t('file.compare')
      }}</Button>
      <Button size="small" :icon="FolderInput" @click="openTransferDialog('copy')">{{ t('file.copy') }}</Button>
    </template>
  </Banner>
</template>
