<script setup lang="ts">
/** Shows a whole diff in a read-only editor. Lines that are too long for the editor are drawn by `DiffLines`. */
import { computed, defineAsyncComponent } from 'vue';
import DiffLines from './DiffLines.vue';
import type { ValueDiffModel } from './use-value-diff.ts';
import { getAllowedEditorFeatures, toMonacoLanguage } from './view-mode.ts';

const MonacoDiff = defineAsyncComponent(() => import('./editor/MonacoDiff.vue'));

const { diff } = defineProps<{ diff: ValueDiffModel; beforeLabel: string; afterLabel: string }>();
const texts = computed(() => diff.difference.value.texts);
const language = computed(() => toMonacoLanguage(diff.difference.value.mode));
const fitsEditor = computed(() => texts.value.every((text) => getAllowedEditorFeatures(text).language));
</script>

<template>
  <div class="frame">
    <MonacoDiff
      v-if="fitsEditor && texts.some(Boolean)"
      :key="`${texts[0].length} ${language}`"
      class="grow"
      read-only
      :hidden-secrets="diff.secrets.forEditor.value"
      :original="texts[0]"
      :modified="texts[1]"
      :language="language"
      :original-label="beforeLabel"
      :modified-label="afterLabel"
    />
    <template v-else>
      <p class="labels text-note">
        <span>{{ beforeLabel }}</span><span>{{ afterLabel }}</span>
      </p>
      <DiffLines v-if="!fitsEditor" :diff="diff" />
    </template>
  </div>
</template>

<style scoped>
.frame {
  --diff-max-height: none;

  display: flex;
  flex-direction: column;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
}

.labels {
  display: grid;
  grid-template-columns: 1fr 1fr;
  padding: var(--s-1) var(--s-2);
}
</style>
