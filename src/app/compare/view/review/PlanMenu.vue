<script setup lang="ts">
/** Saves the checked rows as a plan for someone else to review, and opens such a plan. */
import { ChevronDown } from '@lucide/vue';
import { computed } from 'vue';
import { decodeTextFile } from '#core/values/text-file.ts';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { pickAndReadLocalFile, saveBytesToLocalFile } from '#app/shared/view/base/local-files.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import { joinMenuGroups } from '#app/shared/view/components/base/menu-item.ts';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import type { ReviewApply } from './use-review-apply.ts';
import type { FinishedPreview, WriteJobSpec } from './use-selection-plan.ts';

const PLAN_FILE = 'release.plan';

const { preview, applying, canOpen } = defineProps<{
  preview: FinishedPreview | null;
  applying: ReviewApply;
  /** A comparison chooses its own rows, so only a review can follow a plan. */
  canOpen: boolean;
}>();
const emit = defineEmits<{ change: [work: ReviewableJobSpec]; finished: [failure: ReviewApply['failure']['value']] }>();
const { t } = useText();
const jobs = useJobsStore();
const toasts = useToastsStore();
const copyText = useCopyToClipboard();
const { busy, failure, attempt } = useRequest();

/** A plan has one source and one target, and lists everything that its job writes. */
const work = computed(() => {
  const spec = preview?.work;
  return spec?.kind === 'write' && spec.mappings === undefined && spec.keepCounters !== true ? spec : null;
});
const canSave = computed(
  () =>
    work.value?.plan === undefined &&
    applying.isPlanned.value &&
    applying.rows.value.length > 0 &&
    preview?.unlistedCreates === 0,
);

async function run(action: (spec: WriteJobSpec) => Promise<void>): Promise<void> {
  const spec = work.value;
  if (spec === null) return;

  await attempt(() => action(spec));
  emit('finished', failure.value);
}

function formatPlan(spec: WriteJobSpec): Promise<string> {
  return jobs.formatPlan(
    spec,
    applying.rows.value.map(({ path, review }) => ({ path, token: review?.token ?? '' })),
  );
}

async function save(spec: WriteJobSpec): Promise<void> {
  const name = await saveBytesToLocalFile(PLAN_FILE, new TextEncoder().encode(await formatPlan(spec)));
  if (name !== null) toasts.show(t('jobReview.plan.saved', { name }));
}

async function copy(spec: WriteJobSpec): Promise<void> {
  await copyText(await formatPlan(spec), t('jobReview.plan.copied'));
}

async function open({ parts: _parts, ...spec }: WriteJobSpec): Promise<void> {
  const file = await pickAndReadLocalFile();
  if (file === null) return;

  const { exclude, ...options } = await jobs.openPlan(file.name, decodeTextFile(file.bytes, file.name));
  emit('change', { ...spec, ...options, exclude: exclude ?? spec.exclude });
}

function close({ plan: _plan, ...spec }: WriteJobSpec): Promise<void> {
  emit('change', spec);
  return Promise.resolve();
}

const items = computed(() => {
  const item = (id: 'save' | 'copy' | 'open' | 'close', action: typeof save, isEnabled: boolean) => ({
    id,
    label: t(`jobReview.plan.${id}`),
    disabled: !isEnabled || work.value === null,
    run: () => void run(action),
  });
  const opening = [item('open', open, true), ...(work.value?.plan ? [item('close', close, true)] : [])];
  return joinMenuGroups([
    [item('save', save, canSave.value), item('copy', copy, canSave.value)],
    canOpen ? opening : [],
  ]);
});
</script>

<template>
  <DropdownMenu :items="items" align="end">
    <Button :icon="ChevronDown" :busy="busy" :disabled="applying.busy.value">{{ t('jobReview.plan.label') }}</Button>
  </DropdownMenu>
</template>
