<script setup lang="ts">
/** Shows the user's manual actions as a script that can be edited, run and saved. */
import { LAB_SCRIPT_GRAMMAR } from '../core/script/grammar.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useLabStore } from './store.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { pickLocalFile, saveLocalFileOrShowError } from '#app/shared/view/base/local-files.ts';

const { ensembleId } = defineProps<{ ensembleId: string }>();
const emit = defineEmits<{ run: []; close: [] }>();
const { t } = useText();
const labSession = useLabStore().of(ensembleId);
const syntaxHelp = Object.values(LAB_SCRIPT_GRAMMAR).join('\n');
const save = (): void => saveLocalFileOrShowError('faults.lab', new TextEncoder().encode(labSession.viewState.script));
</script>

<template>
  <Dialog :title="t('lab.scriptTitle')" :description="t('lab.scriptAbout')" :width="620" @close="emit('close')">
    <TextField v-model="labSession.viewState.script" :label="t('lab.scriptTitle')" hide-label mono :rows="12" />
    <ErrorNote v-if="labSession.viewState.failure" class="mistakes" :failure="labSession.viewState.failure" />
    <details>
      <summary>{{ t('lab.forms') }}</summary>
      <pre class="mono selectable">{{ syntaxHelp }}</pre>
    </details>
    <template #footer>
      <Button @click="pickLocalFile().then(labSession.openScript)">{{ t('lab.openScript') }}</Button>
      <Button @click="save">{{ t('lab.save') }}</Button>
      <Button variant="primary" @click="emit('run')">{{ t('lab.run') }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.mistakes {
  white-space: pre-line;
}
</style>
