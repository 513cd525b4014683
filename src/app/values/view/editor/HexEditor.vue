<script setup lang="ts">
/**
 * A hex viewer and editor. `v-model` holds the bytes, and every edit produces a new array.
 *
 * The arrow keys, Home, End, Page Up and Page Down move the cursor, and select with Shift. Hex digits overwrite, and
 * Insert or Ctrl+I toggles insert mode. Delete, Backspace and Ctrl+A, C, X, V, Z and Y work as usual, with hex text on
 * the clipboard. Tab moves the focus out.
 */
import { useEventListener, useResizeObserver } from '@vueuse/core';
import { computed, nextTick, onActivated, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getPressedShortcut } from '#app/shared/view/stores/commands.ts';
import { useEditorFont } from './editor-font.ts';
import { EMPTY_SCREEN_READER_TEXT, useHexCursor } from './hex-cursor.ts';
import {
  createHexEditorState,
  redoHexEdit,
  setHexDigit,
  spliceHexBytes,
  undoHexEdit,
  type HexEditorState,
} from '../hex-buffer.ts';
import {
  HEX_ROW_BYTES,
  byteToPrintableAscii,
  formatHexOffset,
  formatHexBytes,
  byteToHex,
  parsePastedHex,
} from '../hex-text.ts';

const { readOnly = false, label } = defineProps<{ readOnly?: boolean | undefined; label: string }>();
const bytes = defineModel<Uint8Array<ArrayBuffer>>({ required: true });
const emit = defineEmits<{ cursor: [offset: number]; refused: [] }>();
const { font, fontStyle } = useEditorFont();

const OVERSCAN_ROWS = 8;
/** Copying more bytes than this as hex would freeze the window. */
const MAX_COPY_BYTES = 1_000_000;

const { t } = useText();
const createInitialState = (): HexEditorState => createHexEditorState(bytes.value);
const scroller = useTemplateRef<HTMLDivElement>('scroller');
const state = shallowRef<HexEditorState>(createInitialState());
const inserting = ref<boolean>(false);
const top = ref<number>(0);
const height = ref<number>(400);
const hasFocus = ref<boolean>(false);
const length = computed(() => state.value.bytes.length);
const cursor = useHexCursor(() => length.value);

/**
 * The number of rows. If the last row of bytes is full, an extra row provides the position for typing the next byte.
 */
const rowCount = computed(() => Math.floor(length.value / HEX_ROW_BYTES) + 1);
const firstRow = computed(() => Math.max(0, Math.floor(top.value / font.value.lineHeight) - OVERSCAN_ROWS));
const rows = computed(() => {
  const last = Math.min(rowCount.value, Math.ceil((top.value + height.value) / font.value.lineHeight) + OVERSCAN_ROWS);
  return Array.from({ length: Math.max(0, last - firstRow.value) }, (_, i) => (firstRow.value + i) * HEX_ROW_BYTES);
});
/** Returns the cursor positions in a row: one for each byte, plus the position after the last byte of the value. */
function getRowOffsets(start: number): readonly number[] {
  const count = Math.min(HEX_ROW_BYTES, length.value - start + 1);
  return Array.from({ length: count }, (_, i) => start + i);
}
const byteAt = (at: number): number | undefined => state.value.bytes[at];
const announcement = computed(() => {
  const byte = byteAt(cursor.at.value);
  const offset = formatHexOffset(cursor.at.value);
  return byte === undefined ? t('node.hex.atEnd', { offset }) : t('node.hex.at', { offset, value: byteToHex(byte) });
});

function apply(next: HexEditorState, at: number): void {
  if (readOnly || next === state.value) return;
  state.value = next;
  cursor.moveTo(at, false);
  bytes.value = next.bytes as Uint8Array<ArrayBuffer>;
}

function typeDigit(digit: number): void {
  const { from, count } = cursor.selection.value;
  if (count > 1) apply(spliceHexBytes(state.value, from, count, Uint8Array.of()), from);
  const at = cursor.at.value;
  if (!cursor.low.value) {
    const nextState =
      inserting.value || at === length.value
        ? spliceHexBytes(state.value, at, 0, Uint8Array.of(digit << 4))
        : setHexDigit(state.value, at, true, digit);
    apply(nextState, at);
    cursor.low.value = true;
  } else {
    apply(setHexDigit(state.value, at, false, digit), at + 1);
  }
}

