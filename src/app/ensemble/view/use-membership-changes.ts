/**
 * Reports how the ensemble's members differ from the saved connection, and offers actions that update the connection.
 */

import { computed, onScopeDispose, watch, type ComputedRef } from 'vue';
import type { EnsembleMembershipDiff } from '../../connections/contract/connections.ts';
import { markNoticeShownIfFirstTime } from '../../shared/view/base/one-time-notices.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useClusterStore } from './stores/cluster.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { editProfile, toProfileDraft, useProfilesStore } from '../../connections/view/stores/profiles.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';

export interface MembershipChangesState {
  readonly changes: ComputedRef<EnsembleMembershipDiff | undefined>;
  /** A message that lists the server names that cannot be resolved. It is empty if there are none. */
  readonly unresolvedHostsText: ComputedRef<string>;
  /**
   * Opens the connection dialog, and adds a name-to-address mapping for each server name that cannot be resolved. If
   * the servers report the address for a name, that address is filled in.
   */
  readonly editAddressMappings: () => Promise<void>;
  /**
   * Opens the connection dialog with an empty override for the address at which a member was not found. Without such
   * an address, the user adds the member to the connect string.
   */
  readonly enterMemberAddress: (triedAddress: string | undefined) => void;
  /** Saves the ensemble's current members as the connect string. */
  readonly saveCurrentServers: () => Promise<void>;
}

export function useMembershipChanges(connectionId: () => string): MembershipChangesState {
  const { t, count } = useText();
  const connections = useConnectionsStore();
  const profiles = useProfilesStore();
  const cluster = useClusterStore();
  const toasts = useToastsStore();

  const connection = computed(() => connections.byId.get(connectionId()));
  const profile = computed(() => profiles.ofConnection(connection.value));
  // The changes are relative to a saved connection. If the connection is not saved, no changes are reported.
  const changes = computed(() => (profile.value === undefined ? undefined : connection.value?.ensemble));
  const unresolvedHostsText = computed(() => {
    const names = changes.value?.unknownNames ?? [];
    return names.length === 0
      ? ''
      : count('cluster.membership.unresolved', names.length, { names: names.join(t('common.list')) });
  });

  async function editAddressMappings(): Promise<void> {
    try {
      const mappings = await cluster.findMemberAddresses(connectionId());
      if (profile.value === undefined) return;
      const { access } = profile.value;
      editProfile(profile.value, { access: { ...access, addresses: [...access.addresses, ...mappings] } }, true);
    } catch (thrown) {
      toasts.showError(t('cluster.membership.lookupFailed'), thrown, connectionId());
    }
  }

  function enterMemberAddress(name: string | undefined): void {
    if (profile.value === undefined) return;
    const { access } = profile.value;
    const isNew = name !== undefined && access.addresses.every((each) => each.name !== name);
    const addresses = isNew ? [...access.addresses, { name, address: '' }] : access.addresses;
    editProfile(profile.value, { access: { ...access, addresses } }, name !== undefined);
  }

  async function saveCurrentServers(): Promise<void> {
    const connectString = changes.value?.connectString;
    if (profile.value === undefined || connectString == null) return;
    try {
      await profiles.save({ ...toProfileDraft(profile.value), connectString });
      toasts.show(t('cluster.membership.updated'), 'success', undefined, connectionId());
    } catch (thrown) {
      toasts.showError(t('cluster.membership.updateFailed'), thrown, connectionId());
    }
  }

  return { changes, unresolvedHostsText, editAddressMappings, enterMemberAddress, saveCurrentServers };
}

/**
 * Shows a toast if some server names cannot be resolved from this machine. It appears once per connection, and again
 * when the names change.
 */
export function useUnresolvedHostsToast(connectionId: () => string): void {
  const { t } = useText();
  const toasts = useToastsStore();
  const connections = useConnectionsStore();
  const { changes, unresolvedHostsText, editAddressMappings } = useMembershipChanges(connectionId);
  let toastId: number | null = null;
  const dismiss = (): void => {
    if (toastId !== null) toasts.dismiss(toastId);
    toastId = null;
  };
  watch(
    unresolvedHostsText,
    (text) => {
      dismiss();
      const profileId = connections.byId.get(connectionId())?.profileId ?? '';
      if (text === '' || !markNoticeShownIfFirstTime(`names.${profileId}`, (changes.value?.unknownNames ?? []).join()))
        return;
      const action = { label: t('cluster.membership.addOverrides'), run: () => void editAddressMappings() };
      toastId = toasts.showSticky(t('cluster.membership.unresolvedNote', { unknown: text }), action, connectionId());
    },
    { immediate: true },
  );
  onScopeDispose(dismiss);
}
