import type { InjectionKey, Ref } from 'vue';

/** Provides the element in the bottom panel's tab bar that holds the buttons of the current panel view. */
export const PANEL_ACTIONS_KEY: InjectionKey<Readonly<Ref<HTMLElement | null>>> = Symbol('panel actions');
