<script setup lang="ts">
/**
 * Shows a prompt that occurs while connecting, such as an SSH password or host key prompt. The dialog closes when the
 * prompt is answered elsewhere or cancelled.
 */
import { computed, ref } from 'vue';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import type { ConnectionRoutePrompt } from '../contract/route-prompts.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useRoutePromptsStore } from './stores/route-prompts.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import Button from '../../shared/view/components/base/Button.vue';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';
import TextField from '../../shared/view/components/base/TextField.vue';
import SharedLoginWarning from './SharedLoginWarning.vue';

const { question } = defineProps<{ question: ConnectionRoutePrompt }>();
const { t } = useText();
const routePrompts = useRoutePromptsStore();
const toasts = useToastsStore();
const text = ref<string>('');
const remember = ref<boolean>(false);
const isRevealed = ref<boolean>(false);

const needsTextInput = computed(
  () => question.kind !== 'hostKey' && question.kind !== 'confirm' && question.kind !== 'notice',
);
const label = computed(() => {
  const { kind, about } = question;
  return about !== null && (kind === 'password' || kind === 'passphrase' || kind === 'pin')
    ? t(`question.${kind}`, { about })
    : question.text;
});

const submitLabel = computed(() => {
  if (needsTextInput.value) return t('question.go');
  if (question.kind === 'notice') return undefined;
  return t(question.kind === 'hostKey' ? 'question.trust' : 'question.yes');
});

/** Returns false, because the store closes the dialog. Its `close` event cancels the prompt. */
async function respond(response: string | null): Promise<false> {
  await routePrompts.answer(question.id, response, remember.value);
  return false;
}

function cancel(): void {
  respond(null).catch((thrown: unknown) => toasts.showError(t('question.answerFailed'), thrown));
}
</script>

<template>
  <FormDialog
    :title="t(question.waitsFor === 'kubectlPlugin' ? 'question.title.kubernetes' : `question.title.${question.kind}`)"
    :submit="submitLabel"
    :cancel="t('common.cancel')"
    :action="() => respond(needsTextInput ? text : 'yes')"
    :failure-title="t('question.answerFailed')"
    @close="cancel"
  >
    <p v-if="question.connection" class="muted">
      {{ t('question.forWhom', { connection: question.connection, through: question.through }) }}
    </p>

    <template v-if="question.kind === 'hostKey' && question.fingerprint">
      <p>
        {{
          t('question.hostKeyNew', {
            about: question.about ?? question.through,
            keyType: question.fingerprint.keyType,
          })
        }}
      </p>
      <output class="fingerprint mono selectable">{{ question.fingerprint.value }}</output>
      <p>{{ t('question.hostKeyMeaning') }}</p>
      <p class="muted">{{ t('question.hostKeyKept') }}</p>
    </template>

    <template v-else-if="needsTextInput">
      <TextField
        v-model="text"
        :type="isRevealed ? 'text' : 'password'"
        :label="label"
        :problem="question.refused ? t('question.refused') : undefined"
      />
      <Checkbox v-if="question.kind === 'code'" v-model="isRevealed" :label="t('question.show')" />
      <Checkbox v-if="question.canKeep" v-model="remember" :label="t('question.keep')" :hint="t('question.keepHint')" />
      <SharedLoginWarning v-if="remember && question.profileId" :profile-id="question.profileId" />
    </template>

    <template v-else-if="question.waitsFor && question.waitsFor !== 'cluster'">
      <p>{{ t(`question.waitsFor.${question.waitsFor}`) }}</p>
      <output v-if="question.text" class="fingerprint words mono selectable">{{
        escapeControlCharacters(question.text)
      }}</output>
    </template>

    <template v-else>
      <p v-if="question.kind === 'notice' && question.text.includes('user presence')">{{ t('question.touch') }}</p>
      <p class="words selectable" :class="{ muted: question.kind === 'notice' }">
        {{ escapeControlCharacters(question.text) }}
      </p>
    </template>
    <template v-if="question.kind === 'confirm'" #buttons="{ run, blocked }">
      <Button :disabled="blocked" @click="run(() => respond('no'))">{{ t('question.no') }}</Button>
    </template>
  </FormDialog>
</template>

<style scoped>
p {
  overflow-wrap: anywhere;
}

.words {
  white-space: pre-wrap;
}

.fingerprint {
  padding: var(--s-2) var(--s-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
  background: var(--bg-field);
  overflow-wrap: anywhere;
}
</style>
