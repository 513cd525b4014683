/**
 * The codes of failures: one word each, for programs, logs and whoever writes to us. Each code that the UI can show has a
 * layer and a hint, in `app/service/failure.ts` or in its feature's contract, and a text in every language. A missing
 * one does not compile.
 */

import type { ErrorCodeName } from './error-code.ts';

/** The error codes that the UI can show. */
export type FailureCode = BuiltInFailureCode | FeatureFailureCode;

/** A feature adds the table of its own codes by declaration merging, under its namespace. */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type -- Features add the members.
export interface FeatureFailures {}

type FeatureFailureCode = { [Feature in keyof FeatureFailures]: keyof FeatureFailures[Feature] }[keyof FeatureFailures];

/** The codes of the core and the app, and those that unrelated features share. */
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
