/** Tests which component handles a command when some components are hidden by KeepAlive. */

import { createPinia } from 'pinia';
import { expect, test } from 'vitest';
import { createRenderer, defineComponent, h, KeepAlive, nextTick, ref } from 'vue';
import { useCommandHandler } from '#app/shared/view/components/base/use-command-handler.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';

const ignore = (): void => undefined;
/** A renderer without output, because the test needs only the lifecycle hooks. */
const { createApp } = createRenderer<object, object>({
  createElement: () => ({}),
  createText: () => ({}),
  createComment: () => ({}),
  parentNode: () => ({}),
  nextSibling: () => null,
  insert: ignore,
  remove: ignore,
  setText: ignore,
  setElementText: ignore,
  patchProp: ignore,
});

test('an editor that mounts in a hidden tab handles Save only after its tab is shown', async () => {
  const saved: string[] = [];
  const activeTab = ref<'slow' | 'fast'>('slow');
  const isSlowTabLoaded = ref<boolean>(false);
  const createTab = (name: string, isLoaded: () => boolean) => {
    const editor = defineComponent(() => {
      useCommandHandler('save', () => saved.push(name));
      return () => h('textarea');
    });
    return defineComponent(() => () => h('div', isLoaded() ? [h(editor)] : []));
  };
  const tabs = { slow: createTab('slow', () => isSlowTabLoaded.value), fast: createTab('fast', () => true) };
  const pinia = createPinia();
  const app = createApp(() => h(KeepAlive, null, [h(tabs[activeTab.value])])).use(pinia);
  app.mount({});
  const commands = useCommandsStore(pinia);

  activeTab.value = 'fast';
  await nextTick();
  isSlowTabLoaded.value = true;
  await nextTick();
  commands.run('save');
  activeTab.value = 'slow';
  await nextTick();
  commands.run('save');
  app.unmount();

  expect(saved).toEqual(['fast', 'slow']);
});
