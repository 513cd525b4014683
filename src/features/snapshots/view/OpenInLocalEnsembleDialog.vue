<script setup lang="ts">
/** Asks whether a snapshot goes into a new local ensemble with or without its secrets, and shows what was replaced. */
import { computed, ref, shallowRef } from 'vue';
import type { JobWarning } from '#core/model/job-warnings.ts';
import JobWarnings from '#app/jobs/view/JobWarnings.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { SubtreeSnapshot } from '../contract.ts';
import { placeSnapshot, toSnapshotSide } from './snapshot-jobs.ts';
import { useSnapshotsStore } from './store.ts';
import { useSnapshotActions } from './use-snapshot-actions.ts';

const { snapshot } = defineProps<{ snapshot: SubtreeSnapshot }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const actions = useSnapshotActions();
// A snapshot that does not record its environment may be of production.
const redact = ref<boolean>(snapshot.isProduction ?? true);
const copy = shallowRef<{ readonly file: string; readonly warnings: readonly JobWarning[] } | null>(null);
const done = ref<number>(0);
const needsCopy = computed(() => redact.value && copy.value === null);

/** The dialog stays open, so that the user can read the result. */
async function createCopy(signal: AbortSignal): Promise<false> {
  done.value = 0;
  copy.value = await useSnapshotsStore().redact(snapshot.id, (nodes) => (done.value = nodes), signal);
  return false;
}

function start(): void {
  const { file } = (redact.value && copy.value) || snapshot;
  actions.openInLocalEnsemble({ ...toSnapshotSide(snapshot, ''), file }, placeSnapshot(snapshot, '').path);
}
</script>

<template>
  <FormDialog
    v-slot="{ busy }"
    :title="t('snapshots.actions.rehearse')"
    :submit="t(needsCopy ? 'snapshots.local.redact' : 'snapshots.local.submit')"
    :action="needsCopy ? createCopy : start"
    @close="emit('close')"
  >
    <p class="break-anywhere">
      {{ t('snapshots.local.text', { path: snapshot.path, name: snapshot.connectionName }) }}
    </p>
    <Checkbox
      v-model="redact"
      :disabled="busy"
      :label="t('jobs.form.redact')"
      :hint="t(redact ? 'jobs.form.redactHint' : 'snapshots.local.exactHint')"
    />
    <LoadingIndicator v-if="busy && needsCopy" :text="count('snapshots.local.redacting', done)" />
    <JobWarnings v-else-if="redact && copy" :warnings="copy.warnings" />
  </FormDialog>
</template>
