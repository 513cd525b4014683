/**
 * The injection key of the element in the node view's tab bar that holds the active tab's toolbar. This leaves the area
 * below the tab bar for the value.
 */

import type { InjectionKey, Ref } from 'vue';

export const NODE_TAB_TOOLBAR_KEY: InjectionKey<Readonly<Ref<HTMLElement | null>>> = Symbol('tools of the part');
