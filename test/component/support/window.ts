/** Mounts components in happy-dom, with the real stores and services on the fake ensemble of the service harness. */

import { flushPromises, mount } from '@vue/test-utils';
import { getActivePinia } from 'pinia';
import { expect, onTestFinished, vi } from 'vitest';
import { h, type VNode } from 'vue';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import type { CommandName } from '#app/shared/contract/contract.ts';
import UiProviders from '#app/shared/view/components/base/UiProviders.vue';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useDialogsStore, type DialogRequest } from '#app/shared/view/stores/dialogs.ts';
import AppDialogs from '#app/window/view/dialogs/AppDialogs.vue';
import ToastArea from '#app/window/view/ToastArea.vue';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { formatAcl, parseAcl, type Acl } from '#core/model/acl.ts';
import { flushAsyncWork } from '../../unit/app/shared/service/fake-clock.ts';
import { createServiceHarness, type ServiceHarness } from '../../unit/app/shared/service/service-harness.ts';
import { openHarnessWindow } from '../../unit/app/shared/view/harness-window.ts';
import '../../unit/app/shared/view/load-features.ts';
import '#app/window/view/dialogs/register.ts';
import { waitFor } from './controls.ts';

/** Keeps the calls of this name from the backend until `release` is called. */
function holdCalls({ dispatcher }: ServiceHarness, heldName: CommandName) {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  const call = dispatcher.call.bind(dispatcher);
  const spy = vi.spyOn(dispatcher, 'call').mockImplementation(async (...args) => {
    if (args[1] === heldName) await released;
    return call(...args);
  });
  return { release, count: () => spy.mock.calls.filter(([, name]) => name === heldName).length };
}

/** Opens a connection in a window that ends with the test. A Vue warning fails the test. */
export async function openWindow(
  profile: Partial<ProfileDraft> = {},
  options?: Parameters<typeof createServiceHarness>[0],
) {
  const harness = createServiceHarness(options);
  const connectionId = await harness.open(profile);
  onTestFinished(() => localStorage.clear());
  const opening = openHarnessWindow(harness);
  // A late action of the previous test activates that test's stores again, so the components get theirs explicitly.
  const pinia = getActivePinia()!;
  onTestFinished(await opening);
  // A test may end as soon as the server has a write. Its save must still find the stores.
  onTestFinished(flushAsyncWork);
  await Promise.all([useAppStore().start(), useJobsStore().start()]);
  useWorkbenchStore().show(connectionId);

  /** Mounts the dialogs and the notifications, and optionally a view. */
  async function show(view?: () => VNode): Promise<void> {
    const warnings: string[] = [];
    const wrapper = mount(UiProviders, {
      attachTo: document.body,
      slots: { default: () => [view?.(), h(ToastArea), h(AppDialogs)] },
      global: { plugins: [pinia], config: { warnHandler: (text) => void warnings.push(text) } },
    });
    onTestFinished(() => {
      wrapper.unmount();
      expect(warnings).toEqual([]);
    });
    await flushPromises();
  }

  return {
    harness,
    connectionId,
    show,
    async showDialog(request: DialogRequest): Promise<void> {
      await show();
      useDialogsStore().open(request);
      await waitFor(() => expect(document.querySelector('[role=dialog]')).not.toBeNull());
    },
    /** Adds a digest login to the session, and returns its `scheme:id`. */
    async logIn(user: string): Promise<string> {
      await harness.call('connections.addAuth', { connectionId, scheme: 'digest', user, secret: 'pw' });
      return `digest:${(await harness.call('acl.digest', { user, password: 'pw' })).id}`;
    },
    /** Creates a znode with ACL entries such as `world:anyone:r`. */
    create: (path: string, ...acl: string[]) =>
      harness.ensemble.put(
        path,
        '',
        acl.map((entry) => parseAcl(entry) as Acl),
      ),
    readAcl: (path: string): string[] => harness.ensemble.node(path).acl.map(formatAcl),
    holdCalls: (name: CommandName) => holdCalls(harness, name),
  };
}
