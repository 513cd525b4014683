<script setup lang="ts">
/** Shows the server setting that enables a four-letter command. */
import { Copy } from '@lucide/vue';
import { computed } from 'vue';
import { FOUR_LETTER_WHITELIST_CONFIG_LINE } from '../../../core/cluster/whitelist.ts';
import { joinText } from '../../i18n/join-text.ts';
import { useText } from '../../i18n/use-text.ts';
import IconButton from '../base/IconButton.vue';
import { useCopyToClipboard } from '../base/use-copy-to-clipboard.ts';

const { isKeeper } = defineProps<{
  isKeeper: boolean;
  /** The sentence before the instructions. */
  lead: string;
}>();
const { t } = useText();
const copy = useCopyToClipboard();
const setting = computed(() => (isKeeper ? 'four_letter_word_white_list' : FOUR_LETTER_WHITELIST_CONFIG_LINE));
</script>

<template>
  <div class="hint selectable">
    <p>{{ joinText(lead, t(isKeeper ? 'cluster.disabled.keeper' : 'cluster.disabled.zookeeper')) }}</p>
    <p class="setting">
      <code class="mono"
        ><template v-for="part in setting.split(/(?<=[=,])/)" :key="part">{{ part }}<wbr /></template
      ></code>
      <IconButton size="small" :icon="Copy" :label="t('cluster.disabled.copy')" @click="copy(setting)" />
    </p>
  </div>
</template>

<style scoped>
.hint {
  color: var(--text-muted);
  font-size: var(--text-sm);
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
