<script setup lang="ts">
/** Shows the user's manual actions as a script that can be edited, run and saved. */
import { FORMS } from '../core/script/forms.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useStageStore } from './store.ts';
import Button from '../../../app/view/components/base/Button.vue';
import Dialog from '../../../app/view/components/base/Dialog.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import TextField from '../../../app/view/components/base/TextField.vue';
import { pickFile, saveAsFile } from '../../../app/view/components/node/files.ts';

const { labId } = defineProps<{ labId: string }>();
const open = defineModel<boolean>('open', { required: true });
const { t } = useText();
const stage = useStageStore().of(labId);
const forms = Object.values(FORMS).join('\n');
const save = (): void => saveAsFile('faults.lab', new TextEncoder().encode(stage.shown.script));

/** Closes the dialog so that the servers are visible while the script runs. Reopens it if the script is invalid. */
async function run(): Promise<void> {
  open.value = false;
  await stage.play();
  if (stage.shown.failure?.code === 'BadLabScript') open.value = true;
}
</script>

<template>
  <Dialog v-model:open="open" :title="t('lab.scriptTitle')" :description="t('lab.scriptAbout')" :width="620">
    <TextField v-model="stage.shown.script" :label="t('lab.scriptTitle')" hide-label mono :rows="12" />
    <ErrorNote v-if="stage.shown.failure" class="mistakes" :failure="stage.shown.failure" />
    <details>
      <summary>{{ t('lab.forms') }}</summary>
      <pre class="mono selectable">{{ forms }}</pre>
    </details>
    <template #footer>
      <Button @click="pickFile().then(stage.openScript)">{{ t('lab.openScript') }}</Button>
      <Button @click="save">{{ t('lab.save') }}</Button>
      <Button variant="primary" @click="run">{{ t('lab.run') }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.mistakes {
  white-space: pre-line;
}
</style>
