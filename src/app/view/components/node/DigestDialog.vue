<script setup lang="ts">
/** Computes the id of a `digest` ACL entry from a user name and a password. */
import { computed, ref, watch } from 'vue';
import type { Failure } from '../../../contract/shapes.ts';
import { useText } from '../../i18n/use-text.ts';
import { useAclStore } from '../../stores/acl.ts';
import { failureOf } from '../../stores/backend.ts';
import Button from '../base/Button.vue';
import Dialog from '../base/Dialog.vue';
import ErrorNote from '../base/ErrorNote.vue';
import TextField from '../base/TextField.vue';

const open = defineModel<boolean>('open', { required: true });
const emit = defineEmits<{ add: [id: string] }>();
const { t } = useText();
const acls = useAclStore();

const user = ref<string>('');
const password = ref<string>('');
const id = ref<string>('');
const failure = ref<Failure | null>(null);
const userProblem = computed(() => (user.value.includes(':') ? t('node.digest.userColon') : undefined));
const ready = computed(() => user.value !== '' && password.value !== '' && userProblem.value === undefined);

let asked = 0;
watch([user, password], async () => {
  const mine = ++asked;
  id.value = '';
  failure.value = null;
  if (!ready.value) return;
  try {
    const made = await acls.digest(user.value, password.value);
    if (mine === asked) id.value = made;
  } catch (thrown) {
    if (mine === asked) failure.value = failureOf(thrown);
  }
});
watch(open, () => {
  user.value = '';
  password.value = '';
});

function add(): void {
  if (id.value === '') return;
  emit('add', id.value);
  open.value = false;
}
</script>

<template>
  <Dialog v-model:open="open" :title="t('node.digest.title')" :description="t('node.digest.text')" :width="440">
    <form id="digest-form" class="form" @submit.prevent="add">
      <TextField v-model="user" :label="t('node.digest.user')" :problem="userProblem" />
      <TextField v-model="password" type="password" :label="t('node.digest.password')" />
      <div class="result">
        <span class="name">{{ t('node.digest.result') }}</span>
        <output class="mono selectable">{{ id || '…' }}</output>
      </div>
      <ErrorNote v-if="failure" :failure="failure" :title="t('node.digest.failed')" />
    </form>
    <template #footer>
      <Button @click="open = false">{{ t('common.cancel') }}</Button>
      <button type="submit" form="digest-form" hidden />
      <Button variant="primary" :disabled="id === ''" @click="add">{{ t('node.digest.add') }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.form {
  display: flex;
  flex-direction: column;
  gap: var(--s-3);
}

.result {
  display: flex;
  flex-direction: column;
  gap: 3px;
}

.name {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

output {
  min-height: 18px;
  overflow-wrap: anywhere;
}
</style>
