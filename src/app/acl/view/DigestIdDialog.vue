<script setup lang="ts">
/** Creates a `digest` ACL entry from a user name and a password. */
import { computed, ref, watch } from 'vue';
import { Perms, type Acl } from '#core/model/acl.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAclStore } from './stores/acl.ts';
import Button from '../../shared/view/components/base/Button.vue';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';
import TextField from '../../shared/view/components/base/TextField.vue';
import { useRequest } from '../../shared/view/base/use-request.ts';

const emit = defineEmits<{ add: [entry: Acl]; close: [] }>();
const { t } = useText();
const acls = useAclStore();

const user = ref<string>('');
const password = ref<string>('');
const { result: id, failure, load, clear } = useRequest<string>();
const userProblem = computed(() => (user.value.includes(':') ? t('node.digest.userColon') : undefined));
const isValid = computed(() => user.value !== '' && password.value !== '' && userProblem.value === undefined);

watch([user, password], () => {
  clear();
  if (isValid.value) void load(() => acls.computeDigestId(user.value, password.value));
});

function add(perms: number): void {
  if (id.value !== null) emit('add', { perms, id: { scheme: 'digest', id: id.value } });
}
</script>

<template>
  <FormDialog
    :persistent="false"
    :title="t('node.digest.title')"
    :description="t('node.digest.text')"
    :submit="t('node.digest.add')"
    :action="() => add(Perms.READ)"
    :disabled="id === null"
    :failure="failure"
    :failure-title="t('node.digest.failed')"
    @close="emit('close')"
  >
    <TextField v-model="user" :label="t('node.digest.user')" :problem="userProblem" />
    <TextField v-model="password" type="password" :label="t('node.digest.password')" />
    <div class="result">
      <span class="text-note">{{ t('node.digest.result') }}</span>
      <output class="mono selectable">{{ id ?? '…' }}</output>
    </div>
    <template #buttons="{ run }">
      <Button :disabled="id === null" @click="run(() => add(Perms.ALL))">{{ t('node.digest.addAll') }}</Button>
    </template>
  </FormDialog>
</template>

<style scoped>
.result {
  display: flex;
  flex-direction: column;
  gap: 3px;
}

output {
  min-height: 18px;
  overflow-wrap: anywhere;
}
</style>
