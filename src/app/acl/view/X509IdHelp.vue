<script setup lang="ts">
/** Offers the form of an `x509` ID that the server compares. The ID changes only when the user chooses an offer. */
import { FileKey } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { adviseOnX509Id } from '#core/model/x509-id.ts';
import { pickLocalFile } from '#app/shared/view/base/local-files.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { readSubjectOfCertificateFile } from './certificate-subject.ts';

const MAX_FILE_BYTES = 1024 * 1024;

const { identities } = defineProps<{ identities: readonly string[] | null }>();
const id = defineModel<string>({ required: true });
const { t } = useText();
const chosenId = ref<string | null>(null);
const badFileName = ref<string | null>(null);
const advice = computed(() =>
  id.value === chosenId.value || identities?.includes(`x509:${id.value}`) ? null : adviseOnX509Id(id.value),
);
const adviceKey = computed(() => {
  if (advice.value?.neverMatches === false) return 'aclEditor.x509.maybeReversed';
  if (advice.value?.candidates.length === 2) return 'aclEditor.x509.twoOrders';
  return advice.value?.candidates.length === 0 ? 'aclEditor.x509.needsFile' : 'aclEditor.x509.neverMatches';
});
watch(id, () => (badFileName.value = null));

function choose(chosen: string): void {
  chosenId.value = chosen;
  id.value = chosen;
}

async function readFromFile(): Promise<void> {
  const file = await pickLocalFile();
  if (file === null) return;
  const contents = await file
    .slice(0, MAX_FILE_BYTES)
    .arrayBuffer()
    .catch(() => null);
  const subject = contents && readSubjectOfCertificateFile(new Uint8Array(contents));
  badFileName.value = subject ? null : file.name;
  if (subject) choose(subject);
}
</script>

<template>
  <div class="x509-help stack gap-1">
    <template v-if="advice">
      <p class="text-sm" :class="advice.neverMatches ? 'text-danger' : 'muted'" role="status">{{ t(adviceKey) }}</p>
      <button
        v-for="candidate in advice.candidates"
        :key="candidate"
        type="button"
        class="link text-sm break-anywhere"
        @click="choose(candidate)"
      >
        {{ t('aclEditor.x509.use', { id: escapeForDisplay(candidate) }) }}
      </button>
    </template>
    <Button size="small" :icon="FileKey" @click="readFromFile">{{ t('aclEditor.x509.fromFile') }}</Button>
    <p v-if="badFileName !== null" class="text-sm text-danger" role="alert">
      {{ t('aclEditor.x509.badFile', { name: badFileName }) }}
    </p>
  </div>
</template>

<style scoped>
.x509-help {
  align-items: start;
  margin-top: var(--s-1);
}

.link {
  text-align: start;
}
</style>
