<script setup lang="ts">
/**
 * Lets the user choose between the embedded server and Apache ZooKeeper. For Apache ZooKeeper, the component shows the
 * detected installation and Java runtime. If they were not found, it shows the paths that were searched.
 */
import { CircleCheck, CircleX } from '@lucide/vue';
import { promiseTimeout } from '@vueuse/core';
import { computed, watch } from 'vue';
import type { ApacheInstallationSearchReport, LocalServerEngineName } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useLocalEnsemblesStore } from './store.ts';
import SegmentedField from '#app/shared/view/components/base/SegmentedField.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LocalPathField from '#app/shared/view/components/base/LocalPathField.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';

const { disabled = false } = defineProps<{ disabled?: boolean | undefined }>();
const engine = defineModel<LocalServerEngineName>('engine', { required: true });
/** The Apache ZooKeeper installation directory. If it is empty, the directory is detected automatically. */
const folder = defineModel<string>('folder', { required: true });
/** The `ready` event reports whether everything that the selected engine needs was found. */
const emit = defineEmits<{ ready: [is: boolean] }>();
const { t, translateBackend } = useText();
const store = useLocalEnsemblesStore();

const DETECT_DEBOUNCE_MS = 250;
const { result: installation, failure, busy: detecting, load, cancel } = useRequest<ApacheInstallationSearchReport>();
const ready = computed(
  () =>
    engine.value === 'embedded' ||
    (!detecting.value &&
      installation.value !== null &&
      installation.value.java !== null &&
      installation.value.zookeeper !== null),
);
const requirements = computed(() => {
  if (installation.value === null) return [];
  const { java, javaSearchFailures, zookeeper, zookeeperSearchFailures } = installation.value;
  const version = (text: string | null): string => text ?? t('common.unknown');
  return [
    {
      id: 'zookeeper',
      there: zookeeper !== null,
      title:
        zookeeper === null
          ? t('localEnsemble.noZooKeeper')
          : t('localEnsemble.foundZooKeeper', { version: version(zookeeper.version) }),
      locations: zookeeper === null ? zookeeperSearchFailures.map(translateBackend) : [zookeeper.folder],
      help: zookeeper === null ? t('localEnsemble.noZooKeeperHelp') : '',
    },
    {
      id: 'java',
      there: java !== null,
      title:
        java === null ? t('localEnsemble.noJava') : t('localEnsemble.foundJava', { version: version(java.version) }),
      locations: java === null ? javaSearchFailures.map(translateBackend) : [java.file],
      help: java === null ? t('localEnsemble.noJavaHelp') : '',
    },
  ];
});

watch(
  [engine, folder],
  ([currentEngine, folderPath], before) => {
    if (currentEngine !== 'apache') return cancel();
    // The delay is part of the request, so that the engine is not reported as ready for the previous folder.
    void load(async (signal) => {
      await promiseTimeout(before[1] === folderPath ? 0 : DETECT_DEBOUNCE_MS);
      signal.throwIfAborted();
      return store.findApache(folderPath.trim() || null);
    });
  },
  { immediate: true },
);
watch(ready, (isReady) => emit('ready', isReady), { immediate: true });
</script>

<template>
  <div class="stack">
    <SegmentedField
      v-model="engine"
      :label="t('localEnsemble.engine')"
      :disabled="disabled"
      :options="[
        { value: 'embedded', label: t('localEnsemble.engines.embedded') },
        { value: 'apache', label: t('localEnsemble.engines.apache') },
      ]"
      :hint="engine === 'embedded' ? t('localEnsemble.embeddedHint') : undefined"
    />
    <template v-if="engine === 'apache'">
      <LocalPathField
        v-model="folder"
        kind="folder"
        :label="t('localEnsemble.folder')"
        :placeholder="t('localEnsemble.folderPlaceholder')"
        :hint="t('localEnsemble.folderHint')"
        :disabled="disabled"
      />
      <ErrorNote v-if="failure" compact :failure="failure" />
      <ul v-else class="stack" role="status" :class="{ looking: detecting }">
        <li v-if="requirements.length === 0" class="part">
          <Spinner :size="12" /><span class="title">{{ t('localEnsemble.looking') }}</span>
        </li>
        <li v-for="requirement in requirements" :key="requirement.id" class="part">
          <CircleCheck v-if="requirement.there" class="there" :size="14" aria-hidden="true" />
          <CircleX v-else class="missing" :size="14" aria-hidden="true" />
          <div class="words selectable">
            <p class="title">{{ requirement.title }}</p>
            <p
              v-for="location in requirement.locations"
              :key="location"
              class="location"
              :class="{ mono: requirement.there }"
            >
              {{ location }}
            </p>
            <p v-if="requirement.help" class="help">{{ requirement.help }}</p>
          </div>
        </li>
      </ul>
    </template>
  </div>
</template>

<style scoped>
.looking {
  opacity: 0.6;
}

.part {
  display: flex;
  gap: var(--s-2);
}

.there,
.missing {
  margin-top: 2px;
  color: var(--success);
}

.missing {
  color: var(--danger);
}

.words {
  min-width: 0;
  overflow-wrap: anywhere;
}

.location,
.help {
  color: var(--text-muted);
  font-size: var(--text-sm);
  line-height: var(--line-tight);
}

.help {
  margin-top: 2px;
}
</style>
