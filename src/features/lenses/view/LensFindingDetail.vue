<script setup lang="ts">
/** Shows a lens finding with the steps to fix it. Commands can be copied, but the app never runs them. */
import { ref } from 'vue';
import type { LensFinding } from '../contract.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import DetailPane from '#app/shared/view/components/patterns/DetailPane.vue';
import { localizeLensText } from './lens-text.ts';
import LensSourceLinks from './LensSourceLinks.vue';

defineProps<{ connectionId: string; finding: LensFinding }>();
const { t } = useText();
const copyText = useCopyToClipboard();
const copied = ref<string | null>(null);

async function copy(command: string): Promise<void> {
  if (await copyText(toSingleLine(command), null)) copied.value = command;
}
</script>

<template>
  <DetailPane :title="localizeLensText(finding.title)">
    <p class="selectable break-anywhere">{{ localizeLensText(finding.text) }}</p>
    <p v-if="finding.confidence !== 'confirmed'" class="confidence">
      {{ t(`common.confidenceHint.${finding.confidence}`) }}
    </p>
    <DetailSection v-if="finding.steps.length > 0" :title="t('lenses.fixSteps')">
      <div v-for="({ text, command, destructive }, at) in finding.steps" :key="at" class="step break-anywhere">
        <p v-if="destructive" class="text-danger">{{ t('lenses.destructiveStep') }}</p>
        <p class="selectable">{{ localizeLensText(text) }}</p>
        <template v-if="command">
          <code class="mono selectable">{{ toSingleLine(command) }}</code>
          <button type="button" class="link" @click="copy(command)">
            {{ t(copied === command ? 'common.copied' : 'lenses.copyCommand') }}
          </button>
        </template>
      </div>
    </DetailSection>
    <LensSourceLinks :connection-id="connectionId" :paths="finding.paths" :session="finding.session" />
  </DetailPane>
</template>

<style scoped>
.confidence {
  margin-top: var(--s-2);
  color: var(--text-muted);
}

.step + .step {
  margin-top: var(--s-3);
}

code {
  display: block;
  margin: var(--s-1) 0;
  padding: var(--s-2);
  border-radius: var(--radius-m);
  background: var(--bg-sunken);
}
</style>
