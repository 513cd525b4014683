<script setup lang="ts">
/** Creates or edits a saved connection, and can test it step by step before it is saved. */
import { ChevronRight, Plug, Square } from '@lucide/vue';
import { CollapsibleContent, CollapsibleRoot, CollapsibleTrigger } from 'reka-ui';
import { computed, nextTick, onMounted, reactive, ref, shallowRef, useTemplateRef } from 'vue';
import type { ConnectionPasswordName } from '#app/connections/contract/access.ts';
import type { RequiredSecret, ProfileDraft } from '#app/connections/contract/connections.ts';
import { validateConnectString } from '#app/connections/view/connect-string.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import SharedLoginWarning from '#app/connections/view/SharedLoginWarning.vue';
import { useSecretsStore } from '#app/secrets/view/stores/secrets.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useEndSession } from '../use-end-session.ts';
import AccessFields from '#app/connections/view/AccessFields.vue';
import AppConfigNote from '#app/connections/view/AppConfigNote.vue';
import LoginFields from '#app/connections/view/LoginFields.vue';
import { findMainDigestEntry, switchToSasl, type SaslSwitch } from '#app/connections/view/login-choice.ts';
import ColourPicker from '#app/connections/view/ColourPicker.vue';
import {
  formToProfileDraft,
  getAccessPasswordPlaceholder,
  getDefaultProfileName,
  toProfileForm,
} from '#app/connections/view/profile-form.ts';
import EnvironmentPicker from '#app/connections/view/EnvironmentPicker.vue';
import ConnectionTestSteps from '#app/connections/view/ConnectionTestSteps.vue';
import { useConnectStringHint } from '#app/connections/view/use-connect-string-hint.ts';
import { useEnvironmentDefaults } from '#app/connections/view/use-environment-defaults.ts';
import { useProfileFieldValidation } from '#app/connections/view/use-profile-field-validation.ts';
import { useConnectionTest } from '#app/connections/view/use-connection-test.ts';
import { useAppConfig, useDroppedFile } from '#app/connections/view/use-app-config.ts';
import { useAutoConnectionTest } from '#app/connections/view/use-auto-connection-test.ts';

