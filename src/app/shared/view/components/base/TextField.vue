<script setup lang="ts">
/** A labelled text input with an optional hint or validation error. With `rows`, it is a multi-line text area. */
import { computed, ref } from 'vue';
import FormField from './FormField.vue';

const {
  type = 'text',
  mono = false,
  rows = undefined,
  suggestions = undefined,
} = defineProps<{
  label: string;
  hint?: string | undefined;
  problem?: string | undefined;
  hideLabel?: boolean | undefined;
  placeholder?: string | undefined;
  type?: 'text' | 'password' | 'number' | 'search' | undefined;
  mono?: boolean | undefined;
  rows?: number | undefined;
  disabled?: boolean | undefined;
  readonly?: boolean | undefined;
  /** Values that the browser suggests while the user types. */
  suggestions?: readonly string[] | undefined;
}>();
const model = defineModel<string>({ required: true });
/** Converts the value to a string, because `v-model` produces numbers for an input of type `number`. */
const text = computed({ get: () => model.value, set: (typed: string | number) => (model.value = String(typed)) });
const input = ref<HTMLInputElement | HTMLTextAreaElement | null>(null);

defineExpose({
  focus: () => input.value?.focus(),
  select: () => input.value?.select(),
  /** Focuses the field and places the caret at the end of the text. */
  focusEnd: () => {
    const { value: element } = input;
    element?.focus();
    element?.setSelectionRange(element.value.length, element.value.length);
  },
});
</script>

<template>
  <FormField v-slot="{ id, described, invalid }" :label="label" :hint="hint" :problem="problem" :hide-label="hideLabel">
    <textarea
      v-if="rows"
      :id="id"
      ref="input"
      v-model="text"
      class="text-input"
      :class="{ mono }"
      :rows="rows"
      :placeholder="placeholder"
      :disabled="disabled"
      :readonly="readonly"
      :aria-describedby="described"
      :aria-invalid="invalid || undefined"
      spellcheck="false"
    />
    <input
      v-else
      :id="id"
      ref="input"
      v-model="text"
      class="text-input"
      :class="{ mono }"
      :type="type"
      :placeholder="placeholder"
      :disabled="disabled"
      :readonly="readonly"
      :aria-describedby="described"
      :aria-invalid="invalid || undefined"
      :list="suggestions ? `${id}-list` : undefined"
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
    />
    <datalist v-if="suggestions" :id="`${id}-list`">
      <option v-for="entry in suggestions" :key="entry" :value="entry" />
    </datalist>
  </FormField>
</template>

<style scoped>
.text-input {
  width: 100%;
  height: var(--control);
  padding: 0 var(--s-2);
  border: 1px solid var(--line-field);
  border-radius: var(--radius-m);
  background: var(--bg-field);
}

textarea.text-input {
  height: auto;
  padding: var(--s-1) var(--s-2);
  resize: vertical;
}

.text-input:focus-visible {
  border-color: var(--focus);
  outline-width: 1px;
  outline-offset: 0;
}

.text-input[aria-invalid] {
  border-color: var(--danger);
}

.text-input:disabled {
  opacity: 0.6;
}

.text-input[type='number'] {
  appearance: textfield;
}

.text-input::-webkit-calendar-picker-indicator {
  opacity: 0.4;
}
</style>
