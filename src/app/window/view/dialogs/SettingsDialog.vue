<script setup lang="ts">
/** Edits the app settings, which apply to all connections. */
import { computed, reactive } from 'vue';
import { WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { EDITOR_FONT_SIZE_LIMITS, type AppSettings } from '#app/shared/contract/app.ts';
import { languages } from '#app/shared/view/i18n/i18n.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';

const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const { number } = useFormat();
const app = useAppStore();
const initial = app.settings;
const form = reactive({
  theme: initial.theme,
  language: initial.language,
  comfortable: initial.comfortable,
  editorFontSize: String(initial.editorFontSize),
  hideSecrets: initial.hideSecrets,
  liveRefresh: initial.liveRefresh,
  markUnreadChanges: initial.markUnreadChanges,
  checkForUpdates: initial.checkForUpdates,
  wideNodeChildren: String(initial.wideNodeChildren),
  clusterPollMs: String(initial.clusterPollMs),
});

const themes = computed(() =>
  (['system', 'light', 'dark'] as const).map((value) => ({ value, label: t(`start.themes.${value}`) })),
);
const languageOptions = computed(() => [
  { value: 'system', label: t('start.systemLanguage') },
  ...languages.map(({ tag, name }) => ({ value: tag, label: name })),
]);

const isIntegerAtLeast = (text: string, min: number): boolean => /^\d{1,9}$/.test(text.trim()) && Number(text) >= min;
const fontSizeProblem = computed(() =>
  isIntegerAtLeast(form.editorFontSize, EDITOR_FONT_SIZE_LIMITS.min) &&
  Number(form.editorFontSize) <= EDITOR_FONT_SIZE_LIMITS.max
    ? undefined
    : t('settings.range', EDITOR_FONT_SIZE_LIMITS),
);
const wideProblem = computed(() =>
  isIntegerAtLeast(form.wideNodeChildren, 1) ? undefined : t('settings.number', { min: 1 }),
);
const pollProblem = computed(() =>
  isIntegerAtLeast(form.clusterPollMs, 0) ? undefined : t('settings.number', { min: 0 }),
);

async function save(): Promise<void> {
  const next: AppSettings = {
    ...app.settings,
    ...form,
    editorFontSize: Number(form.editorFontSize),
    wideNodeChildren: Number(form.wideNodeChildren),
    clusterPollMs: Number(form.clusterPollMs),
  };
  await app.updateSettings(next);
}
</script>

<template>
  <FormDialog
    :width="440"
    :title="t('settings.title')"
    :submit="t('common.save')"
    :action="save"
    :disabled="(fontSizeProblem ?? wideProblem ?? pollProblem) !== undefined"
    :failure-title="t('settings.failed')"
    stays-open-while-busy
    @close="emit('close')"
  >
    <div class="pair">
      <Select v-model="form.theme" :label="t('start.theme')" :options="themes" />
      <Select v-model="form.language" :label="t('start.language')" :options="languageOptions" />
    </div>
    <TextField v-model="form.editorFontSize" mono :label="t('settings.editorFontSize')" :problem="fontSizeProblem" />
    <Checkbox v-model="form.comfortable" :label="t('settings.comfortable')" />
    <Checkbox v-model="form.hideSecrets" :label="t('value.secrets.setting')" :hint="t('value.secrets.settingHint')" />
    <Checkbox v-model="form.liveRefresh" :label="t('settings.liveRefresh')" :hint="t('settings.liveRefreshHint')" />
    <Checkbox v-model="form.markUnreadChanges" :label="t('unread.setting')" :hint="t('unread.settingHint')" />
    <TextField
      v-model="form.wideNodeChildren"
      mono
      :label="t('settings.wideNodeChildren')"
      :hint="t('settings.wideNodeChildrenHint', { max: number(WIDE_PARENT_CHILDREN) })"
      :problem="wideProblem"
    />
    <TextField
      v-model="form.clusterPollMs"
      mono
      :label="t('settings.clusterPollMs')"
      :hint="t('settings.clusterPollHint')"
      :problem="pollProblem"
    />
    <Checkbox
      v-if="app.info?.host === 'electron'"
      v-model="form.checkForUpdates"
      :label="t('settings.checkForUpdates')"
      :hint="t('settings.checkForUpdatesHint')"
    />
  </FormDialog>
</template>

<style scoped>
.pair {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: var(--s-4);
}
</style>
