<script setup lang="ts">
/**
 * Shows the list of guided walkthroughs, or the active walkthrough. Each step runs only after the user has predicted
 * its result.
 */
import { computed, ref, useTemplateRef, watch } from 'vue';
import {
  GLOSSARY_TERMS,
  WALKTHROUGH_ROOT,
  WALKTHROUGH_VOTER_COUNT,
  type WalkthroughStep,
} from '../core/walkthroughs/walkthrough.ts';
import { WALKTHROUGHS } from '../core/walkthroughs/walkthroughs.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useLabStore } from './store.ts';
import './walkthrough-messages.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import LabGlossary from './LabGlossary.vue';

const { ensembleId } = defineProps<{ ensembleId: string; voters: number }>();
const { t, tryTranslate } = useText();
const labSession = useLabStore().of(ensembleId);
const { viewState } = labSession;
const guess = ref<number | null>(null);
const currentWalkthrough = computed(() => WALKTHROUGHS[viewState.walk?.index ?? -1]);
/** Returns a text of a step, with the ids that the named servers have in this run. */
function getStepText(step: WalkthroughStep, name: 'action' | 'question' | 'why' | `answers.${number}`): string {
  const walkthrough = currentWalkthrough.value;
  return (
    tryTranslate(
      `walkthroughs.${walkthrough?.id}.steps.${walkthrough?.steps.indexOf(step)}.${name}`,
      viewState.state?.names,
    ) ?? ''
  );
}
const answerOf = (step: WalkthroughStep, at = 0): { answer: string } => ({
  answer: getStepText(step, `answers.${at}`),
});
const steps = useTemplateRef<HTMLElement>('steps');

// After each answer, scroll so that the answer is visible, together with as much of the next question as fits.
watch(
  () => viewState.walk?.guesses.length,
  (done = 0) => {
    if (done === 0) return;
    (steps.value?.children[done] ?? steps.value?.nextElementSibling)?.scrollIntoView({ block: 'nearest' });
    steps.value?.children[done - 1]?.scrollIntoView({ block: 'nearest' });
  },
  { flush: 'post' },
);

async function startWalkthrough(index: number): Promise<void> {
  const walk = { index, guesses: [], phase: 'preparing' } as const;
  viewState.walk = walk;
  guess.value = null;
  const ok =
    (await labSession.reset(true)) &&
    viewState.walk === walk &&
    (await labSession.run(WALKTHROUGHS[index]?.setup.join('\n') ?? ''));
  if (viewState.walk === walk) viewState.walk = { ...walk, phase: ok ? 'ready' : 'broken' };
}

async function runStep(step: WalkthroughStep): Promise<void> {
  const walk = viewState.walk;
  const guessed = guess.value;
  if (walk === null || guessed === null) return;
  viewState.tried = { after: viewState.events.at(-1)?.seq ?? 0, step };
  const ok = await labSession.run(step.script.join('\n'));
  guess.value = null;
  if (viewState.walk === walk)
    viewState.walk = ok ? { ...walk, guesses: [...walk.guesses, guessed] } : { ...walk, phase: 'broken' };
}
</script>

