<script setup lang="ts">
/** Defines, edits and removes the custom formats of a connection, and tries a decode command on the open znode. */
import { computed, reactive, ref, watch } from 'vue';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { truncateText } from '#core/base/slice-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ConfirmDialog from '#app/shared/view/components/base/ConfirmDialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isValidFormatPath } from '#app/values/core/custom-formats.ts';
import HiddenSecretsNotice from '#app/values/view/HiddenSecretsNotice.vue';
import FormatListFailure from '#app/values/view/FormatListFailure.vue';
import { useCustomFormatsStore } from '#app/values/view/stores/custom-formats.ts';
import { useSecretMasking } from '#app/values/view/use-secret-masking.ts';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';

const NEW = 'new';
const MAX_PREVIEW_LENGTH = 4_000;

const {
  connectionId,
  path,
  data,
  formatId = undefined,
} = defineProps<{
  connectionId: string;
  path: string;
  data: Uint8Array<ArrayBuffer> | null;
  formatId?: string | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const formats = useCustomFormatsStore();
/** Only a saved connection can have formats of its own. */
const profileId = useProfilesStore().byId(useConnectionsStore().byId.get(connectionId)?.profileId ?? '')?.id ?? null;
const isRemote = computed(() => formats.canDefine === false);

const selectedId = ref<string>(formats.get(connectionId, formatId)?.id ?? NEW);
const selected = computed(() => formats.get(connectionId, selectedId.value));
const options = computed(() => [
  ...formats.list(connectionId).map(({ id, name }) => ({ value: id, label: name })),
  { value: NEW, label: t('value.custom.form.new') },
]);
const getSavedFields = () => ({
  name: selected.value?.name ?? '',
  decoder: selected.value?.decoder ?? '',
  encoder: selected.value?.encoder ?? '',
  paths: selected.value?.paths.join('\n') ?? path.replaceAll(/[\\*?[{]/g, '\\$&'),
});
const form = reactive(getSavedFields());
const hasChanges = (): boolean => JSON.stringify(form) !== JSON.stringify(getSavedFields());
watch(selectedId, () => Object.assign(form, getSavedFields()));

const patterns = computed(() => form.paths.split('\n').flatMap((line) => line.trim() || []));
const invalidPattern = computed(() => patterns.value.find((pattern) => !isValidFormatPath(pattern)));
const owner = computed(() => (selected.value === undefined ? profileId : selected.value.profileId));
const isComplete = computed(() => form.name.trim() !== '' && form.decoder.trim() !== '' && !invalidPattern.value);
const isConfirmingRemoval = ref<boolean>(false);
const removal = useRequest();

const trial = useRequest<string>();
const secrets = useSecretMasking(
  () => path,
  () => [trial.result.value ?? ''],
  () => trial.result.value !== null && isSecretZnode(connectionId, path),
);
const preview = computed(() =>
  truncateText(secrets.mask(trial.result.value ?? ''), MAX_PREVIEW_LENGTH)
    .split(/\r?\n/)
    .map((line) => escapeControlCharacters(line.replaceAll('\t', '  ')))
    .join('\n'),
);
watch(() => form.decoder, trial.clear);

function tryDecoder(): void {
  if (data === null) return;
  const name = form.name.trim() || t('value.custom.form.new');
  trial.clear();
  void trial.load((signal) => formats.tryDecoder({ name, decoder: form.decoder, path, data }, signal));
}

const save = () =>
  formats.save({
    id: selected.value?.id ?? null,
    profileId: owner.value,
    name: form.name,
    decoder: form.decoder,
    encoder: form.encoder.trim() || null,
    paths: patterns.value,
  });

async function remove(): Promise<void> {
  isConfirmingRemoval.value = false;
  if (await removal.attempt(() => formats.remove(selectedId.value))) emit('close');
}
</script>

<template>
  <FormDialog
    :width="680"
    :title="t('value.custom.form.title')"
    :description="isRemote ? undefined : t('value.custom.form.text')"
    :submit="isRemote ? undefined : t('common.save')"
    :action="save"
    :disabled="!isComplete"
    :failure="removal.failure.value"
    :has-unsaved-input="hasChanges"
    @close="emit('close')"
  >
    <FormatListFailure />
    <NoticeBar v-if="isRemote" :text="t('value.custom.form.remote')" />
    <template v-else>
      <div class="hstack gap-3">
        <Select
          v-if="options.length > 1"
          v-model="selectedId"
          class="half"
          :label="t('value.custom.form.format')"
          :options="options"
          :disabled="hasChanges()"
        />
        <TextField v-model="form.name" class="half" :label="t('value.custom.form.name')" />
      </div>
      <TextField
        v-model="form.decoder"
        mono
        :label="t('value.custom.form.decoder')"
        :hint="t('value.custom.form.decoderHint')"
      />
      <TextField
        v-model="form.encoder"
        mono
        :label="t('value.custom.form.encoder')"
        :hint="t('value.custom.form.encoderHint')"
      />
      <TextField
        v-model="form.paths"
        mono
        :rows="2"
        :label="t(owner === null ? 'value.custom.form.pathsEverywhere' : 'value.custom.form.paths')"
        :hint="t('value.custom.form.pathsHint')"
        :problem="invalidPattern && t('value.custom.form.badPath', { pattern: invalidPattern })"
      />
      <div class="hstack gap-3">
        <Button :busy="trial.busy.value" :disabled="!data?.length || form.decoder.trim() === ''" @click="tryDecoder">
          {{ t('value.custom.form.try') }}
        </Button>
        <span class="text-note truncate">{{
          t(data?.length ? 'value.custom.form.tryHint' : 'value.custom.form.noData', { path })
        }}</span>
      </div>
      <ErrorNote v-if="trial.failure.value" :failure="trial.failure.value" />
      <template v-else-if="trial.result.value !== null">
        <pre class="output mono selectable" role="status" tabindex="0">{{
          preview || t('value.custom.form.noOutput')
        }}</pre>
        <HiddenSecretsNotice :secrets="secrets" />
      </template>
    </template>
    <template v-if="selected && !isRemote" #aside>
      <Button :busy="removal.busy.value" @click="isConfirmingRemoval = true">{{
        t('value.custom.form.remove')
      }}</Button>
    </template>
  </FormDialog>
  <ConfirmDialog
    v-model:open="isConfirmingRemoval"
    :title="t('value.custom.form.removeTitle', { name: selected?.name ?? '' })"
    :text="t('value.custom.form.removeText')"
    :confirm="t('value.custom.form.removeConfirm')"
    @confirm="remove"
  />
</template>

<style scoped>
.half {
  flex: 1;
  min-width: 0;
}

.output {
  max-height: 120px;
  overflow: auto;
  white-space: pre-wrap;
  margin: 0;
  padding: var(--s-2);
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
  background: var(--bg-sunken);
  font-size: var(--text-sm);
  overflow-wrap: anywhere;
}
</style>
