/** In a browser, says what another window or a restart has done to a connection, and keeps its unsaved text to copy. */

import { watch } from 'vue';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { formatAcl } from '#core/model/acl.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { decodeValueAsText } from '#core/values/value-text.ts';
import { useAclStore } from '../../acl/view/stores/acl.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useProfilesStore } from '../../connections/view/stores/profiles.ts';
import { draftKindProviders } from '../../explorer/view/stores/unsaved.ts';
import { flushPendingEdits } from '../../shared/view/base/pending-edits.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { useNodeStore } from '../../znodes/view/stores/node.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';
import { useBrowserAddressStore } from './stores/browser-address.ts';

function listEdits(connectionId: string): { readonly path: string; readonly data: Uint8Array | null }[] {
  flushPendingEdits();
  return useWorkbenchStore()
    .tabsOf(connectionId)
    .flatMap(({ path }) => {
      const value = useNodeStore().doc(connectionId, path)?.draft;
      const acl = useAclStore().doc(connectionId, path)?.draft;
      const others = draftKindProviders.items.map(({ read }) => read({ connectionId, path })?.draft);
      return [
        ...(value ? [{ path, data: value.data }] : []),
        ...(acl ? [{ path, data: encodeUtf8(acl.map(formatAcl).join(',')) }] : []),
        ...others.flatMap((draft) => (draft?.kind === 'children' ? draft.edits : [])),
      ];
    });
}

/** A viewer has no edits to lose, so the page follows its link again, as after a reload. */
async function followLinkAgain(): Promise<void> {
  const { hash } = location;
  await useProfilesStore().load();
  history.replaceState(null, '', location.pathname + hash);
  await useBrowserAddressStore().openCurrent();
}

export function reportOtherWindows(): void {
  const { t } = useText();
  const connections = useConnectionsStore();
  const profiles = useProfilesStore();
  const toasts = useToastsStore();
  const copy = useCopyToClipboard();
  const warn = (...[text, action]: Parameters<typeof toasts.showSticky>) =>
    toasts.showSticky(text, action, undefined, 'warning');

  connections.closed.endedElsewhere.on(({ connectionId, name, profileId }) => {
    if (isViewer() && useWorkbenchStore().shownId === connectionId) {
      followLinkAgain().catch((thrown: unknown) => toasts.showError(t('start.openFailed'), thrown));
      return;
    }
    const edits = listEdits(connectionId);
    // Stopping or deleting a local ensemble closes its connection, and says so itself.
    if (profiles.byId(profileId)?.labId == null || edits.length > 0) {
      const toastId = warn(t('workbench.elsewhere.ended', { name }));
      const isReopened = (): boolean =>
        connections.list.some((each) => each.profileId === profileId && each.connectionId !== connectionId);
      watch(isReopened, () => toasts.dismiss(toastId), { once: true });
    }
    for (const { path, data } of edits) {
      const bytes = data ?? new Uint8Array();
      const run = (): void => void copy(decodeValueAsText(bytes).text ?? bytes.toHex());
      warn(t('workbench.elsewhere.unsaved', { name, path: formatZnodePath(path) }), {
        label: t('workbench.elsewhere.copy'),
        run,
        holdsWork: true,
        isRepeatable: true,
      });
    }
  });
  connections.closed.leftOpen.on(
    ({ name }) => !isViewer() && toasts.show(t('workbench.elsewhere.leftOpen', { name }), 'info'),
  );
  watch(
    () => profiles.profiles,
    (_now, before) => {
      for (const { profileId, name } of isViewer() ? [] : connections.list)
        if (before.some(({ id }) => id === profileId) && profiles.byId(profileId) === undefined)
          warn(t('workbench.elsewhere.removed', { name }));
    },
  );
}
