<script setup lang="ts">
/**
 * Lists what would be lost before the desktop app's window closes. It appears on top of any open dialog without closing
 * it.
 */
import { computed } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useLeavingStore, type Losses } from '../../stores/leaving.ts';
import ConfirmDialog from '../base/ConfirmDialog.vue';
import { kindOfJob, pathsOfJob } from '../jobs/job-words.ts';
import LossList from './LossList.vue';

const { losses } = defineProps<{ losses: Losses }>();
const { t, count } = useText();
const leaving = useLeavingStore();

const lists = computed(() => {
  const { edits, dialog, jobs, ephemerals } = losses;
  const named = jobs.map((job) => `${t(`jobs.kinds.${kindOfJob(job)}`)} ${pathsOfJob(job)}`);
  return [
    { id: 'edits', title: count('workbench.ending.edits', edits.length), names: edits, all: edits.length },
    { id: 'dialog', title: t('desktop.dialog'), names: [], all: dialog ? 1 : 0 },
    { id: 'jobs', title: count('desktop.jobs', jobs.length), names: named, all: jobs.length },
    {
      id: 'ephemerals',
      title: count('workbench.ending.ephemerals', ephemerals.count),
      names: ephemerals.first,
      all: ephemerals.count,
    },
  ].filter(({ all }) => all > 0);
});
</script>

<template>
  <ConfirmDialog
    open
    :title="t('desktop.leaveTitle')"
    :text="t('desktop.leaveText')"
    :confirm="t('common.close')"
    @update:open="leaving.decide(false)"
    @confirm="leaving.decide(true)"
  >
    <LossList v-for="{ id, title, names, all } in lists" :key="id" :title="title" :names="names" :all="all" />
  </ConfirmDialog>
</template>
