<script setup lang="ts">
/** One line about disabled four-letter commands. It expands to the server setting that enables them. */
import { Copy, Info } from '@lucide/vue';
import { computed } from 'vue';
import { FOUR_LETTER_WHITELIST_CONFIG_LINE } from '../core/whitelist.ts';
import { joinText } from '../../shared/view/i18n/join-text.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';

const {
  isKeeper = false,
  text = '',
  line = FOUR_LETTER_WHITELIST_CONFIG_LINE,
} = defineProps<{
  title: string;
  isKeeper?: boolean;
  /** Says what is unavailable without the commands. */
  text?: string;
  /** The line for zoo.cfg. */
  line?: string;
}>();
const { t } = useText();
const copy = useCopyToClipboard();
const setting = computed(() => (isKeeper ? 'four_letter_word_white_list' : line));
</script>

<template>
  <details class="text-note selectable">
    <summary>
      <Info :size="14" aria-hidden="true" />
      <span
        >{{ title }} <span class="link">{{ t('cluster.disabled.show') }}</span></span
      >
    </summary>
    <p>{{ joinText(text, t(isKeeper ? 'cluster.disabled.keeper' : 'cluster.disabled.zookeeper')) }}</p>
    <p class="setting">
      <code class="mono"
        ><template v-for="part in setting.split(/(?<=[=,])/)" :key="part">{{ part }}<wbr /></template
      ></code>
      <IconButton size="small" :icon="Copy" :label="t('cluster.disabled.copy')" @click="copy(setting)" />
    </p>
  </details>
</template>

<style scoped>
summary {
  display: flex;
  gap: var(--s-2);
  width: fit-content;
  padding-block: 3px;
  cursor: pointer;
}

summary > svg {
  margin-top: 2px;
  color: var(--info);
}

.link {
  margin-inline-start: var(--s-1);
  white-space: nowrap;
}

p {
  margin-inline-start: 22px;
}

.setting {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  margin-top: 2px;
}

code {
  min-width: 0;
  color: var(--text);
  overflow-wrap: anywhere;
}
</style>
