<script setup lang="ts">
/** Asks which login an `auth` entry means, and whether a password outside ASCII may be the only access. */
import { computed } from 'vue';
import { listConfirmedSessionIdentities, type RivalLogin, type SessionIdentities } from '#core/model/acl-rights.ts';
import type { Acl, Id } from '#core/model/acl.ts';
import { expandAuthWithLogin, getDigestUser } from '#core/model/digest-logins.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useLoginQuestionsStore } from './stores/login-questions.ts';

const { session, isIncremental = false } = defineProps<{
  session: SessionIdentities | null;
  isIncremental?: boolean;
}>();
const acl = defineModel<readonly Acl[]>({ required: true });
const { t } = useText();
const store = useLoginQuestionsStore();

const questions = computed(() => store.list(acl.value, session, isIncremental));
const formatUsers = (ids: readonly Id[]): string => [...new Set(ids.map(getDigestUser))].join(t('common.list'));

function getChoiceLabel(login: RivalLogin): string {
  const user = getDigestUser(login);
  const attempts = questions.value.rivals.filter((each) => getDigestUser(each) === user);
  if (login === attempts.at(-1)) return t('aclEditor.rivals.useLatest', { user });
  return t('aclEditor.rivals.useEarlier', { user, n: attempts.indexOf(login) + 1 });
}

function choose(login: RivalLogin): void {
  if (session === null) return;
  if (!login.isAscii) store.markNonAscii(login.id);
  acl.value = expandAuthWithLogin(acl.value, listConfirmedSessionIdentities(session), questions.value.rivals, login);
}
</script>

<template>
  <div v-if="questions.rivals.length > 0" class="login-question stack">
    <NoticeBar severity="warning" :text="t('aclEditor.rivals.text', { users: formatUsers(questions.rivals) })" />
    <div class="hstack wrap">
      <Button v-for="login in questions.rivals.toReversed()" :key="login.id" size="small" @click="choose(login)">{{
        getChoiceLabel(login)
      }}</Button>
    </div>
    <p class="text-note">{{ t('aclEditor.rivals.note') }}</p>
  </div>
  <div v-else-if="questions.nonAscii.length > 0" class="login-question stack">
    <NoticeBar severity="warning" :text="t('aclEditor.nonAscii.text', { users: formatUsers(questions.nonAscii) })" />
    <Checkbox
      :model-value="store.areAccepted(questions.nonAscii)"
      :label="t('aclEditor.nonAscii.accept')"
      @update:model-value="store.setAccepted(questions.nonAscii, $event)"
    />
  </div>
</template>

<style scoped>
.login-question {
  margin-block: var(--s-2);
}
</style>
