/**
 * Defines Zooscope's error codes, which identify a failure in scripts, logs and bug reports. Each code that the UI can
 * show needs three things: the layer that failed, a hint, and a message in every language. The app or the feature that
 * owns the code declares them. The compiler reports a missing declaration.
 */

import type { ErrorCodeName } from './error-code.ts';

/** The error codes that the UI can show. */
export type FailureCode = BuiltInFailureCode | FeatureFailureCode;

/**
 * The error code tables of all features. Each feature adds its own table by declaration merging, with its namespace as
 * the key.
 */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type -- Features add the members.
export interface FeatureFailures {}

type FeatureFailureCode = { [Feature in keyof FeatureFailures]: keyof FeatureFailures[Feature] }[keyof FeatureFailures];

/** The error codes that belong to the core or the app, or that several unrelated features share. */
export type BuiltInFailureCode =
  | Exclude<ErrorCodeName, 'Ok'>
  | ConnectionCode
  | SshTunnelErrorCode
  | KubernetesErrorCode
  | ProxyErrorCode
  | TlsErrorCode
  | RequestCode
  | LocalServerCode
  | FileCode
  | SecretCode
  | AppCode;

type ConnectionCode =
  | 'Malformed'
  | 'NameNotFound'
  | 'SocketFailed'
  | 'SocketTimeout'
  | 'SpeaksHttp'
  | 'NoSession'
  | 'NotServing'
  | 'ServerSilent'
  | 'Unreachable'
  | 'Closed'
  | 'NoServer'
  | 'NoServers';

/** The error codes of SSH tunnels. */
export type SshTunnelErrorCode =
  | 'NoSsh'
  | 'BadDestination'
  | 'BastionUnknown'
  | 'BastionSilent'
  | 'BastionRefused'
  | 'BastionUnreachable'
  | 'BastionClosed'
  | 'HostKeyChanged'
  | 'HostKeyUnknown'
  | 'HostKeyRefused'
  | 'LoginRefused'
  | 'LoginCancelled'
  | 'TooManyKeys'
  | 'NoCommonAlgorithm'
  | 'BadConfiguration'
  | 'PromptUnavailable'
  | 'ForwardingForbidden'
  | 'ServerRefused'
  | 'ServerUnknown'
  | 'ServerUnreachable'
  | 'TunnelCut'
  | 'TunnelClosed'
  | 'SshFailed'
  | 'NoTunnel'
  | 'NoPrivateFolder';

/** The error codes of connections through kubectl. */
export type KubernetesErrorCode =
  | 'NoKubectl'
  | 'KubeConfig'
  | 'KubeDenied'
  | 'KubeLogin'
  | 'KubeNotFound'
  | 'KubeUnreachable'
  | 'PodUnreachable'
  | 'KubectlFailed';

/** The error codes of connections through a SOCKS5 or HTTP proxy. */
export type ProxyErrorCode =
  'ProxyUnreachable' | 'NotAProxy' | 'ProxyLoginRefused' | 'ProxyForbidden' | 'ProxyServerUnreachable';

export type TlsErrorCode =
  | 'CertificateUntrusted'
  | 'CertificateSelfSigned'
  | 'CertificateName'
  | 'CertificateExpired'
  | 'CertificateNotYetValid'
  | 'CertificateWeak'
  | 'CertificateRefused'
  | 'ClientCertificateNeeded'
  | 'ClientCertificateRefused'
  | 'SpeaksTls'
  | 'SpeaksPlain'
  | 'TlsFile'
  | 'TlsFilePassword'
  | 'TlsVersion'
  | 'TlsCiphers'
  | 'TlsTimeout'
  | 'TlsEnded'
  | 'TlsFailed';

/** The error codes of requests that the client rejects before sending anything. */
type RequestCode =
  | 'BadConnectString'
  | 'BadPath'
  | 'InvalidPath'
  | 'BadTtl'
  | 'BadOptions'
  | 'BadCommandName'
  | 'RequestTooLarge'
  | 'QueueFull'
  | 'ReadWithheld'
  | 'WatchConflict'
  | 'MaskedAcl'
  | 'PreviewUnknown'
  | 'SystemPath'
  | 'RootRefused'
  | 'IntoItself'
  | 'Exists'
  | 'MoveIncomplete'
  | 'NothingWritten'
  | 'PartlyUndone'
  | 'PlanMismatch'
  | 'CountersNotKept'
  | 'TooManyCounterSteps'
  | 'ReadOnlyConnection'
  | 'ViewOnly'
  | 'InvalidParams'
  | 'NotANumber'
  | 'NotLocal'
  | 'FormatFailed'
  | 'BadFormat'
  | 'NotUndoable';

type LocalServerCode = 'PortTaken' | 'LocalServerFailed';

type FileCode =
  | 'BadExport'
  | 'BadPlan'
  | 'BadFileName'
  | 'FileFailed'
  | 'FileExists'
  | 'NotInFile'
  | 'NotConsistent'
  | 'FolderHasExtraFiles'
  | 'TooManyNodes'
  | 'StoreFailed'
  | 'HistoryDamaged'
  | 'NotCopied'
  | 'TransactionTooLarge'
  | 'LogMismatch'
  | 'BadDataDirectory';

type SecretCode =
  | 'NoMd5'
  | 'KerberosFailed'
  | 'DigestForSaslUser'
  | 'SecretsMissing'
  | 'SecretsLocked'
  | 'WrongPassphrase'
  | 'KeychainFailed';

type AppCode =
  | 'TooManyCalls'
  | 'DuplicateCall'
  | 'UnknownCommand'
  | 'TooLarge'
  | 'ConnectionLost'
  | 'Cancelled'
  | 'Bug'
  | 'TooManyConnections'
  | 'UnknownConnection'
  | 'UnknownProfile'
  | 'BadConnectionFile'
  | 'TooManyWatches'
  | 'UnknownWatch'
  | 'TooManyJobs'
  | 'UnknownJob'
  | 'JobRunning'
  | 'NotResumable'
  | 'UnknownOperation'
  | 'TargetUnconfirmed'
  | 'OtherEnsemble';

/** The error codes that appear only in CLI output or in the server log, and never in the UI. */
export type NonUiErrorCode =
  | 'AclNotAccepted'
  | 'AlreadyRunning'
  | 'AmbiguousProfile'
  | 'Interrupted'
  | 'NoQuorum'
  | 'NoFailover'
  | 'NotConfirmed'
  | 'OnlyCopy'
  /** A deletion would read so many large values for its undo that the user must choose first. */
  | 'LargeValues'
  /** The plan of an import or a copy has a write that cannot be made. */
  | 'PlanIncomplete'
  | 'PlaceLost'
  | 'BadRetainCount'
  | 'Busy'
  | 'Config'
  | 'ConfigFile'
  | 'DataDir'
  | 'DataDirLocked'
  | 'Tls'
  | 'Unsupported'
  | 'LogCorrupt'
  | 'LogGap'
  | 'SnapshotCorrupt'
  | 'SnapshotMissing'
  | 'SnapshotUnsupported'
  | 'Misplaced'
  | 'ReadFailed'
  | 'WriteFailed';
