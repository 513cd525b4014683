<script setup lang="ts">
/**
 * Shows an error: its message, its code, the layer that failed (such as TLS or the session) and a hint. A button copies
 * the error. The default slot is for further buttons.
 */
import { Check, CircleX, Copy } from '@lucide/vue';
import { computed, ref } from 'vue';
import { formatPathsInText, formatZnodePath } from '../../../../core/values/readable-names.ts';
import type { Failure } from '../../../contract/shapes.ts';
import { formatFailureForClipboard } from './failure-text.ts';
import { useText } from '../../i18n/use-text.ts';
import IconButton from './IconButton.vue';
import { useCopyToClipboard } from './use-copy-to-clipboard.ts';

const {
  failure,
  title = undefined,
  compact = false,
} = defineProps<{
  failure: Failure;
  /** Names the operation that failed. The error message is shown below this title. */
  title?: string | undefined;
  /** Whether to show the error on a single line, for use in tables and rows. */
  compact?: boolean | undefined;
}>();

const { t, any, cause: translateCause } = useText();
const copyText = useCopyToClipboard();
/** The translated description of the error code. It is shown before the more detailed message. */
const codeText = computed(() => any(`error.${failure.code}`));
/** The translated message, if the error has a translation key and parameters. */
const reason = computed(() =>
  failure.reason === undefined ? undefined : any(failure.reason.key, failure.reason.params),
);
const cause = computed(() => formatPathsInText(String(failure.reason?.params['cause'] ?? '')));
const heading = computed(
  () => title ?? reason.value ?? codeText.value ?? translateCause(failure.messageKeyed ?? failure.message),
);
/**
 * The translated error message. It is omitted for an error code from the ZooKeeper server. Such a message only repeats
 * the code and the path, and both are already shown.
 */
const message = computed(() =>
  failure.kind === 'answer' && codeText.value !== undefined
    ? undefined
    : translateCause(failure.messageKeyed ?? failure.message),
);
const detail = computed(() => {
  if (reason.value !== undefined) return title === undefined ? undefined : reason.value;
  const parts = [title === undefined ? undefined : codeText.value, message.value].filter(
    (part) => part !== undefined && part !== heading.value,
  );
  return parts.length === 0 ? undefined : parts.join(t('common.colon'));
});
const hint = computed(() => (failure.hint === null ? undefined : any(failure.hint)));
const layer = computed(() => t(`layer.${failure.layer}`));
const copied = ref<boolean>(false);

async function copy(): Promise<void> {
  copied.value = await copyText(formatFailureForClipboard(failure, title), null);
}
</script>

<template>
  <div class="error-note" :class="{ compact }" role="alert">
    <CircleX class="icon" :size="15" aria-hidden="true" />
    <div class="words selectable">
      <p class="title">{{ heading }}</p>
      <p v-if="detail && !compact">{{ detail }}</p>
      <p v-if="cause !== '' && !compact" class="mono cause">{{ cause }}</p>
      <p v-if="hint && !compact" class="hint">{{ hint }}</p>
      <p class="meta">
        <span>{{ layer }}</span>
        <span class="mono">{{ failure.code }}</span>
        <span v-if="failure.path" class="mono path">{{ formatZnodePath(failure.path) }}</span>
      </p>
      <div v-if="$slots['default']" class="actions"><slot /></div>
    </div>
    <IconButton
      class="copy"
      size="small"
      :icon="copied ? Check : Copy"
      :label="copied ? t('common.copied') : t('common.copyError')"
      @click="copy"
    />
  </div>
</template>

<style scoped>
.error-note {
  display: flex;
  gap: var(--s-2);
  padding: var(--s-2) var(--s-2) var(--s-2) var(--s-3);
  border-radius: var(--radius-m);
  background: var(--danger-soft);
}

.icon {
  margin-top: 2px;
  color: var(--danger);
}

.words {
  flex: 1;
  min-width: 0;
  overflow-wrap: anywhere;
}

.title {
  font-weight: var(--weight-medium);
}

.cause {
  margin-top: 2px;
  font-size: var(--text-xs);
}

.hint {
  margin-top: 2px;
  color: var(--text-muted);
}

.meta {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--s-2);
  margin-top: 2px;
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.meta .mono {
  font-size: var(--text-xs);
  line-height: 18px;
}

.actions {
  display: flex;
  gap: var(--s-2);
  margin-top: var(--s-2);
}

.compact {
  padding: var(--s-1) var(--s-1) var(--s-1) var(--s-2);
  font-size: var(--text-sm);
}
</style>
