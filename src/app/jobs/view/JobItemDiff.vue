<script setup lang="ts">
/** Shows a side-by-side diff of one znode of a job. Both versions are loaded when the znode is selected. */
import { computed, defineAsyncComponent, watch } from 'vue';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { CopiedSettings } from '../contract/review.ts';
import { useJobsStore, type TransferZnodeDetails } from './stores/jobs.ts';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import type { SettingToReveal } from '../../values/view/editor/find-setting.ts';
import type { ValueOrigin } from '../../values/view/use-decoded-values.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';

interface ComparedSides {
  readonly order: readonly ['a' | 'b', 'a' | 'b'];
  readonly origins: readonly (ValueOrigin | undefined)[];
  /** The path whose name decides what is masked. */
  readonly path: string;
  readonly showsCounters: boolean;
  readonly copied?: CopiedSettings | undefined;
}

const NodeDiff = defineAsyncComponent(() => import('./NodeDiff.vue'));

const {
  jobId,
  path,
  labelA,
  labelB,
  predict,
  compared = undefined,
  setting = undefined,
} = defineProps<{
  jobId: string;
  path: string | null;
  labelA: string;
  labelB: string;
  /** Returns the right side of the diff, given the source and the target. The left side is the target. */
  predict?:
    ((a: TransferZnodeDetails | null, b: TransferZnodeDetails | null) => TransferZnodeDetails | null) | undefined;
  /** Set for a comparison. With `predict`, its `order` has the target first. */
  compared?: ComparedSides | undefined;
  setting?: SettingToReveal | undefined;
}>();
const { t } = useText();
const jobs = useJobsStore();
const {
  result: sides,
  failure,
  load,
  clear,
} = useRequest<{ path: string } & Record<'a' | 'b', TransferZnodeDetails | null>>();
/** Applications will read both values at the target, so its custom format decodes both. */
const origin = computed(() => {
  const work = jobs.byId.get(jobId)?.work;
  if (path === null || work === undefined || !('connectionId' in work && 'path' in work)) return undefined;
  return { connectionId: work.connectionId, path: toAbsolutePath(work.path, path) };
});

/** The left and the right side. Outside a comparison, `a` is the source and `b` the target. */
const ordered = computed(() => (compared?.order ?? (['b', 'a'] as const)).map((key) => sides.value?.[key] ?? null));
const after = computed(() => {
  const [left = null, right = null] = ordered.value;
  if (predict !== undefined) return predict(right, left);
  return compared ? right : null;
});

watch(
  [() => jobId, () => path, () => JSON.stringify(compared?.copied)],
  ([, requested]) => {
    if (requested === null) clear();
    else void load(async () => ({ path: requested, ...(await jobs.difference(jobId, requested, compared?.copied)) }));
  },
  { immediate: true },
);
</script>

<template>
  <div class="difference">
    <EmptyState v-if="path === null" compact :title="t('jobs.compare.choose')" />
    <ErrorNote v-else-if="failure" :failure="failure" :title="t('jobs.compare.readFailed')" />
    <NodeDiff
      v-else-if="sides && sides.path === path"
      :path="compared?.path ?? sides.path"
      :a="ordered[0] ?? null"
      :b="after"
      :origins="compared?.origins ?? [origin, origin]"
      :shows-counters="compared?.showsCounters"
      :setting="setting"
      :source-acl="predict && ordered[1]?.acl"
      :label-a="labelA"
      :label-b="labelB"
      ><slot
    /></NodeDiff>
    <LoadingIndicator v-else />
  </div>
</template>

<style scoped>
.difference {
  min-width: 0;
  min-height: 0;
  padding: var(--s-2) var(--s-3);
}
</style>