const {
  draft,
  savedAuth,
  atAddresses = false,
  configFile = undefined,
  saslSwitch = undefined,
} = defineProps<{
  draft: ProfileDraft;
  savedAuth: readonly string[];
  /** Whether to focus the address mappings field on opening. */
  atAddresses?: boolean | undefined;
  configFile?: File | undefined;
  saslSwitch?: SaslSwitch | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const profiles = useProfilesStore();
const workbench = useWorkbenchStore();
const toasts = useToastsStore();
const secrets = useSecretsStore();
const connections = useConnectionsStore();
const endSession = useEndSession();

const isConfigured = profiles.byId(draft.id ?? '')?.isConfigured === true;
const savedSecrets = (draft.id === null ? undefined : profiles.byId(draft.id))?.keptSecrets ?? [];
const form = reactive(toProfileForm(draft, savedAuth, savedSecrets));
const isSetByUser = useEnvironmentDefaults(form, draft);
if (saslSwitch !== undefined) switchToSasl(form, saslSwitch);
const initialFormJson = JSON.stringify(form);
const { takenNames, problems, touched, attempted, problem: getFieldError } = useProfileFieldValidation(form);
const advanced = ref<boolean>(atAddresses);
const test = useConnectionTest();
const { idle, planned } = useAutoConnectionTest(form, test, () => problems.value.has('connectString'));
const connectHint = useConnectStringHint(form, () => draft.id === null);
const { report, ...appConfig } = useAppConfig(form);
useDroppedFile(appConfig.loadFile, configFile);
/** While the user has to select an ensemble, the list asks for it, and the empty servers field is not an error. */
const awaitsEnsemble = computed(
  () => report.value?.applied === null && 'ensembles' in report.value.config && form.connectString === '',
);
/** Secrets that were saved but are now missing. Without a keychain, they are lost on exit. */
const missingSecrets = shallowRef<readonly RequiredSecret[]>([]);
const dialog = useTemplateRef<InstanceType<typeof FormDialog>>('dialog');
const body = useTemplateRef<HTMLElement>('body');
const addresses = useTemplateRef<InstanceType<typeof TextField>>('addresses');

/** Returns the draft if the form is valid. Otherwise shows the errors and returns null. */
async function validate(): Promise<ProfileDraft | null> {
  appConfig.commitField();
  await appConfig.waitUntilLoaded();
  attempted.value = true;
  if (problems.value.size === 0) return formToProfileDraft(form, takenNames.value);
  if (
    ['sessionTimeoutMs', 'connectTimeoutMs', 'juteMaxBuffer', 'access.addresses'].some((field) =>
      problems.value.has(field),
    )
  )
    advanced.value = true;
  void nextTick(() => body.value?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus());
  return null;
}

/** Selects the suggested address of a new connection, also on the first click, so that typing replaces it. */
function selectDefaultAddress(event: Event): void {
  const { target } = event;
  if (draft.id !== null || !(target instanceof HTMLTextAreaElement) || target.value !== draft.connectString) return;
  event.preventDefault();
  target.focus();
  target.select();
}

async function runTest(): Promise<void> {
  const valid = await validate();
  if (valid !== null) await test.run(valid);
}

/** Opens the connection. If it is already open, its session is renewed if the settings changed. */
async function open(profileId: string): Promise<void> {
  const existing = connections.list.find((state) => state.profileId === profileId);
  await workbench.openProfile(profileId, true);
  if (existing !== undefined) await endSession.renew(existing.connectionId);
}

/** Closes the dialog itself, because opening the connection may show another one. */
async function save(andOpen: boolean): Promise<false> {
  const valid = await validate();
  if (valid === null) return false;
  const saved = await profiles.save(valid);
  emit('close');
  if (andOpen) await open(saved.id).catch((thrown: unknown) => toasts.showError(t('start.openFailed'), thrown));
  return false;
}

onMounted(async () => {
  // Use a timer, so that the focus moves after the dialog has set its initial focus.
  if (atAddresses)
    setTimeout(() => {
      addresses.value?.focusEnd();
      (addresses.value?.$el as HTMLElement | undefined)?.scrollIntoView({ block: 'center' });
    });
  // The result only affects placeholder texts, so ignore errors. They are reported on connect.
  if (draft.id !== null) missingSecrets.value = await secrets.getRequiredSecrets(draft.id).catch(() => []);
});

function onServersBlur(): void {
  appConfig.commitField();
  touched.add('connectString');
}

/** Replaces the servers in the connect string and keeps its chroot. */
function setServers(servers: readonly string[]): void {
  const before = validateConnectString(form.connectString);
  form.connectString = servers.join(',') + ((before.ok ? before.chroot : null) ?? '');
}

function trustCertificate(server: string, fingerprint: string): void {
  form.access.accepted = [...form.access.accepted.filter((entry) => entry.server !== server), { server, fingerprint }];
  void runTest();
}

function useSasl(user: string): void {
  switchToSasl(form, { user });
  void runTest();
}

function getPasswordPlaceholder(name: ConnectionPasswordName): string | undefined {
  const key = getAccessPasswordPlaceholder(form, name, missingSecrets.value);
  return key && t(key);
}

const hasUnsavedInput = (): boolean => JSON.stringify(form) !== initialFormJson;
</script>

<template>
  <FormDialog
    ref="dialog"
    :width="1056"
    :title="form.id === null ? t('connection.newTitle') : t('connection.editTitle')"
    :submit="t('connection.saveAndOpen')"
    :action="() => save(true)"
    :disabled="isConfigured"
    :failure-title="t('start.saveFailed')"
    :has-unsaved-input="hasUnsavedInput"
    @close="emit('close')"
  >
    <div class="columns">
      <div ref="body" class="stack gap-4">
        <p v-if="isConfigured" class="text-warning">{{ t('start.configured') }}</p>
        <SharedLoginWarning v-else-if="form.id !== null" :profile-id="form.id" />
        <!-- Enter in the servers field saves the form, because a connect string needs no line breaks. -->
        <div
          @paste="appConfig.onPaste"
          @drop="appConfig.onDropText"
          @keydown.enter.prevent="$event.repeat || dialog?.submit()"
        >
          <TextField
            v-model="form.connectString"
            mono
            :rows="2"
            :label="t('connection.connectString')"
            :placeholder="t('connection.connectStringPlaceholder')"
            :hint="connectHint"
            :problem="awaitsEnsemble ? undefined : getFieldError('connectString')"
            @focusin="selectDefaultAddress"
            @mousedown.left.once="selectDefaultAddress"
            @focusout="onServersBlur"
          />
        </div>
        <AppConfigNote v-if="report" :report="report" @select="appConfig.select" @undo="appConfig.undo" />
        <div class="pair">
          <TextField
            v-model="form.name"
            :label="t('connection.name')"
            :placeholder="getDefaultProfileName(form, takenNames)"
            :problem="getFieldError('name')"
            @focusout="touched.add('name')"
          />
          <EnvironmentPicker v-model="form.environment" @update:model-value="isSetByUser.environment = true" />
        </div>
        <Checkbox
          v-model="form.readOnly"
          @click="isSetByUser.readOnly = true"
          :label="t('connection.readOnly')"
          :hint="t('connection.readOnlyHint')"
        />
        <AccessFields
          v-model="form.access"
          :get-password-placeholder="getPasswordPlaceholder"
          :problem="(field) => getFieldError(`access.${field}`)"
          @blur="touched.add(`access.${$event}`)"
          @servers="setServers"
        >
          <LoginFields
            :model-value="form"
            :problem="getFieldError"
            :needs="missingSecrets"
            :sasl-password-placeholder="getPasswordPlaceholder('sasl')"
            @blur="touched.add($event)"
          />
        </AccessFields>
        <CollapsibleRoot v-model:open="advanced" class="advanced">
          <CollapsibleTrigger class="advanced-toggle">
            <ChevronRight :size="14" aria-hidden="true" :class="{ open: advanced }" />
            {{ t('connection.advanced') }}
          </CollapsibleTrigger>
          <CollapsibleContent class="advanced-fields">
            <div class="pair">
              <TextField
                v-model="form.group"
                :label="t('connection.group')"
                :placeholder="t('connection.groupPlaceholder')"
                :suggestions="profiles.groups"
              />
              <ColourPicker v-model="form.colour" />
            </div>
            <div class="triple">
              <TextField
                v-model="form.sessionTimeoutMs"
                mono
                :label="t('connection.sessionTimeout')"
                :hint="t('connection.sessionTimeoutHint')"
                :problem="getFieldError('sessionTimeoutMs')"
                @focusout="touched.add('sessionTimeoutMs')"
              />
              <TextField
                v-model="form.connectTimeoutMs"
                mono
                :label="t('connection.connectTimeout')"
                :problem="getFieldError('connectTimeoutMs')"
                @focusout="touched.add('connectTimeoutMs')"
              />
              <TextField
                v-model="form.juteMaxBuffer"
                mono
                :label="t('connection.juteMaxBuffer')"
                :hint="t('connection.juteMaxBufferHint')"
                :problem="getFieldError('juteMaxBuffer')"
                @focusout="touched.add('juteMaxBuffer')"
              />
            </div>
            <TextField
              ref="addresses"
              v-model="form.access.addresses"
              mono
              :rows="Math.min(8, Math.max(2, form.access.addresses.split('\n').length))"
              :label="t('access.addresses')"
              :hint="t('access.addressesHint')"
              :problem="getFieldError('access.addresses')"
              @focusout="touched.add('access.addresses')"
            />
            <Checkbox
              v-model="form.canBeReadOnly"
              :label="t('connection.canBeReadOnly')"
              :hint="t('connection.canBeReadOnlyHint')"
            />
          </CollapsibleContent>
        </CollapsibleRoot>
      </div>
      <ConnectionTestSteps
        class="test-column"
        :steps="test.steps.value"
        :running="test.running.value"
        :failure="test.failure.value"
        :planned="planned"
        :idle="idle"
        offers-tls
        :digest-user="findMainDigestEntry(form)?.user"
        @accept="trustCertificate"
        @use-sasl="useSasl"
        @use-tls="form.access.encryption = 'tls'"
      />
    </div>
    <template #aside>
      <Button v-if="test.running.value" :icon="Square" @click="test.stop">{{ t('connection.testStop') }}</Button>
      <Button v-else :icon="Plug" @click="runTest">{{
        test.ran.value ? t('connection.testAgain') : t('connection.test')
      }}</Button>
    </template>
    <template #buttons="{ run, blocked }">
      <Button :disabled="blocked || isConfigured" @click="run(() => save(false))">{{ t('connection.save') }}</Button>
    </template>
  </FormDialog>
</template>

<style scoped>
.columns {
  display: grid;
  grid-template-columns: minmax(0, 576px) minmax(0, 1fr);
  gap: var(--s-6);
}

.test-column {
  position: sticky;
  top: 0;
  align-self: start;
  max-height: calc(100vh - 220px);
  overflow: auto;
}

.advanced-fields > * + * {
  margin-top: var(--s-3);
}

@media (width < 1000px) {
  .columns {
    grid-template-columns: minmax(0, 1fr);
  }
}

.pair {
  display: grid;
  grid-template-columns: minmax(0, 1.35fr) minmax(max-content, 1fr);
  gap: var(--s-4);
}

/* A hint wraps within its field, instead of widening the column. */
.pair :deep(.note) {
  contain: inline-size;
}

.triple {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: var(--s-3);
  margin: var(--s-2) 0 var(--s-3);
}

.advanced-toggle {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  height: 24px;
  border-radius: var(--radius-s);
  color: var(--text-muted);
}

.advanced-toggle:hover {
  color: var(--text);
}

.advanced-toggle .open {
  transform: rotate(90deg);
}
</style>
