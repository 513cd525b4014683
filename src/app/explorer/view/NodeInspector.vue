<script setup lang="ts">
/** Shows a znode's Stat and ACL beside the content of a sub-tab, or folded to a line below it in a narrow group. */
import { ChevronDown, ChevronRight } from '@lucide/vue';
import { computed, ref, useTemplateRef } from 'vue';
import { formatPerms } from '#core/model/acl.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { decodeReadableName, maskZnodeNames } from '#core/values/readable-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { INSPECTOR_WIDTH_LIMITS_PX, useInspectorPreferencesStore } from './stores/inspector-preferences.ts';
import { getServerValue, type NodeEditorState } from '../../znodes/view/stores/node.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import { formatAclIdentity } from '../../acl/view/acl-text.ts';
import { useAclStore } from '../../acl/view/stores/acl.ts';
import InspectorAcl from '../../acl/view/InspectorAcl.vue';
import InspectorStat from './InspectorStat.vue';
import NodeReadInfo from './NodeReadInfo.vue';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { useRegionLabel } from '../../shared/view/base/editor-group-context.ts';

const KEY_STEP_PX = 16;

const { doc } = defineProps<{ doc: NodeEditorState; access: ZnodeEditRestrictions }>();
const emit = defineEmits<{ editAcl: [] }>();
const { t } = useText();
const toRegionLabel = useRegionLabel();
const copyText = useCopyToClipboard();
const store = useInspectorPreferencesStore();
const acls = useAclStore();
const isUnfolded = ref<boolean>(false);
const frame = useTemplateRef<HTMLElement>('frame');

const widthPx = computed(() => store.preferences.widthPx);
const stat = computed(() => getServerValue(doc)?.stat);
const name = computed(() => getZnodeName(doc.path));
const readable = computed(() => decodeReadableName(name.value));
/** The status line in the header already has the size, version and time. */
const summary = computed(() => {
  const state = acls.doc(doc.connectionId, doc.path);
  const acl = (state?.theirs ?? state?.base)?.acl ?? [];
  return [
    ...(stat.value && !doc.base?.noStat ? [`mZxid ${formatHexId(stat.value.mzxid)}`] : []),
    ...acl.map(({ id, perms }) => `${formatAclIdentity(id, acl)} ${formatPerms(perms)}`),
  ].join(' · ');
});

function onPointerDown(event: PointerEvent): void {
  (event.target as Element).setPointerCapture(event.pointerId);
}

function onPointerMove(event: PointerEvent): void {
  if (frame.value !== null && (event.target as Element).hasPointerCapture(event.pointerId))
    store.resize(frame.value.getBoundingClientRect().right - event.clientX);
}
</script>

<template>
  <section
    ref="frame"
    class="inspector"
    :class="{ unfolded: isUnfolded }"
    :aria-label="toRegionLabel(t('node.inspector.label', { path: doc.path }))"
    :style="{ '--width': `${widthPx}px` }"
  >
    <div
      class="handle"
      role="separator"
      tabindex="0"
      aria-orientation="vertical"
      :aria-label="t('node.inspector.resize')"
      :aria-valuenow="widthPx"
      :aria-valuemin="INSPECTOR_WIDTH_LIMITS_PX.min"
      :aria-valuemax="INSPECTOR_WIDTH_LIMITS_PX.max"
      @pointerdown.prevent="onPointerDown"
      @pointermove="onPointerMove"
      @keydown.left.exact.prevent="store.resize(widthPx + KEY_STEP_PX)"
      @keydown.right.exact.prevent="store.resize(widthPx - KEY_STEP_PX)"
    />
    <button type="button" class="fold" :aria-expanded="isUnfolded" @click="isUnfolded = !isUnfolded">
      <component :is="isUnfolded ? ChevronDown : ChevronRight" :size="14" aria-hidden="true" />
      <strong>{{ t('node.inspector.unfold') }}</strong>
      <span v-if="!isUnfolded" class="mono muted truncate" :title="summary">{{ summary }}</span>
    </button>
    <div class="sections">
      <section v-if="doc.base?.noStat">
        <header>
          <h3>{{ t('file.noStatTitle') }}</h3>
        </header>
        <p class="muted break-anywhere">{{ t('file.noStatText') }}</p>
      </section>
      <InspectorStat
        v-else-if="stat || !doc.failure"
        :connection-id="doc.connectionId"
        :stat="stat"
        :path="doc.path"
        :session-id="access.sessionId"
      />
      <section v-if="readable">
        <header>
          <h3>{{ t('node.inspector.storedName') }}</h3>
          <button type="button" class="link" @click="copyText(name)">{{ t('command.copyName') }}</button>
        </header>
        <p class="muted break-anywhere mono selectable">{{ escapeForDisplay(maskZnodeNames(name)) }}</p>
        <header class="decoded">
          <h3>{{ t('node.inspector.decodedName') }}</h3>
        </header>
        <p class="muted break-anywhere mono selectable">{{ escapeForDisplay(readable.decoded) }}</p>
      </section>
      <!-- The ACL arrives later, so no section follows directly below it. -->
      <InspectorAcl v-if="access.capabilities.acls" :doc="doc" :access="access" @edit="emit('editAcl')" />
      <section v-if="doc.base || !doc.failure" class="source">
        <NodeReadInfo v-if="doc.base" :connection-id="doc.connectionId" :value="doc.base" />
      </section>
    </div>
  </section>
</template>

<style scoped>
.inspector {
  position: relative;
  display: flex;
  flex: none;
  width: var(--width);
  max-width: 50%;
  min-height: 0;
  border-inline-start: 1px solid var(--line);
  background: var(--bg-sunken);
  font-size: var(--text-sm);
}

.handle {
  position: absolute;
  z-index: var(--layer-sticky);
  inset: 0 auto 0 -2px;
  width: 5px;
  cursor: col-resize;
  touch-action: none;
}

.handle:is(:hover, :focus-visible) {
  outline: none;
  background: var(--focus);
}

.sections {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-width: 0;
  overflow: auto;
}

.sections > * {
  flex: none;
  padding: 10px var(--s-4);
}

.sections > * + * {
  border-top: 1px solid var(--line);
}

.sections :deep(header) {
  display: flex;
  align-items: center;
  gap: var(--s-3);
  min-height: var(--control-small);
}

.sections :deep(h3) {
  flex: 1;
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
}

.decoded {
  margin-top: var(--s-2);
}

.source {
  box-sizing: content-box;
  min-height: 1lh;
  margin-top: auto;
  font-size: var(--text-xs);
}

.source :deep(.truncate) {
  white-space: normal;
}

.fold {
  display: none;
  flex: none;
  align-items: center;
  gap: var(--s-2);
  height: var(--control-small);
  padding-inline: var(--s-2);
  outline-offset: -2px;
  white-space: nowrap;
}

.fold > :not(.truncate) {
  flex: none;
  font-weight: var(--weight-strong);
}

.fold:hover {
  background: var(--bg-hover);
}

@container znode (width < 720px) {
  .inspector {
    flex-direction: column;
    width: auto;
    max-width: none;
    border-top: 1px solid var(--line);
    border-inline-start: 0;
  }

  /* The height must not depend on the ACL, which arrives later. */
  .unfolded {
    height: min(60%, 400px);
  }

  .fold {
    display: flex;
  }

  .handle,
  .inspector:not(.unfolded) > .sections {
    display: none;
  }

  .sections > * {
    padding: 6px var(--s-6);
  }
}
</style>
