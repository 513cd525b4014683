<script setup lang="ts">
/** Asks whether a snapshot goes into a new local ensemble with or without its secrets. */
import { ref } from 'vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { SubtreeSnapshot } from '../contract.ts';
import { useSnapshotActions } from './use-snapshot-actions.ts';

const { snapshot } = defineProps<{ snapshot: SubtreeSnapshot }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const actions = useSnapshotActions();
// A snapshot that does not record its environment may be of production.
const redact = ref<boolean>(snapshot.isProduction ?? true);
</script>

<template>
  <FormDialog
    :title="t('snapshots.actions.rehearse')"
    :submit="t('snapshots.local.submit')"
    :action="() => actions.openInLocalEnsemble(snapshot, redact)"
    @close="emit('close')"
  >
    <p class="break-anywhere">
      {{ t('snapshots.local.text', { path: snapshot.path, name: snapshot.connectionName }) }}
    </p>
    <Checkbox
      v-model="redact"
      :label="t('jobs.form.redact')"
      :hint="t(redact ? 'jobs.form.redactHint' : 'snapshots.local.exactHint')"
    />
  </FormDialog>
</template>
