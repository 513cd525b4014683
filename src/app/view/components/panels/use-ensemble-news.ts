/**
 * Reports how the ensemble's members differ from the saved connection, and offers actions that update the connection.
 */

import { computed, onScopeDispose, watch, type ComputedRef } from 'vue';
import type { EnsembleNews } from '../../../contract/connections.ts';
import { sayOnce } from '../../base/said-once.ts';
import { useText } from '../../i18n/use-text.ts';
import { useClusterStore } from '../../stores/cluster.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useDialogsStore } from '../../stores/dialogs.ts';
import { draftOf, useProfilesStore } from '../../stores/profiles.ts';
import { useToastsStore } from '../../stores/toasts.ts';

export interface EnsembleNewsUse {
  readonly news: ComputedRef<EnsembleNews | undefined>;
  /** A message that lists the server names that cannot be resolved. It is empty if there are none. */
  readonly unknown: ComputedRef<string>;
  /**
   * Opens the connection dialog with an address mapping for each unresolved name. The address is prefilled if the
   * servers report it.
   */
  readonly enterAddresses: () => Promise<void>;
  /** Saves the ensemble's current members as the connect string. */
  readonly takeOver: () => Promise<void>;
}

export function useEnsembleNews(connectionId: () => string): EnsembleNewsUse {
  const { t, count } = useText();
  const connections = useConnectionsStore();
  const profiles = useProfilesStore();
  const cluster = useClusterStore();
  const dialogs = useDialogsStore();
  const toasts = useToastsStore();

  const connection = computed(() => connections.byId.get(connectionId()));
  const profile = computed(() => profiles.byId(connection.value?.profileId ?? ''));
  // Without a saved connection, there is nothing to compare with or to update.
  const news = computed(() => (profile.value === undefined ? undefined : connection.value?.ensemble));
  const unknown = computed(() => {
    const names = news.value?.unknownNames ?? [];
    return names.length === 0
      ? ''
      : count('panels.clusterPanel.news.unknown', names.length, { names: names.join(t('common.list')) });
  });

  async function enterAddresses(): Promise<void> {
    try {
      const places = await cluster.places(connectionId());
      if (profile.value === undefined) return;
      const { access } = profile.value;
      dialogs.editProfile(profile.value, { access: { ...access, addresses: [...access.addresses, ...places] } }, true);
    } catch (thrown) {
      toasts.fail(t('panels.clusterPanel.news.enterFailed'), thrown, connectionId());
    }
  }

  async function takeOver(): Promise<void> {
    const connectString = news.value?.connectString;
    if (profile.value === undefined || connectString == null) return;
    try {
      await profiles.save({ ...draftOf(profile.value), connectString });
      toasts.say(t('panels.clusterPanel.news.takenOver'), 'success', undefined, connectionId());
    } catch (thrown) {
      toasts.fail(t('panels.clusterPanel.news.takeOverFailed'), thrown, connectionId());
    }
  }

  return { news, unknown, enterAddresses, takeOver };
}

/**
 * Shows a toast if some server names cannot be resolved from this machine. It appears once per connection, and again
 * when the names change.
 */
export function useUnknownNamesNote(connectionId: () => string): void {
  const { t } = useText();
  const toasts = useToastsStore();
  const connections = useConnectionsStore();
  const { news, unknown, enterAddresses } = useEnsembleNews(connectionId);
  let shown: number | null = null;
  const dismiss = (): void => {
    if (shown !== null) toasts.dismiss(shown);
    shown = null;
  };
  watch(
    unknown,
    (text) => {
      dismiss();
      const profileId = connections.byId.get(connectionId())?.profileId ?? '';
      if (text === '' || !sayOnce(`names.${profileId}`, (news.value?.unknownNames ?? []).join())) return;
      const action = { label: t('panels.clusterPanel.news.enter'), run: () => void enterAddresses() };
      shown = toasts.note(t('panels.clusterPanel.news.unknownNote', { unknown: text }), action, connectionId());
    },
    { immediate: true },
  );
  onScopeDispose(dismiss);
}
