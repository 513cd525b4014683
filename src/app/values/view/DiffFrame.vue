<script setup lang="ts">
/** Shows a whole diff in a read-only editor. Lines that are too long for the editor are drawn by `DiffLines`. The slot holds buttons. */
import { computed, defineAsyncComponent } from 'vue';
import DiffLines from './DiffLines.vue';
import type { SettingToReveal } from './editor/find-setting.ts';
import type { ValueDiffModel } from './use-value-diff.ts';
import { getAllowedEditorFeatures, toMonacoLanguage } from './view-mode.ts';

const MonacoDiff = defineAsyncComponent(() => import('./editor/MonacoDiff.vue'));

const { diff, setting = undefined } = defineProps<{
  diff: ValueDiffModel;
  beforeLabel: string;
  afterLabel: string;
  setting?: SettingToReveal | undefined;
}>();
const texts = computed(() => diff.difference.value.texts);
const language = computed(() => toMonacoLanguage(diff.difference.value.mode));
const fitsEditor = computed(() => texts.value.every((text) => getAllowedEditorFeatures(text).language));
</script>

<template>
  <div class="frame">
    <div v-if="$slots['default']" class="tools hstack gap-1"><slot /></div>
    <MonacoDiff
      v-if="fitsEditor && texts.some(Boolean)"
      :key="`${texts[0].length} ${language}`"
      class="grow"
      read-only
      :hidden-secrets="diff.secrets.forEditor.value"
      :original="texts[0]"
      :modified="texts[1]"
      :language="language"
      :setting="setting"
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

  position: relative;
  display: flex;
  flex-direction: column;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
}

/* The buttons share the line of the labels, so that the diff gets the height. */
.tools {
  position: absolute;
  inset-block-start: 0;
  inset-inline-end: 0;
  height: 23px;
  background: var(--bg-sunken);
}

.labels {
  display: grid;
  grid-template-columns: 1fr 1fr;
  padding: var(--s-1) var(--s-2);
}
</style>
