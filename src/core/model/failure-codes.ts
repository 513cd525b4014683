/**
 * The codes of failures: one word each, for programs, logs and whoever writes to us. `services/failure.ts` has a layer
 * and a hint for each that the window can meet, and every language a text: one that is missing does not compile.
 */

import type { ErrorCodeName } from './error-code.ts';

/** What the window can meet. */
export type FailureCode =
  | Exclude<ErrorCodeName, 'Ok'>
  | ConnectionCode
  | TunnelCode
  | KubernetesCode
  | TlsCode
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

/** Of the way through an SSH host (platform/way/ssh). */
export type TunnelCode =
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

/** Of the way into a cluster (platform/way/kubernetes). */
export type KubernetesCode =
  'NoKubectl' | 'KubeConfig' | 'KubeDenied' | 'KubeNotFound' | 'KubeUnreachable' | 'PodUnreachable' | 'KubectlFailed';

/** Of TLS (platform/way/tls). */
export type TlsCode =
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

/** Refused here, before anything was sent. */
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
  | 'NameMismatch'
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
  | 'KindsUnknown'
  | 'ClientsUnknown'
  | 'NotUndoable';

type LocalServerCode =
  | 'BadLabScript'
  | 'LabStepFailed'
  | 'UnknownLab'
  | 'BadLabId'
  | 'TooManyLabs'
  | 'LabRuns'
  | 'PortTaken'
  | 'NoFreePort'
  | 'NoZooKeeper'
  | 'NoJava'
  | 'EnsembleDirectory'
  | 'LocalServerFailed'
  | 'BadSampleTree';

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
  | 'BadDataDirectory'
  | 'NoSuchMoment'
  | 'NothingToPutBack';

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
  | 'TooManyParticipants'
  | 'TooManyJobs'
  | 'UnknownJob'
  | 'JobRuns'
  | 'NotResumable'
  | 'UnknownOperation'
  | 'OtherEnsemble';

/** Said on the command line or in the log of a server, and never in the window. */
export type OutsideCode =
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
