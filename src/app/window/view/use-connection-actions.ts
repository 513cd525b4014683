/** The actions on an open connection. Its tab's menu and the commands share them. */

import { Copy, Lock, Pencil, RotateCw } from '@lucide/vue';
import type { Component } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { editProfile, useProfilesStore } from '../../connections/view/stores/profiles.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useEndSession } from './use-end-session.ts';

export const CONNECTION_COMMANDS = [
  'editConnection',
  'reopenConnection',
  'lockConnection',
  'copyConnectionString',
] as const;

interface ConnectionAction {
  readonly icon: Component;
  readonly isEnabled: (connection: ConnectionState) => boolean;
  readonly run: (connection: ConnectionState) => unknown;
}

const isLive = ({ source }: ConnectionState): boolean => source === undefined;

/** Whether a connection accepts writes although it is production, or is normally read-only. */
export const isUnlocked = (connection: ConnectionState): boolean =>
  isLive(connection) &&
  !connection.readOnly &&
  (connection.environment === 'production' || connection.writableUntilMs !== undefined);

export function useConnectionActions(): Record<(typeof CONNECTION_COMMANDS)[number], ConnectionAction> {
  const { t } = useText();
  const connections = useConnectionsStore();
  const profiles = useProfilesStore();
  const toasts = useToastsStore();
  const endSession = useEndSession();
  const copyText = useCopyToClipboard();
  const hasProfile = ({ profileId }: ConnectionState): boolean => profiles.byId(profileId) !== undefined;

  return {
    editConnection: {
      icon: Pencil,
      isEnabled: hasProfile,
      run({ profileId }) {
        const profile = profiles.byId(profileId);
        if (profile !== undefined) editProfile(profile);
      },
    },
    reopenConnection: {
      icon: RotateCw,
      isEnabled: isLive,
      run: ({ connectionId, replaced }) =>
        endSession.renew(connectionId, { isForced: true, checksTarget: replaced !== true }),
    },
    lockConnection: {
      icon: Lock,
      isEnabled: isUnlocked,
      run: ({ connectionId }) =>
        connections
          .allowWrites(connectionId, false)
          .catch((thrown: unknown) => toasts.showError(t('connection.permit.failed'), thrown)),
    },
    copyConnectionString: {
      icon: Copy,
      isEnabled: isLive,
      run: (connection) => copyText(profiles.getConnectString(connection)),
    },
  };
}
