<script setup lang="ts">
/**
 * A table that shows or edits the entries of an ACL: their scheme, id, permissions and order. It is used for existing
 * znodes and for znodes that are being created.
 */
import { ArrowDown, ArrowUp, KeyRound, Trash2 } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { PERMISSIONS, type Acl } from '#core/model/acl.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { ACL_SCHEMES, findAclEntryProblem, findPlaintextDigestPassword, useAclStore } from './stores/acl.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import Button from '../../shared/view/components/base/Button.vue';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import Select from '../../shared/view/components/base/Select.vue';
import TextField from '../../shared/view/components/base/TextField.vue';
import Tooltip from '../../shared/view/components/base/Tooltip.vue';

const X509IdHelp = defineAsyncComponent(() => import('./X509IdHelp.vue'));

const {
  readOnly = false,
  identities = null,
  isIncremental = false,
  label,
} = defineProps<{
  label: string;
  readOnly?: boolean | undefined;
  /** The session's identities as `scheme:id`, or null if they are unknown. */
  identities?: readonly string[] | null | undefined;
  /** Whether the entries are permissions to add or remove, so that an entry without any is normal. */
  isIncremental?: boolean;
}>();
const acl = defineModel<readonly Acl[]>({ required: true });
const { t, tryTranslate } = useText();
const acls = useAclStore();
const toasts = useToastsStore();

function updateEntry(index: number, changes: Partial<Acl>): void {
  acl.value = acl.value.map((entry, at) => (at === index ? { ...entry, ...changes } : entry));
}

function setScheme(index: number, scheme: string): void {
  const old = acl.value[index]?.id;
  if (old === undefined || old.scheme === scheme) return;
  const id = scheme === 'world' ? 'anyone' : scheme === 'auth' || old.scheme === 'world' ? '' : old.id;
  updateEntry(index, { id: { scheme, id } });
}

function setPermission(index: number, bit: number, granted: boolean): void {
  const perms = acl.value[index]?.perms ?? 0;
  updateEntry(index, { perms: granted ? perms | bit : perms & ~bit });
}

function remove(index: number): void {
  acl.value = acl.value.filter((_, at) => at !== index);
}

function move(index: number, by: -1 | 1): void {
  const entries = [...acl.value];
  const [entry] = entries.splice(index, 1);
  if (entry !== undefined) entries.splice(index + by, 0, entry);
  acl.value = entries;
}

function getSchemeOptions(scheme: string): readonly { value: string; label: string }[] {
  const known: readonly string[] = ACL_SCHEMES;
  return (known.includes(scheme) || scheme === '' ? known : [...known, scheme]).map((value) => ({
    value,
    label: value,
  }));
}

function getIdPlaceholder(scheme: string): string {
  return tryTranslate(`node.acl.${scheme}Placeholder`) ?? '';
}

/** Replaces the plaintext password in a digest entry with its hash. */
async function hashPassword(index: number): Promise<void> {
  const id = acl.value[index]?.id;
  const credentials = id === undefined ? null : findPlaintextDigestPassword(id);
  if (credentials === null) return;
  try {
    const digestId = await acls.computeDigestId(credentials.user.trim(), credentials.password);
    if (acl.value[index]?.id === id) updateEntry(index, { id: { scheme: 'digest', id: digestId } });
  } catch (thrown) {
    toasts.showError(t('node.digest.failed'), thrown);
  }
}

function getProblemText(index: number): string | undefined {
  const problem = findAclEntryProblem(acl.value, index, identities);
  if (problem === null || (problem === 'noPerms' && isIncremental)) return undefined;
  return t(`node.acl.problem.${problem}`);
}
</script>

