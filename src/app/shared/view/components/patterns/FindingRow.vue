<script setup lang="ts">
/** One finding: the problem in a sentence, its consequence below, and an optional fix button on the right. */
import { CircleAlert, Info, TriangleAlert } from '@lucide/vue';
import type { Severity } from '#core/model/severity.ts';
import type { Confidence } from '#core/model/confidence.ts';
import { useText } from '../../i18n/use-text.ts';
import ConfidenceBadge from './ConfidenceBadge.vue';

const {
  severity,
  confidence = 'confirmed',
  title,
  text = undefined,
  repair = undefined,
} = defineProps<{
  severity: Severity;
  confidence?: Confidence | undefined;
  title: string;
  text?: string | undefined;
  repair?: string | undefined;
}>();
const emit = defineEmits<{ repair: [] }>();
const { t } = useText();
const ICONS = { error: CircleAlert, warning: TriangleAlert, info: Info } as const;
</script>

<template>
  <li class="finding">
    <component
      :is="ICONS[severity]"
      class="sign"
      :class="severity"
      :size="15"
      :stroke-width="1.75"
      role="img"
      :aria-label="t(`common.severity.${severity}`)"
    />
    <div class="says grow break-anywhere selectable">
      <p>
        <slot>{{ title }}</slot>
        <ConfidenceBadge :confidence="confidence" />
      </p>
      <p v-if="text" class="text-note">{{ text }}</p>
    </div>
    <button v-if="repair" type="button" class="link" @click="emit('repair')">{{ repair }}</button>
    <slot name="end" />
  </li>
</template>

<style scoped>
.finding {
  display: flex;
  gap: var(--s-2);
  min-height: 44px;
  padding: 5px 0;
  border-bottom: 1px solid var(--line);
}

.sign {
  width: 20px;
  margin-top: 2px;
}

.sign.error {
  color: var(--danger);
}

.sign.warning {
  color: var(--warning);
}

.sign.info {
  color: var(--text-muted);
}

.link {
  flex: none;
  align-self: center;
}
</style>