function erase(back: boolean): void {
  const { from, count } = cursor.selection.value;
  if (count > 1) return apply(spliceHexBytes(state.value, from, count, Uint8Array.of()), from);
  const at = back && !cursor.low.value ? cursor.at.value - 1 : cursor.at.value;
  if (at >= 0) apply(spliceHexBytes(state.value, at, 1, Uint8Array.of()), at);
}

function undoOrRedo(back: boolean): void {
  const done = (back ? undoHexEdit : redoHexEdit)(state.value);
  if (done.at !== null) apply(done.state, done.at);
}

function onCopy(event: ClipboardEvent, cut: boolean): void {
  const { from, count } = cursor.selection.value;
  if (count === 0) return;
  event.preventDefault();
  if (count > MAX_COPY_BYTES) return emit('refused');
  event.clipboardData?.setData('text/plain', formatHexBytes(state.value.bytes.subarray(from, from + count)));
  if (cut) apply(spliceHexBytes(state.value, from, count, Uint8Array.of()), from);
}

function onPaste(event: ClipboardEvent): void {
  event.preventDefault();
  const pasted = parsePastedHex(event.clipboardData?.getData('text/plain') ?? '');
  if (pasted === null) return emit('refused');
  const { from, count } = cursor.selection.value;
  const replaced = count > 1 ? count : inserting.value ? 0 : Math.min(pasted.length, length.value - from);
  apply(spliceHexBytes(state.value, from, replaced, pasted), from + pasted.length);
}

function onCommandKey(shortcut: string | null): boolean {
  if (shortcut === 'Mod+Z') undoOrRedo(true);
  else if (shortcut === 'Mod+Shift+Z' || shortcut === 'Mod+Y') undoOrRedo(false);
  else if (shortcut === 'Mod+A') cursor.selectAll();
  else if (shortcut === 'Mod+I') inserting.value = !inserting.value;
  else if (shortcut?.endsWith('+Home')) cursor.moveTo(0, false);
  else if (shortcut?.endsWith('+End')) cursor.moveTo(length.value, false);
  else return false;
  return true;
}

function onKey(event: KeyboardEvent): void {
  const { key, ctrlKey, metaKey, altKey, shiftKey } = event;
  if (altKey) return;
  let handled = true;
  if (ctrlKey || metaKey) handled = onCommandKey(getPressedShortcut(event));
  else if (/^[0-9a-fA-F]$/.test(key)) typeDigit(Number.parseInt(key, 16));
  else if (key === 'Delete' || key === 'Backspace') erase(key === 'Backspace');
  else if (key === 'Insert') inserting.value = !inserting.value;
  else handled = cursor.move(key, shiftKey, Math.max(1, Math.floor(height.value / font.value.lineHeight) - 1));
  if (handled) {
    event.preventDefault();
    event.stopPropagation();
  }
}

function onPointer(event: PointerEvent): void {
  const offset = (event.target as HTMLElement).closest<HTMLElement>('[data-at]')?.dataset['at'];
  if (offset === undefined || (event.type === 'pointermove' && event.buttons !== 1)) return;
  cursor.moveTo(Number(offset), event.shiftKey || event.type === 'pointermove');
}

function reveal(): void {
  const box = scroller.value;
  if (!box) return;
  const y = Math.floor(cursor.at.value / HEX_ROW_BYTES) * font.value.lineHeight;
  if (y < box.scrollTop) box.scrollTop = y;
  else if (y + font.value.lineHeight > box.scrollTop + box.clientHeight)
    box.scrollTop = y + font.value.lineHeight - box.clientHeight;
}

function onScroll(): void {
  if (scroller.value?.isConnected !== true) return;
  top.value = scroller.value.scrollTop;
  height.value = scroller.value.clientHeight;
}