<template>
  <table class="acl-table" :aria-label="label">
    <thead class="table-head">
      <tr>
        <th scope="col" class="scheme">{{ t('node.acl.scheme') }}</th>
        <th scope="col">{{ t('node.acl.id') }}</th>
        <th v-for="[name] in PERMISSIONS" :key="name" scope="col" class="perm">
          <Tooltip :text="t(`node.acl.permTexts.${name}`)"
            ><span tabindex="0">{{ t(`node.acl.perms.${name}`) }}</span></Tooltip
          >
        </th>
        <th v-if="!readOnly" scope="col" class="tools">
          <span class="sr-only">{{ t('node.acl.order') }}</span>
        </th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(entry, index) in acl" :key="index">
        <td class="scheme">
          <span v-if="readOnly" class="mono selectable">{{ entry.id.scheme }}</span>
          <Select
            v-else
            hide-label
            size="small"
            :label="t('node.acl.schemeOf', { n: index + 1 })"
            :options="getSchemeOptions(entry.id.scheme)"
            :model-value="entry.id.scheme"
            @update:model-value="setScheme(index, $event)"
          />
        </td>
        <td class="id">
          <span v-if="readOnly" class="mono selectable">{{ escapeForDisplay(entry.id.id) }}</span>
          <TextField
            v-else
            mono
            hide-label
            :label="t('node.acl.idOf', { n: index + 1 })"
            :model-value="entry.id.id"
            :disabled="entry.id.scheme === 'auth' || (entry.id.scheme === 'world' && entry.id.id === 'anyone')"
            :placeholder="getIdPlaceholder(entry.id.scheme)"
            :problem="getProblemText(index)"
            @update:model-value="updateEntry(index, { id: { scheme: entry.id.scheme, id: $event } })"
          />
          <Button
            v-if="!readOnly && findPlaintextDigestPassword(entry.id)"
            class="hash"
            size="small"
            :icon="KeyRound"
            @click="hashPassword(index)"
            >{{ t('node.acl.hash') }}</Button
          >
          <X509IdHelp
            v-if="!readOnly && entry.id.scheme === 'x509'"
            :model-value="entry.id.id"
            :identities="identities"
            @update:model-value="updateEntry(index, { id: { scheme: 'x509', id: $event } })"
          />
        </td>
        <td v-for="[name, bit] in PERMISSIONS" :key="name" class="perm">
          <Checkbox
            hide-label
            :label="t('node.acl.permOf', { perm: t(`node.acl.perms.${name}`), n: index + 1 })"
            :disabled="readOnly"
            :model-value="(entry.perms & bit) !== 0"
            @update:model-value="setPermission(index, bit, $event)"
          />
        </td>
        <td v-if="!readOnly" class="tools">
          <div>
            <IconButton
              size="small"
              :icon="ArrowUp"
              :label="t('node.acl.up', { n: index + 1 })"
              :disabled="index === 0"
              @click="move(index, -1)"
            />
            <IconButton
              size="small"
              :icon="ArrowDown"
              :label="t('node.acl.down', { n: index + 1 })"
              :disabled="index === acl.length - 1"
              @click="move(index, 1)"
            />
            <IconButton
              size="small"
              :icon="Trash2"
              :label="t('node.acl.remove', { n: index + 1 })"
              @click="remove(index)"
            />
          </div>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.acl-table {
  width: 100%;
  border: 1px solid var(--line);
  border-collapse: separate;
  border-radius: var(--radius-m);
  border-spacing: 0;
}

:is(th, td):first-child {
  padding-left: var(--s-3);
}

tbody tr:last-child td {
  border-bottom: 0;
}

th {
  padding: 5px var(--s-2) 5px 0;
  background: var(--bg-sunken);
  border-bottom: 1px solid var(--line);
}

td {
  padding: 4px var(--s-2) 4px 0;
  border-bottom: 1px solid var(--line);
  vertical-align: top;
}

td.scheme {
  width: 116px;
}

/* In a narrow window, the table scrolls instead of truncating the id column. */
td.id {
  min-width: 180px;
}

td.scheme .mono,
td.id .mono {
  line-height: 24px;
  overflow-wrap: anywhere;
}

.id :deep(.text-input) {
  height: var(--control-small);
}

.perm {
  width: 52px;
  text-align: center;
}

.hash {
  margin-top: var(--s-1);
}

td.perm {
  padding-top: 7px;
}

td.perm :deep(.checkbox) {
  justify-content: center;
}

.tools {
  width: 76px;
}

td.tools {
  padding-top: 6px;
}

.tools div {
  display: flex;
}
</style>
