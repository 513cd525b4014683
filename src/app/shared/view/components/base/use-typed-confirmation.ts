/** Decides whether the user has confirmed a write in production by typing a name. */

import { computed, ref, watch } from 'vue';
import { matchesTypedZnodeName } from '#core/values/readable-names.ts';

export interface NameToConfirm {
  /** The name of the znode or the connection that the user must type. */
  readonly name: string;
  readonly connectionName: string;
}

/** @param getName Returns undefined while no confirmation is needed. An answer never outlives its question. */
export function useTypedConfirmation(getName: () => NameToConfirm | undefined) {
  const typedName = ref<string>('');
  const name = computed(() => getName()?.name);
  watch(name, () => (typedName.value = ''));
  const isConfirmed = computed(() => name.value === undefined || matchesTypedZnodeName(typedName.value, name.value));
  return { typedName, isConfirmed };
}
