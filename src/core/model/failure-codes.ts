/**
 * Defines Zooscope's error codes, which identify a failure in scripts, logs and bug reports. Each code that the UI can
 * show needs a layer, a hint and a message in every language. The app or the owning feature declares these, and the
 * compiler reports any that are missing.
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
  | 'NobodyToAsk'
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
  'NoKubectl' | 'KubeConfig' | 'KubeDenied' | 'KubeNotFound' | 'KubeUnreachable' | 'PodUnreachable' | 'KubectlFailed';

export type TlsErrorCode =
  | 'CertificateUntrusted'
  | 'CertificateSelfSigned'
  | 'CertificateName'
  | 'CertificateExpired'
  | 'CertificateNotYetValid'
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
  | 'BadWord'
  | 'RequestTooLarge'
  | 'QueueFull'
  | 'WatchConflict'
  | 'MaskedAcl'
  | 'PreviewUnknown'
  | 'SystemPath'
  | 'RootRefused'
  | 'IntoItself'
  | 'Exists'
  | 'MoveIncomplete'
  | 'ReadOnlyConnection'
  | 'InvalidParams'
  | 'NotANumber'
  | 'NotLocal'
  | 'NotUndoable';

type LocalServerCode = 'PortTaken' | 'LocalServerFailed';

type FileCode =
  | 'BadExport'
  | 'BadFileName'
  | 'FileFailed'
  | 'FileExists'
  | 'NotInFile'
  | 'TooManyNodes'
  | 'StoreFailed'
  | 'HistoryDamaged'
  | 'NotCopied'
  | 'TooLargeAtOnce'
  | 'LogMismatch'
  | 'BadDataDirectory';

type SecretCode =
  'NoMd5' | 'KerberosFailed' | 'SecretsMissing' | 'SecretsLocked' | 'WrongPassphrase' | 'KeychainFailed';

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
  | 'JobRuns'
  | 'NotResumable'
  | 'UnknownOperation'
  | 'OtherEnsemble';

/** The error codes that appear only in CLI output or in the server log, and never in the UI. */
export type NonUiErrorCode =
  | 'AlreadyRunning'
  | 'AmbiguousProfile'
  | 'BadOption'
  | 'Interrupted'
  | 'NoQuorum'
  | 'NotConfirmed'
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

/**
 * Error codes that features own, but that the released types of `zooscope/client` include. The library has no features,
 * so a program that compares `error.code` with one of these would no longer compile without this list. Do not add to it.
 */
export type ReleasedFeatureErrorCode =
  | 'BadLabId'
  | 'BadLabScript'
  | 'BadSampleTree'
  | 'ClientsUnknown'
  | 'EnsembleDirectory'
  | 'KindsUnknown'
  | 'LabRuns'
  | 'LabStepFailed'
  | 'NameMismatch'
  | 'NoFreePort'
  | 'NoJava'
  | 'NoSuchMoment'
  | 'NoZooKeeper'
  | 'NothingToPutBack'
  | 'TooManyLabs'
  | 'TooManyParticipants'
  | 'UnknownLab';
