<script setup lang="ts">
/**
 * Lets the user select where passwords are stored: in the keychain, in a file encrypted with a passphrase, or only in
 * memory. It also changes the passphrase.
 */
import { RadioGroupItem, RadioGroupRoot } from 'reka-ui';
import { computed, ref } from 'vue';
import type { SecretsState } from '../../../contract/secrets.ts';
import { useText } from '../../i18n/use-text.ts';
import { useKeepingStore } from '../../stores/keeping.ts';
import Button from '../base/Button.vue';
import Checkbox from '../base/Checkbox.vue';
import Dialog from '../base/Dialog.vue';
import ErrorNote from '../base/ErrorNote.vue';
import TextField from '../base/TextField.vue';
import { useAttempt } from '../base/use-attempt.ts';

const { state } = defineProps<{ state: SecretsState }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const keeping = useKeepingStore();
const kinds = ['keychain', 'passphrase', 'memory'] as const;
const kind = ref<SecretsState['kind']>(state.chosen ? state.kind : 'passphrase');
const current = ref<string>('');
const passphrase = ref<string>('');
const repeated = ref<string>('');
const anew = ref<boolean>(false);
const { busy, failure, attempt } = useAttempt();

const under = computed(() => state.kind === 'passphrase' && state.chosen);
const differs = computed(
  () => kind.value === 'passphrase' && repeated.value !== '' && repeated.value !== passphrase.value,
);
const ready = computed(() => {
  if (under.value && !anew.value && current.value === '') return false;
  return kind.value !== 'passphrase' || (passphrase.value !== '' && repeated.value === passphrase.value);
});

async function save(): Promise<void> {
  if (busy.value || !ready.value) return;
  await attempt(async () => {
    await keeping.keep({
      kind: kind.value,
      ...(kind.value === 'passphrase' ? { passphrase: passphrase.value } : {}),
      ...(under.value && !anew.value ? { current: current.value } : {}),
      anew: anew.value,
    });
    emit('close');
  });
}
</script>

<template>
  <Dialog
    open
    persistent
    :width="460"
    :title="t('passwords.title')"
    :description="t('passwords.text')"
    @update:open="busy || emit('close')"
  >
    <form id="keep-secrets" class="form" @submit.prevent="save">
      <RadioGroupRoot v-model="kind" class="kinds" :aria-label="t('passwords.title')" :disabled="busy">
        <RadioGroupItem
          v-for="each in kinds"
          :key="each"
          class="kind"
          :value="each"
          :disabled="each === 'keychain' && state.keychainProblem !== null"
        >
          <span class="name">{{ t(`passwords.kinds.${each}`) }}</span>
          <span class="what">{{
            each === 'keychain' && state.keychainProblem
              ? t('passwords.noKeychain', { why: state.keychainProblem })
              : t(`passwords.hints.${each}`)
          }}</span>
        </RadioGroupItem>
      </RadioGroupRoot>
      <template v-if="under">
        <TextField v-model="current" type="password" :label="t('passwords.current')" :disabled="busy || anew" />
        <Checkbox v-model="anew" :label="t('passwords.anew')" :hint="t('passwords.anewHint')" />
      </template>
      <div v-if="kind === 'passphrase'" class="pair">
        <TextField v-model="passphrase" type="password" :label="t('passwords.new')" :disabled="busy" />
        <TextField
          v-model="repeated"
          type="password"
          :label="t('passwords.repeat')"
          :disabled="busy"
          :problem="differs ? t('passwords.differs') : undefined"
        />
      </div>
    </form>
    <ErrorNote v-if="failure" class="failure" :failure="failure" :title="t('passwords.keepFailed')" />
    <template #footer>
      <Button :disabled="busy" @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button variant="primary" type="submit" form="keep-secrets" :busy="busy" :disabled="!ready">{{
        t('common.save')
      }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.form,
.kinds {
  display: flex;
  flex-direction: column;
  gap: var(--s-3);
}

.kinds {
  gap: var(--s-1);
}

.kind {
  display: flex;
  flex-direction: column;
  padding: var(--s-2) var(--s-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
  text-align: start;
}

.kind:hover:not(:disabled) {
  background: var(--bg-hover);
}

.kind[data-state='checked'] {
  border-color: var(--accent);
  background: var(--accent-soft);
}

.name {
  font-weight: var(--weight-medium);
}

.what {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.kind:disabled .name {
  color: var(--text-faint);
}

.pair {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: var(--s-3);
}

.failure {
  margin-top: var(--s-3);
}
</style>