// The browser resets the scroll position of an element that KeepAlive has removed from the page.
onActivated(() => scroller.value?.scrollTo({ top: top.value }));
useResizeObserver(scroller, onScroll);
// Only Chromium sends these events to a focused element that is no text field. Other browsers send them to the body.
useEventListener(document, ['copy', 'cut', 'paste'], (event: ClipboardEvent) => {
  if (document.activeElement !== scroller.value) return;
  if (event.type !== 'paste') onCopy(event, event.type === 'cut' && !readOnly);
  else if (!readOnly) onPaste(event);
});
watch(bytes, (next) => {
  if (next === state.value.bytes) return;
  state.value = createHexEditorState(next);
  cursor.moveTo(Math.min(cursor.at.value, next.length), false);
});
watch(cursor.at, (at) => {
  emit('cursor', at);
  void nextTick(reveal);
});
</script>

<template>
  <div
    ref="scroller"
    class="hex mono"
    tabindex="0"
    role="textbox"
    aria-multiline="true"
    :aria-roledescription="t('node.hex.editor')"
    :aria-label="label"
    :aria-readonly="readOnly"
    @keydown="onKey"
    :style="fontStyle"
    @scroll.passive="onScroll"
    @pointerdown="onPointer"
    @pointermove="onPointer"
    @focus="hasFocus = true"
    @blur="hasFocus = false"
  >
    <div class="table" :style="{ height: `${rowCount * font.lineHeight + 12}px` }" aria-hidden="true">
      <div
        v-for="start in rows"
        :key="start"
        class="row"
        :style="{ transform: `translateY(${(start / HEX_ROW_BYTES) * font.lineHeight + 6}px)` }"
      >
        <span class="offset">{{ formatHexOffset(start) }}</span>
        <span class="bytes">
          <span
            v-for="at in getRowOffsets(start)"
            :key="at"
            class="byte"
            :class="{
              zero: byteAt(at) === 0,
              half: at % HEX_ROW_BYTES === 8,
              selected:
                at >= cursor.selection.value.from &&
                at < cursor.selection.value.from + cursor.selection.value.count &&
                cursor.selection.value.count > 1,
              here: at === cursor.at.value,
              low: at === cursor.at.value && cursor.low.value,
              inserting,
              blurred: !hasFocus,
            }"
            :data-at="at"
            >{{ byteAt(at) === undefined ? '  ' : byteToHex(byteAt(at) as number) }}</span
          >
        </span>
        <span class="characters">
          <span
            v-for="at in getRowOffsets(start)"
            :key="at"
            class="character"
            :class="{
              here: at === cursor.at.value,
              dot: byteAt(at) === undefined || byteToPrintableAscii(byteAt(at) as number) === '·',
            }"
            :data-at="at"
            >{{ byteAt(at) === undefined ? ' ' : byteToPrintableAscii(byteAt(at) as number) }}</span
          >
        </span>
      </div>
    </div>
    <p class="sr-only" aria-live="polite">{{ hasFocus ? announcement : EMPTY_SCREEN_READER_TEXT }}</p>
  </div>
</template>

<style scoped>
.hex {
  position: relative;
  overflow: auto;
  background: var(--bg-sheet);
  cursor: text;
}

.hex:focus-visible {
  outline: none;
}

.table {
  position: relative;
  min-width: 82ch;
}

.row {
  position: absolute;
  display: flex;
  height: 1lh;
  padding-left: var(--s-3);
  white-space: pre;
}

.offset {
  width: 10ch;
  color: var(--text-faint);
}

.bytes {
  display: flex;
  width: calc(16 * 3ch + 5ch);
}

.byte {
  width: 3ch;
  padding: 0 0.5ch;
  border-radius: 2px;
}

.half {
  margin-left: 1.5ch;
}

.zero,
.dot {
  color: var(--text-faint);
}

.characters {
  display: flex;
}

.character {
  width: 1ch;
}

.selected {
  border-radius: 0;
  background: var(--bg-selected);
}

.byte.here {
  background: var(--accent-soft);
  box-shadow: inset 0 -2px var(--accent);
}

.byte.here.low {
  box-shadow:
    inset 0 -2px var(--accent),
    inset -1.5ch 0 var(--accent-soft);
}

.byte.here.inserting {
  box-shadow: inset 2px 0 var(--accent);
}

.byte.here.blurred {
  background: var(--bg-selected-idle);
  box-shadow: none;
}

.character.here {
  background: var(--bg-selected);
}
</style>
