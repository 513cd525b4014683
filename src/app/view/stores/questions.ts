/** Questions that the way to a server asks: a password, a host's key. This view shows one at a time, and only what no other view shows. */

import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import type { Question } from '../../contract/questions.ts';
import { backend } from './backend.ts';

/** A window that is in front takes a question before one that nobody sees. */
const HIDDEN_WAITS_MS = 1_500;

export const useQuestionsStore = defineStore('questions', () => {
  const waiting = shallowRef<readonly Question[]>([]);
  const shownId = shallowRef<string | null>(null);
  const shown = computed(() => waiting.value.find(({ id }) => id === shownId.value) ?? null);

  async function start(): Promise<void> {
    backend().on('questions.changed', (questions) => void take(questions));
    await take(await backend().call('questions.list', {}));
  }

  async function take(questions: readonly Question[]): Promise<void> {
    waiting.value = questions;
    if (shown.value !== null || questions.length === 0) return;
    if (document.hidden) await new Promise((resolve) => setTimeout(resolve, HIDDEN_WAITS_MS));
    for (const { id } of questions) {
      if (shown.value !== null) return;
      // Two answers may cross: a question that is taken and not shown would wait for ever.
      if (await backend().call('questions.take', { id })) {
        shownId.value = id;
        return;
      }
    }
  }

  /** @param text null: the person gives up @throws ApiError */
  async function answer(id: string, text: string | null, keep: boolean): Promise<void> {
    await backend().call('questions.answer', { id, answer: text, keep });
  }

  return { shown, start, answer };
});
