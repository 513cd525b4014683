<script setup lang="ts">
/** The console panel. It shows earlier commands and their output, followed by the prompt. */
import { Square } from '@lucide/vue';
import { inject, onMounted, useTemplateRef, watch } from 'vue';
import { isTypingAhead } from '#app/workbench/view/editor-focus.ts';
import { PANEL_AUTOFOCUS_KEY } from '#app/workbench/view/panel-actions.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConsoleStore } from './store.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import ConsoleOutput from './ConsoleOutput.vue';
import { useConsoleInput } from './use-console-input.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const store = useConsoleStore();
const state = store.of(connectionId);
const { inlineCompletion, listedCompletions, onKey } = useConsoleInput(connectionId);
const scroller = useTemplateRef<HTMLElement>('scroller');
const input = useTemplateRef<HTMLTextAreaElement>('input');

const EXAMPLES = ['ls /', 'tree / 2', 'srvr', 'help'];
/** Automatic scrolling stops when the user has scrolled up by more than this distance. */
const NEAR_END_PX = 40;
let shouldAutoScroll = true;

const scrollToEnd = (): void => scroller.value?.scrollTo({ top: scroller.value.scrollHeight });
watch(
  () => state.lines,
  () => {
    const { scrollHeight = 0, scrollTop = 0, clientHeight = 0 } = scroller.value ?? {};
    shouldAutoScroll = scrollHeight - scrollTop - clientHeight < NEAR_END_PX;
  },
);
watch(
  () => state.lines,
  () => shouldAutoScroll && scrollToEnd(),
  { flush: 'post' },
);
watch(
  [() => state.draft, () => state.question, () => state.failure, () => listedCompletions.value.length],
  scrollToEnd,
  {
    flush: 'post',
  },
);

const autofocus = inject(PANEL_AUTOFOCUS_KEY, null);

function focus(): void {
  if (getSelection()?.isCollapsed !== false) input.value?.focus({ preventScroll: true });
}

onMounted(() => {
  scrollToEnd();
  if (autofocus?.value === false || isTypingAhead()) return;
  // Do not take the focus while the user moves through the panel's tabs with the arrow keys.
  requestAnimationFrame(
    () => document.activeElement?.matches('.panel-area [role=tab]:focus-visible') || input.value?.focus(),
  );
});
</script>

<template>
  <div ref="scroller" class="console mono selectable" @click="focus">
    <p v-if="state.lines.length === 0" class="welcome muted">
      {{ t('console.welcome') }}
      <button
        v-for="example in EXAMPLES"
        :key="example"
        type="button"
        class="example mono"
        @click="store.run(connectionId, example)"
      >
        {{ example }}
      </button>
    </p>
    <p v-if="state.dropped > 0" class="muted">{{ count('console.dropped', state.dropped) }}</p>
    <ConsoleOutput :connection-id="connectionId" :lines="state.lines" />
    <ErrorNote v-if="state.failure" :failure="state.failure" :title="t('console.failed')" />
    <div
      class="prompt"
      :class="{ apart: !state.running }"
      :aria-busy="state.running !== null && state.question === null"
    >
      <span v-if="state.question" class="question" role="alert">{{ state.question }}</span>
      <span v-else-if="state.running" class="muted late">{{ state.progress ?? t('console.running') }}</span>
      <span v-else class="directory">{{ `${escapeForDisplay(maskZnodeNames(state.directory))}>` }}</span>
      <div class="field">
        <div class="mirror" aria-hidden="true">
          <span class="draft">{{ state.draft }}</span>{{ `${inlineCompletion} ` }}
        </div>
        <textarea
          ref="input"
          v-model="state.draft"
          rows="1"
          spellcheck="false"
          autocapitalize="off"
          autocomplete="off"
          :aria-label="t('console.input')"
          @keydown="onKey"
        />
      </div>
      <Button
        v-if="state.running"
        class="stop late"
        size="small"
        variant="ghost"
        :icon="Square"
        @click="state.running.abort()"
        >{{ t('console.stop') }}</Button
      >
    </div>
    <p class="offers muted" role="status">
      <span v-for="word in listedCompletions" :key="word">{{ word }}</span>
    </p>
  </div>
</template>

<style scoped>
.console {
  height: 100%;
  padding: var(--s-2) var(--s-4) var(--s-3);
  overflow-y: auto;
  line-height: 19px;
  cursor: text;
}

.welcome,
.stop {
  font-family: var(--font-ui);
}

.example {
  margin-left: var(--s-2);
  padding: 0 var(--s-2);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-s);
}

.example,
.directory {
  color: var(--accent);
}

.example:hover {
  text-decoration: underline;
}

.question {
  color: var(--warning);
  font-weight: var(--weight-medium);
}

.prompt,
.offers {
  display: flex;
  flex-wrap: wrap;
  align-items: flex-start;
  column-gap: 1ch;
  overflow-wrap: anywhere;
}

.offers {
  column-gap: 3ch;
}

.apart {
  margin-top: var(--s-2);
}

/*
 * The `.mirror` element holds a copy of the typed text, in the same grid cell as the textarea. It gives the field its
 * height, and shows the suggested completion after the text.
 */
.field {
  display: grid;
  flex: 1 1 20ch;
}

.mirror,
textarea,
textarea:focus-visible {
  grid-area: 1 / 1;
  padding: 0;
  overflow: hidden;
  border: 0;
  outline: 0;
  background: none;
  color: var(--text);
  font: inherit;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
  resize: none;
  caret-color: var(--accent);
}

.mirror {
  color: var(--text-faint);
}

.draft {
  visibility: hidden;
}

/* Shows the progress text and the Stop button after a delay, so that they do not flash for fast commands. */
.late {
  animation: appear 300ms step-end;
}

@keyframes appear {
  from {
    opacity: 0;
  }
}
</style>
