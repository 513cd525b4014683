/** The row of a node's parts has a place for the tools of the part that is shown: what is below belongs to the value. */

import type { InjectionKey, Ref } from 'vue';

export const PART_TOOLS: InjectionKey<Readonly<Ref<HTMLElement | null>>> = Symbol('tools of the part');
