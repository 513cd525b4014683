/** Tells a component about the editor group that contains it. */

import { computed, inject, type InjectionKey, type Ref } from 'vue';

export interface EditorGroupContext {
  /** The connection of the group's active tab. It is null outside a group. */
  readonly connectionId: Readonly<Ref<string | null>>;
  readonly connectionName: Readonly<Ref<string>>;
  /** Whether commands and shortcuts go to this group. */
  readonly isFocused: Readonly<Ref<boolean>>;
  /** Whether the two groups have tabs of different connections. A view that writes must then name its connection. */
  readonly showsConnection: Readonly<Ref<boolean>>;
}

export const EDITOR_GROUP_KEY: InjectionKey<EditorGroupContext> = Symbol('editor group');

const OUTSIDE_ANY_GROUP: EditorGroupContext = {
  connectionId: computed(() => null),
  connectionName: computed(() => ''),
  isFocused: computed(() => true),
  showsConnection: computed(() => false),
};

export const useEditorGroup = (): EditorGroupContext => inject(EDITOR_GROUP_KEY, OUTSIDE_ANY_GROUP);

/** Returns a function that adds the connection's name to the label of a region that both groups could show. */
export function useRegionLabel(): (label: string) => string {
  const { connectionName, showsConnection } = useEditorGroup();
  return (label) => (showsConnection.value ? `${label} (${connectionName.value})` : label);
}
