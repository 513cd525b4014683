<script setup lang="ts">
/**
 * The one question before an ACL is saved. It has a row for each identity, with its permissions now and after saving.
 * Enter saves only if there is no risk of a lockout and writes are allowed. If a new user's login would prevent a
 * lockout, the user can save with or without it. A risk then remains, because the servers' `digestAlg` is unknown.
 */
import { computed } from 'vue';
import type { Acl } from '#core/model/acl.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { getWriteUnlock } from '#app/connections/view/stores/connections.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import ReviewDialog from '#app/znodes/view/ReviewDialog.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { joinText } from '#app/shared/view/i18n/join-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import AclChangeTable from './AclChangeTable.vue';
import type { LoginOffer } from './login-offer.ts';
import { useCredentialsStore } from './stores/credentials.ts';

const { connectionId, isRisky, login } = defineProps<{
  connectionId: string;
  path: string;
  before: readonly Acl[];
  after: readonly Acl[];
  /** Whether the `problems` slot warns of a lockout. */
  isRisky: boolean;
  login: LoginOffer | null;
  disabled: boolean;
}>();
const emit = defineEmits<{ save: [login: LoginOffer | null]; back: [] }>();
const { t } = useText();
const app = useAppStore();
const credentials = useCredentialsStore();
const unlock = computed(() => getWriteUnlock(connectionId));

function describeLogin({ user }: LoginOffer): string {
  const note = t('aclEditor.login.note', { user });
  return app.info?.host === 'web' ? joinText(note, t('aclEditor.login.shared')) : note;
}

/** The parent closes the dialog. */
function save(): false {
  emit('save', null);
  return false;
}

/** The login comes first, so that a failed login writes nothing. */
async function logInAndSave(offer: LoginOffer, signal: AbortSignal): Promise<false> {
  await credentials.logIn(connectionId, { scheme: 'digest', user: offer.user, secret: offer.password });
  if (!signal.aborted) emit('save', offer);
  return false;
}

interface Choice {
  readonly label: string;
  /** The label if the choice also allows writes. */
  readonly unlockingLabel: string | undefined;
  readonly run: (signal: AbortSignal) => false | Promise<false>;
}

const toSaveChoice = (label: string): Choice => ({
  label,
  unlockingLabel: unlock.value?.extendLabel(label),
  run: save,
});
const toLoginChoice = (offer: LoginOffer): Choice => ({
  label: t('aclEditor.login.save', { user: offer.user }),
  unlockingLabel: unlock.value && t('aclEditor.login.unlockAndSave', { user: offer.user }),
  run: (signal) => logInAndSave(offer, signal),
});
const choices = computed((): { main: Choice; other: Choice | null } => {
  if (login?.isRecommended)
    return { main: toLoginChoice(login), other: toSaveChoice(t('aclEditor.login.saveWithout')) };
  return { main: toSaveChoice(t(isRisky ? 'review.saveAnyway' : 'review.save')), other: login && toLoginChoice(login) };
});
const mainUnlock = computed(
  () => unlock.value && { ...unlock.value, extendLabel: () => choices.value.main.unlockingLabel ?? '' },
);

async function runOtherChoice(signal: AbortSignal): Promise<false> {
  const { other } = choices.value;
  await unlock.value?.run();
  return !signal.aborted && other !== null && other.run(signal);
}
</script>

<template>
  <ReviewDialog
    is-default
    ignores-enter
    :title="t('review.aclTitle', { name: formatZnodePath(path) })"
    :submit="choices.main.label"
    :disabled="disabled"
    :danger="isRisky"
    :has-warning="isRisky || login !== null || unlock !== undefined"
    :unlock="mainUnlock"
    :action="choices.main.run"
    :failure-title="t('node.acl.saveFailed')"
    @close="emit('back')"
  >
    <template #problems>
      <slot name="problems" />
      <NoticeBar v-if="login" severity="warning" :text="describeLogin(login)" />
      <HistorySpaceWarning :bytes="estimateUndoBytes(1)" />
    </template>
    <AclChangeTable :before="before" :after="after" />
    <template #notes>
      <slot />
    </template>
    <template #buttons="{ run, blocked }">
      <Button
        v-if="choices.other"
        :disabled="disabled || blocked"
        :data-unlocks="unlock && ''"
        @click="run(runOtherChoice)"
      >
        {{ choices.other.unlockingLabel ?? choices.other.label }}
      </Button>
    </template>
  </ReviewDialog>
</template>