<template>
  <aside :aria-label="t('lab.walkthroughs')">
    <template v-if="viewState.walk && currentWalkthrough">
      <p class="head muted">
        {{ t('lab.walkOf', { n: viewState.walk.index + 1, all: WALKTHROUGHS.length }) }}
        <Button size="small" variant="ghost" @click="labSession.leaveWalkthrough()">{{ t('lab.all') }}</Button>
      </p>
      <h2>{{ tryTranslate(`walkthroughs.${currentWalkthrough.id}.title`) }}</h2>
      <p v-if="viewState.walk.guesses.length === 0" class="muted">{{ t('lab.guessFirst') }}</p>
      <Spinner v-if="viewState.walk.phase === 'preparing'" />
      <ol v-else ref="steps" aria-live="polite">
        <li
          v-for="(step, at) in currentWalkthrough.steps.slice(0, viewState.walk.guesses.length + 1)"
          :key="at"
          class="step selectable"
        >
          <p>
            <strong>{{ getStepText(step, 'action') }}</strong>
            {{ getStepText(step, 'question') }}
          </p>
          <template v-if="at < viewState.walk.guesses.length">
            <p v-if="viewState.walk.guesses[at] !== step.right" class="text-warning">
              {{ t('lab.wrong', answerOf(step, viewState.walk.guesses[at])) }}
            </p>
            <p class="verdict text-success">
              {{
                t(viewState.walk.guesses[at] === step.right ? 'lab.right' : 'lab.answer', answerOf(step, step.right))
              }}
            </p>
            <p class="muted">{{ getStepText(step, 'why') }}</p>
          </template>
          <form v-else-if="viewState.walk.phase === 'ready'" @submit.prevent="runStep(step)">
            <label v-for="(_answer, value) in step.answers" :key="value">
              <input v-model="guess" type="radio" name="guess" :value="value" :disabled="viewState.busy > 0" />{{
                getStepText(step, `answers.${value}`)
              }}
            </label>
            <Button type="submit" variant="primary" :disabled="guess === null" :busy="viewState.busy > 0">{{
              t('lab.try')
            }}</Button>
          </form>
        </li>
      </ol>
      <p
        v-if="viewState.walk.phase === 'broken' || viewState.walk.guesses.length === currentWalkthrough.steps.length"
        class="head"
      >
        <Button @click="startWalkthrough(viewState.walk.index)">{{ t('lab.again') }}</Button>
        <Button
          v-if="viewState.walk.index + 1 < WALKTHROUGHS.length && viewState.walk.phase === 'ready'"
          variant="primary"
          @click="startWalkthrough(viewState.walk.index + 1)"
          >{{ t('lab.next') }}</Button
        >
      </p>
      <h3 class="muted">{{ t('lab.words') }}</h3>
      <LabGlossary :terms="currentWalkthrough.terms" />
    </template>
    <template v-else>
      <h2>{{ t('lab.walkthroughs') }}</h2>
      <p class="muted">
        {{ voters === WALKTHROUGH_VOTER_COUNT ? t('lab.walkAbout', { path: WALKTHROUGH_ROOT }) : t('lab.walkNeeds') }}
      </p>
      <ol>
        <li v-for="({ id }, at) in WALKTHROUGHS" :key="at">
          <button
            type="button"
            class="choice"
            :disabled="voters !== WALKTHROUGH_VOTER_COUNT"
            @click="startWalkthrough(at)"
          >
            {{ tryTranslate(`walkthroughs.${id}.title`) }}
          </button>
        </li>
      </ol>
      <h3 class="muted">{{ t('lab.words') }}</h3>
      <LabGlossary :terms="GLOSSARY_TERMS" />
    </template>
  </aside>
</template>

<style scoped>
aside {
  flex: none;
  width: min(372px, 32%);
  padding: 18px var(--s-5);
  overflow: auto;
  border-left: 1px solid var(--line);
}

/* In a narrow editor group, the pane is below the page. */
@container group (max-width: 720px) {
  aside {
    flex-basis: 40%;
    width: auto;
    border-top: 1px solid var(--line);
    border-left: 0;
  }
}

h2 {
  margin-bottom: var(--s-2);
  font-size: var(--text-lg);
  font-weight: var(--weight-strong);
}

h3 {
  margin: var(--s-6) 0 var(--s-1);
  font-size: var(--text-sm);
}

p {
  margin-bottom: var(--s-1);
}

ol {
  margin: var(--s-3) 0;
  padding-left: var(--s-6);
  list-style: decimal;
}

.head {
  display: flex;
  align-items: center;
  justify-content: space-between;
}

.step,
.head {
  scroll-margin: var(--s-3);
}

.step {
  margin-bottom: var(--s-4);
}

.choice:enabled {
  color: var(--accent);
}

.choice {
  display: inline-flex;
  padding: 5px 0;
  text-align: left;
}

label {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  margin: var(--s-2) 0;
  padding: var(--s-2);
  border: 1px solid var(--line-field);
  border-radius: var(--radius-m);
  accent-color: var(--accent);
}

label:has(:checked) {
  border-color: var(--accent);
  background: var(--accent-soft);
}
</style>
