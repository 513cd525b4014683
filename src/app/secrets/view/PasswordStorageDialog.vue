<script setup lang="ts">
/**
 * Lets the user select where passwords are stored: in the keychain, in a file encrypted with a passphrase, or only in
 * memory. It also changes the passphrase.
 */
import { RadioGroupItem, RadioGroupRoot } from 'reka-ui';
import { computed, ref } from 'vue';
import type { SecretStorageState } from '../contract/secrets.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { usePasswordStorageStore } from './stores/password-storage.ts';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';
import TextField from '../../shared/view/components/base/TextField.vue';

const { state } = defineProps<{ state: SecretStorageState }>();
const emit = defineEmits<{ close: [] }>();
const { t, translateBackend } = useText();
const passwordStorage = usePasswordStorageStore();
const kinds = ['keychain', 'passphrase', 'memory'] as const;
const kind = ref<SecretStorageState['kind']>(state.isConfigured ? state.kind : 'passphrase');
const currentPassphrase = ref<string>('');
const passphrase = ref<string>('');
const repeated = ref<string>('');
const startOver = ref<boolean>(false);

const hasPassphrase = computed(() => state.kind === 'passphrase' && state.isConfigured);
const isMismatch = computed(
  () => kind.value === 'passphrase' && repeated.value !== '' && repeated.value !== passphrase.value,
);
const isValid = computed(() => {
  if (hasPassphrase.value && !startOver.value && currentPassphrase.value === '') return false;
  return kind.value !== 'passphrase' || (passphrase.value !== '' && repeated.value === passphrase.value);
});

const save = (): Promise<void> =>
  passwordStorage.changeStorage({
    kind: kind.value,
    ...(kind.value === 'passphrase' ? { passphrase: passphrase.value } : {}),
    ...(hasPassphrase.value && !startOver.value ? { current: currentPassphrase.value } : {}),
    discardExisting: startOver.value,
  });
</script>

<template>
  <FormDialog
    v-slot="{ busy }"
    :width="460"
    :title="t('passwords.title')"
    :description="t('passwords.text')"
    :submit="t('common.save')"
    :action="save"
    :disabled="!isValid"
    stays-open-while-busy
    :failure-title="t('passwords.keepFailed')"
    @close="emit('close')"
  >
    <RadioGroupRoot v-model="kind" class="stack gap-1" :aria-label="t('passwords.title')" :disabled="busy">
      <RadioGroupItem
        v-for="each in kinds"
        :key="each"
        class="kind"
        :value="each"
        :disabled="each === 'keychain' && state.keychainProblem !== null"
      >
        <span class="name">{{ t(`passwords.kinds.${each}`) }}</span>
        <span class="text-note">{{
          each === 'keychain' && state.keychainProblem
            ? t('passwords.noKeychain', {
                why: translateBackend(state.keychainProblemKeyed ?? state.keychainProblem),
              })
            : t(`passwords.hints.${each}`)
        }}</span>
      </RadioGroupItem>
    </RadioGroupRoot>
    <template v-if="hasPassphrase">
      <TextField
        v-model="currentPassphrase"
        type="password"
        :label="t('passwords.current')"
        :disabled="busy || startOver"
      />
      <Checkbox v-model="startOver" :label="t('passwords.startOver')" :hint="t('passwords.startOverHint')" />
    </template>
    <div v-if="kind === 'passphrase'" class="pair">
      <TextField v-model="passphrase" type="password" :label="t('passwords.new')" :disabled="busy" />
      <TextField
        v-model="repeated"
        type="password"
        :label="t('passwords.repeat')"
        :disabled="busy"
        :problem="isMismatch ? t('passwords.differs') : undefined"
      />
    </div>
  </FormDialog>
</template>

<style scoped>
.kind {
  display: flex;
  flex-direction: column;
  padding: var(--s-2) var(--s-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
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

.kind:disabled .name {
  color: var(--text-faint);
}

.pair {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: var(--s-3);
}
</style>
