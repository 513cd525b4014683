<script setup lang="ts">
/** The four key figures of an archive. */
import { CircleAlert, CircleCheck, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { ArchiveOverview } from '../contract.ts';
import { formatDayAndTime } from './format-day-and-time.ts';

const { archive, overview, nowMs } = defineProps<{ archive: string; overview: ArchiveOverview; nowMs: number }>();
const { t, count } = useText();
const format = useFormat();

const verifiedFigure = computed(() => {
  const restored = overview.verifications.findLast(({ outcome }) => outcome === 'restored');
  const value = restored ? formatDayAndTime(restored.atMs, nowMs) : t('backup.figures.never');
  const last = overview.verifications.at(-1);
  if (last?.outcome === 'failed')
    return { value, icon: CircleAlert, variant: 'danger', note: t('backup.figures.failed') };
  if (last?.outcome === 'incomplete')
    return { value, icon: TriangleAlert, variant: 'warning', note: t('backup.verified.incomplete') };
  if (restored === undefined)
    return {
      value,
      icon: TriangleAlert,
      variant: 'warning',
      note: t(last ? 'backup.figures.checksums' : 'backup.figures.untested'),
    };
  if ((overview.damagedFiles ?? 0) > 0)
    return { value, icon: TriangleAlert, variant: 'warning', note: t('backup.figures.damaged') };
  const proof = restored.comparedDigests ? 'digest' : 'noDigest';
  const scope = restored.lastZxid === undefined ? '' : `${t('common.comma')}zxid ${formatHexId(restored.lastZxid)}`;
  return { value, icon: CircleCheck, variant: 'success', note: t(`backup.figures.${proof}`) + scope };
});

const figures = computed(() => {
  const { ranges, gaps, bytes, isEncrypted, contents, snapshots } = overview;
  const { zxid = null, atMs = 0 } = ranges.at(-1)?.to ?? {};
  const windowNote = gaps.length > 0 ? count('backup.figures.gaps', gaps.length) : t('backup.figures.noGaps');
  const age = t('backup.figures.age', { age: format.span(nowMs - atMs) });
  const plain = { icon: undefined, variant: undefined };
  return [
    { label: t('backup.figures.verified'), ...verifiedFigure.value },
    {
      ...plain,
      label: t('backup.figures.latest'),
      value: formatDayAndTime(atMs, nowMs, true),
      note: zxid === null ? age : `${age}${t('common.comma')}zxid ${formatHexId(zxid)}`,
    },
    {
      ...plain,
      label: t('backup.figures.earliest'),
      value: formatDayAndTime(ranges[0]?.from.atMs ?? 0, nowMs, true),
      note: contents === 'logs' ? windowNote : count('backup.figures.points', snapshots.length),
    },
    {
      ...plain,
      label: t('backup.figures.size'),
      value: format.bytes(bytes),
      note: t(isEncrypted ? 'backup.figures.encrypted' : 'backup.figures.plaintext', { archive }),
    },
  ];
});
</script>

<template>
  <dl>
    <div v-for="({ label, value, note, icon, variant }, index) in figures" :key="label">
      <dt class="text-note">{{ label }}</dt>
      <dd class="value numeric">
        <component :is="icon" v-if="icon" :style="{ color: `var(--${variant})` }" :size="16" aria-hidden="true" />{{
          value
        }}
      </dd>
      <!-- The first note says what was verified, so it wraps instead of being cut off. -->
      <dd class="text-note selectable" :class="{ truncate: index > 0 }" :title="note">{{ note }}</dd>
    </div>
  </dl>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: 1px;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
  background: var(--line);
}

dl > div {
  padding: var(--s-2) var(--s-4);
  background: var(--bg-sheet);
}

.value {
  display: flex;
  align-items: center;
  gap: 6px;
  font-size: var(--text-lg);
  font-weight: var(--weight-strong);
  line-height: 24px;
}

@container page (max-width: 820px) {
  dl {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
</style>
