<script setup lang="ts">
/** Creates a `digest` ACL entry from a user name and a password. */
import { Eye, EyeOff } from '@lucide/vue';
import { computed, ref, watch, onMounted, useTemplateRef } from 'vue';
import { Perms, type Acl } from '#core/model/acl.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAclStore } from './stores/acl.ts';
import Button from '../../shared/view/components/base/Button.vue';
import TextField from '../../shared/view/components/base/TextField.vue';
import { useRequest } from '../../shared/view/base/use-request.ts';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import { useNewPasswordsStore } from './stores/new-passwords.ts';

defineProps<{ canRestrict: boolean }>();
const emit = defineEmits<{ add: [entry: Acl, replacesAll: boolean]; close: [] }>();
const { t } = useText();
const acls = useAclStore();
const newPasswords = useNewPasswordsStore();

const typedUser = ref<string>('');
/** The connection form trims the name too, so an ID with spaces would match no login. */
const user = computed(() => typedUser.value.trim());
const showsReminder = ref<boolean>(false);
const password = ref<string>('');
const isRevealed = ref<boolean>(false);
const { result: id, failure, load, clear } = useRequest<string>();
const userProblem = computed(() => (user.value.includes(':') ? t('node.digest.userColon') : undefined));
const isValid = computed(() => user.value !== '' && password.value !== '' && userProblem.value === undefined);

watch([user, password], () => {
  clear();
  if (isValid.value) void load(() => acls.computeDigestId(user.value, password.value));
});

function add(perms: number, replacesAll = false): void {
  if (id.value === null) return;
  newPasswords.remember({ id: id.value, user: user.value, password: password.value });
  emit('add', { perms, id: { scheme: 'digest', id: id.value } }, replacesAll);
}

const fields = useTemplateRef<HTMLElement>('fields');
onMounted(() => fields.value?.querySelector('input')?.focus());
</script>

<template>
  <div
    class="digest-user stack"
    role="group"
    tabindex="-1"
    :data-unfinished="user === '' ? undefined : ''"
    @focus="showsReminder = true"
    :aria-label="t('node.digest.title')"
    @keydown.escape.stop="emit('close')"
  >
    <div ref="fields" class="fields" :title="t('node.digest.text')" @keydown.enter.prevent.stop="add(Perms.READ)">
      <TextField v-model="typedUser" :label="t('node.digest.user')" :problem="userProblem" />
      <TextField v-model="password" :type="isRevealed ? 'text' : 'password'" :label="t('node.digest.password')" />
      <Button
        class="reveal"
        variant="ghost"
        :icon="isRevealed ? EyeOff : Eye"
        @keydown.enter.stop
        @click="isRevealed = !isRevealed"
        >{{ t(isRevealed ? 'aclEditor.password.hide' : 'aclEditor.password.show') }}</Button
      >
    </div>
    <ErrorNote v-if="failure" :failure="failure" :title="t('node.digest.failed')" />
    <p v-if="showsReminder" class="text-warning" role="alert">{{ t('node.digest.unfinished') }}</p>
    <div class="hstack wrap">
      <Button variant="primary" :disabled="id === null" @click="add(Perms.READ)">{{ t('node.digest.add') }}</Button>
      <Button :disabled="id === null" @click="add(Perms.ALL)">{{ t('node.digest.addAll') }}</Button>
      <Button v-if="canRestrict" :disabled="id === null" @click="add(Perms.ALL, true)">{{
        t('node.digest.restrict')
      }}</Button>
      <Button variant="ghost" @click="emit('close')">{{ t('common.cancel') }}</Button>
    </div>
  </div>
</template>

<style scoped>
.digest-user {
  width: 100%;
}

.fields {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 260px)) max-content;
  gap: var(--s-3);
}

.reveal {
  align-self: end;
}
</style>
