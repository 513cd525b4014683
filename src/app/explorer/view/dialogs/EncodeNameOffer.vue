<script setup lang="ts">
/** Offers to URL-encode the name in a typed path, if the names beside it are encoded. */
import { computed, watch } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { decodeUrlEncodedName } from '#core/model/znode-path.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { usePathCompletionStore } from '#app/tree/view/stores/path-completion.ts';
import { findNameEncoding } from './encoded-name.ts';
import { unescapePathInput } from './new-node-form.ts';

const MAX_CHECKED_SIBLINGS = 100;

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const emit = defineEmits<{ encode: [path: string] }>();
const { t } = useText();
const paths = usePathCompletionStore();
const encoding = computed(() => findNameEncoding(unescapePathInput(path)));
const { result: siblings, load, clear } = useRequest<'encoded' | 'plain' | 'unknown'>();

async function classifySiblings(parent: string, signal: AbortSignal): Promise<'encoded' | 'plain' | 'unknown'> {
  const found = await paths.getChildNames(connectionId, parent, signal);
  if (found.kind !== 'names' || found.names.length === 0) return 'unknown';
  const length = Math.min(found.names.length, MAX_CHECKED_SIBLINGS);
  const names = Array.from({ length }, (_, at) => found.names.at(at) ?? '');
  return names.some((name) => decodeUrlEncodedName(name) !== null) ? 'encoded' : 'plain';
}

watch(
  () => encoding.value?.parent,
  (parent) => {
    clear();
    if (parent !== undefined) void load((signal) => classifySiblings(parent, signal));
  },
  { immediate: true },
);

// The first rule of a Dubbo service has no siblings.
const isOffered = computed(
  () => siblings.value === 'encoded' || (siblings.value === 'unknown' && encoding.value?.isUrl),
);
</script>

<template>
  <div v-if="encoding && isOffered" class="hstack wrap" role="status">
    <span class="text-note">{{
      t(siblings === 'encoded' ? 'node.create.encodedSiblings' : 'node.create.urlName')
    }}</span>
    <Button size="small" @click="emit('encode', escapeForDisplay(encoding.encodedPath))">{{
      t('node.create.encodeName')
    }}</Button>
  </div>
</template>
