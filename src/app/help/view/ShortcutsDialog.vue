<script setup lang="ts">
/** Lists every keyboard shortcut that works here, from the tables of commands and views. */
import { computed } from 'vue';
import { listKeyBindings, listUsableShortcuts, formatShortcut } from '../../shared/view/base/key-bindings.ts';
import { getCommandLabelKey, type CommandId } from '../../shared/view/i18n/command-name.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { isInBrowser, isMac } from '../../shared/view/stores/commands.ts';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';
import { listConnectionViews } from '../../shared/view/base/views.ts';

const emit = defineEmits<{ close: [] }>();
const { t } = useText();

const bindings = [
  ...listKeyBindings(),
  ...listConnectionViews(undefined).flatMap(({ command, keys }) =>
    keys === undefined ? [] : { command, keys, scope: 'global' },
  ),
];
const sections = computed(() =>
  (['global', 'tree'] as const).map((scope) => ({
    title: t(`help.scopes.${scope}`),
    rows: bindings
      .filter((binding) => binding.scope === scope)
      .map(({ command, keys }) => ({
        name: t(getCommandLabelKey(command as CommandId)),
        keys: listUsableShortcuts(keys, isMac, isInBrowser()).map((key) => formatShortcut(key, isMac)),
      })),
  })),
);
</script>

<template>
  <FormDialog :width="560" :title="t('help.shortcuts')" :persistent="false" @close="emit('close')">
    <table v-for="section in sections" :key="section.title" class="selectable" tabindex="0" data-first>
      <caption class="part-title">
        {{
          section.title
        }}
      </caption>
      <tbody>
        <tr v-for="row in section.rows" :key="row.name">
          <th scope="row">{{ row.name }}</th>
          <td>
            <kbd v-for="key in row.keys" :key="key">{{ key }}</kbd>
          </td>
        </tr>
      </tbody>
    </table>
  </FormDialog>
</template>

<style scoped>
table {
  width: 100%;
  outline: none;
}

caption {
  text-align: start;
}

tr {
  height: var(--row-roomy);
  border-bottom: 1px solid var(--line);
}

td {
  text-align: end;
}

kbd {
  margin-left: var(--s-2);
  padding: 1px var(--s-1);
  border-radius: var(--radius-s);
  background: var(--bg-sunken);
  font: inherit;
  white-space: nowrap;
}
</style>
