/** Declares the platform interfaces that connections need besides sockets: Kerberos, kubectl and the home directory. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { SaslLogin } from '#core/client/sasl.ts';
import type { KerberosIdentity, KubeContext, KubeServerGroup } from '../../connections/contract/access-lookups.ts';
import type {
  AccessSettings,
  KerberosLoginSettings,
  KubectlTunnelSettings,
  ProxySettings,
} from '../../connections/contract/access.ts';
import type { ConnectionRoutePrompt } from '../../connections/contract/route-prompts.ts';

export type { KerberosLoginSettings, KerberosIdentity, KubeContext, KubectlTunnelSettings, KubeServerGroup };

/**
 * A question for the user while a route opens, such as an SSH password prompt. The prompt service adds the id and the
 * connection name.
 */
export type RoutePromptRequest = Omit<ConnectionRoutePrompt, 'id' | 'connection'>;

export interface RoutePromptAnswer {
  readonly text: string;
  /** Whether to save the user's answer, such as a password, after the login has succeeded with it. */
  readonly keep: boolean;
}

/**
 * Shows a prompt to the user. The promise never rejects.
 *
 * @param signal Cancels the prompt.
 * @returns null if the user dismisses the prompt or it is cancelled.
 */
export type RoutePrompter = (question: RoutePromptRequest, signal: CancelSignal) => Promise<RoutePromptAnswer | null>;

export interface KerberosLoginProvider {
  /**
   * Creates a SASL login that uses Kerberos.
   *
   * @param foreignNames Whether the servers' host names are valid only in a remote network, such as one behind a
   *   tunnel. If so, the names are used exactly as written, without a DNS lookup.
   */
  login(access: KerberosLoginSettings, foreignNames: boolean): SaslLogin;
  identity(access: KerberosLoginSettings): Promise<KerberosIdentity>;
}

/**
 * Looks up Kubernetes contexts and servers. The methods throw CancelledError, or UsageError with a
 * KubernetesErrorCode.
 */
export interface KubernetesDiscovery {
  /** Returns the settings with an explicit context and namespace, if they use Kubernetes. */
  pinContext(access: AccessSettings): Promise<AccessSettings>;
  contexts(access: KubectlTunnelSettings, signal: CancelSignal): Promise<KubeContext[]>;
  servers(access: KubectlTunnelSettings, signal: CancelSignal, ask: RoutePrompter): Promise<KubeServerGroup[]>;
}

export interface HomeFolderFiles {
  /** Replaces `~` or a leading `~/` with the home directory. Other paths are returned unchanged. */
  expand(path: string): string;
  /** Replaces a leading home directory with `~/`. */
  abbreviate(path: string): string;
  /** @throws UsageError FileFailed if the file cannot be read or is larger than `maxBytes`. */
  read(path: string, maxBytes: number): Promise<Uint8Array>;
}

/** The optional platform interfaces for connections. A host omits those that it does not support. */
export interface ConnectionPlatformAdapters {
  /** The proxy in ALL_PROXY, which is suggested when a direct connection fails. */
  readonly environmentProxy?: ProxySettings | undefined;
  readonly isInContainer?: boolean;
  readonly kerberos?: KerberosLoginProvider;
  readonly kubernetes?: KubernetesDiscovery;
  readonly home?: HomeFolderFiles;
}
