/** Replaces child components by name. Unlike `vi.mock`, this does not need a fresh copy of every module. */

import { config } from '@vue/test-utils';
import { afterAll, beforeAll } from 'vitest';
import type { Component } from 'vue';

/** Call it at the top of a test file. The stubs apply to all its tests. */
export function stubComponents(stubs: Readonly<Record<string, Component>>): void {
  const usual = config.global.stubs;
  beforeAll(() => void (config.global.stubs = { ...usual, ...stubs }));
  afterAll(() => void (config.global.stubs = usual));
}
