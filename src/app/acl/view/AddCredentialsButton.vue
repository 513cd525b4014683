<script setup lang="ts">
/**
 * A button that prompts for credentials when access to a znode is denied. It emits `added` once the session has
 * credentials that grant access.
 */
import { KeyRound } from '@lucide/vue';
import { computed, reactive, ref, shallowRef, watch } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useCredentialsStore } from './stores/credentials.ts';
import { useSaslOffer, type DeniedAccess } from './use-sasl-offer.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import Button from '../../shared/view/components/base/Button.vue';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';
import Select from '../../shared/view/components/base/Select.vue';
import TextField from '../../shared/view/components/base/TextField.vue';
import SharedLoginWarning from '../../connections/view/SharedLoginWarning.vue';
import { useProfilesStore } from '../../connections/view/stores/profiles.ts';
import { validateAuthScheme } from '../../connections/view/validate-auth-scheme.ts';
import PasswordStorageNote from '../../secrets/view/PasswordStorageNote.vue';
import { isViewer } from '../../shared/view/base/viewer.ts';

const {
  connectionId,
  path,
  small = false,
  primary = false,
} = defineProps<{
  connectionId: string;
  path: string;
  small?: boolean | undefined;
  primary?: boolean | undefined;
}>();
const emit = defineEmits<{ added: [] }>();
const { t } = useText();
const connections = useConnectionsStore();
const credentials = useCredentialsStore();
const toasts = useToastsStore();

const open = ref<boolean>(false);
const form = reactive({ kind: 'digest' as 'digest' | 'other', scheme: '', user: '', secret: '', keep: false });
/** True if the server accepted the credentials but access to the znode is still denied. */
const isStillDenied = ref<boolean>(false);
const deniedDigest = shallowRef<DeniedAccess['typed']>();
const saslOffer = useSaslOffer(() =>
  isStillDenied.value && deniedDigest.value ? { connectionId, path, typed: deniedDigest.value } : null,
);
const name = computed(() => connections.byId.get(connectionId)?.name ?? '');
const profileId = computed(() => connections.byId.get(connectionId)?.profileId ?? '');
/** A saved connection with another address would send the credentials to other servers. */
const canSave = computed(
  () =>
    connections.byId.get(connectionId)?.retargeted !== true &&
    useProfilesStore().byId(profileId.value)?.isConfigured !== true,
);
const isDigest = computed(() => form.kind === 'digest');
const userProblem = computed(() => (form.user.includes(':') ? t('connection.problem.colon') : undefined));
const schemeProblemKey = computed(() => validateAuthScheme(form.scheme));
const isValid = computed(
  () =>
    form.secret !== '' &&
    (isDigest.value
      ? form.user.trim() !== '' && userProblem.value === undefined
      : form.scheme.trim() !== '' && schemeProblemKey.value === null),
);
const kinds = computed(() => [
  { value: 'digest' as const, label: 'digest' },
  { value: 'other' as const, label: t('connection.otherScheme') },
]);

watch(open, () => {
  Object.assign(form, { user: credentials.digestUsersOf(connectionId)[0] ?? '', secret: '', keep: false });
  isStillDenied.value = false;
});

async function add(): Promise<boolean> {
  isStillDenied.value = false;
  const entered = {
    scheme: isDigest.value ? 'digest' : form.scheme.trim(),
    user: isDigest.value ? form.user.trim() : '',
    secret: form.secret,
  };
  deniedDigest.value = isDigest.value ? { user: entered.user, password: entered.secret } : undefined;
  isStillDenied.value = !(await credentials.add(connectionId, path, entered));
  if (isStillDenied.value) return false;
  if (form.keep)
    await credentials
      .saveToProfile(connectionId, entered)
      .catch((thrown: unknown) => toasts.showError(t('login.notKept'), thrown));
  emit('added');
  return true;
}

function acceptSaslOffer(): void {
  saslOffer.value?.accept();
  open.value = false;
}
</script>

<template>
  <Button
    v-if="!isViewer()"
    :size="small ? 'small' : undefined"
    :variant="primary ? 'primary' : undefined"
    :icon="KeyRound"
    @click="open = true"
    >{{ t('login.offer') }}</Button
  >
  <FormDialog
    v-if="open"
    :persistent="false"
    :title="t('login.title')"
    :description="t('login.text', { name })"
    :width="420"
    :submit="t('login.add')"
    :action="add"
    :disabled="!isValid"
    :failure-title="t('login.failed')"
    @close="open = false"
  >
    <div class="who">
      <Select v-model="form.kind" :label="t('connection.scheme')" :options="kinds" />
      <TextField
        v-if="isDigest"
        v-model="form.user"
        data-first
        mono
        :label="t('connection.user')"
        :problem="userProblem"
      />
      <TextField
        v-else
        v-model="form.scheme"
        mono
        :label="t('connection.schemeName')"
        :problem="schemeProblemKey === null ? undefined : t(schemeProblemKey)"
      />
    </div>
    <TextField
      v-model="form.secret"
      type="password"
      :label="t(isDigest ? 'connection.password' : 'connection.authText')"
    />
    <Checkbox
      v-if="canSave"
      v-model="form.keep"
      :label="t(credentials.digestUsersOf(connectionId).includes(form.user) ? 'login.replace' : 'login.keep')"
    />
    <SharedLoginWarning v-if="canSave && form.keep" :profile-id="profileId" />
    <PasswordStorageNote v-if="canSave && form.keep" />
    <p v-if="isStillDenied" class="still" role="alert">{{ saslOffer?.text ?? t('login.still', { path }) }}</p>
    <template v-if="saslOffer" #aside>
      <Button @click="acceptSaslOffer">{{ t('login.offerSasl') }}</Button>
    </template>
  </FormDialog>
</template>

<style scoped>
.who {
  display: grid;
  grid-template-columns: 112px minmax(0, 1fr);
  gap: var(--s-2);
  align-items: start;
}

.still {
  padding: var(--s-2) var(--s-3);
  border-radius: var(--radius-m);
  background: var(--warning-soft);
  overflow-wrap: anywhere;
}
</style>
