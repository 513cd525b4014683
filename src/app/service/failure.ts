/**
 * Converts thrown errors to Failure values for the UI. A Failure also names the layer that failed and a hint on what to
 * try. Anything that is not a ZooError is reported as a bug.
 */

import { errorMessage } from '../../core/base/thrown.ts';
import type { FailureAdvice, FailureTable } from '../contract/failures.ts';
import type { Hint } from '../contract/hints.ts';
import type { Failure, FailureLayer } from '../contract/shapes.ts';
import { UnsupportedError } from '../../core/model/capabilities.ts';
import type { BuiltInFailureCode, FailureCode } from '../../core/model/failure-codes.ts';
import { KeeperError, UsageError, ZooError, type Reason } from '../../core/model/errors.ts';

interface Row {
  readonly layer: FailureLayer;
  readonly hint: Hint | null;
}

const row = (layer: FailureLayer, hint: Hint | null): Row => ({ layer, hint });

const ROWS: Readonly<Record<BuiltInFailureCode, Row>> = {
  // Server errors.
  NoNode: row('node', 'hint.refresh'),
  NodeExists: row('node', 'hint.chooseOtherName'),
  NotEmpty: row('node', 'hint.children'),
  BadVersion: row('node', 'hint.compare'),
  NoChildrenForEphemerals: row('node', 'hint.checkPath'),
  QuotaExceeded: row('node', 'hint.quota'),
  NoAuth: row('permission', 'hint.addAuth'),
  InvalidAcl: row('request', 'hint.checkAcl'),
  AuthFailed: row('auth', 'hint.checkCredentials'),
  SessionClosedRequireSaslAuth: row('auth', 'hint.checkCredentials'),
  SessionExpired: row('session', 'hint.reopen'),
  UnknownSession: row('session', 'hint.reopen'),
  SessionMoved: row('session', 'hint.retry'),
  NotReadOnly: row('session', 'hint.noQuorum'),
  EphemeralOnLocalSession: row('session', null),
  Unimplemented: row('request', 'hint.olderServer'),
  ReconfigDisabled: row('request', 'hint.olderServer'),
  MarshallingError: row('request', 'hint.olderServer'),
  BadArguments: row('request', 'hint.checkPath'),
  NoWatcher: row('request', 'hint.refresh'),
  ThrottledOp: row('request', 'hint.later'),
  OperationTimeout: row('session', 'hint.lookThenRetry'),
  RequestTimeout: row('session', 'hint.lookThenRetry'),
  SystemError: row('request', 'hint.later'),
  RuntimeInconsistency: row('request', 'hint.retry'),
  DataInconsistency: row('request', null),
  NewConfigNoQuorum: row('request', 'hint.checkServer'),
  ReconfigInProgress: row('request', 'hint.later'),
  ApiError: row('request', null),
  InvalidCallback: row('request', null),
  // Connection and session errors.
  ConnectionLoss: row('socket', 'hint.lookThenRetry'),
  Malformed: row('session', 'hint.checkServer'),
  NameNotFound: row('name', 'hint.checkName'),
  SocketFailed: row('socket', 'hint.checkPort'),
  SocketTimeout: row('socket', 'hint.checkPort'),
  SpeaksHttp: row('socket', 'hint.clientPort'),
  NoSession: row('session', 'hint.checkServer'),
  NotServing: row('session', 'hint.notServing'),
  ServerSilent: row('session', 'hint.checkServer'),
  NoServer: row('session', 'hint.later'),
  NoServers: row('request', 'hint.checkConnectString'),
  // SSH errors. They have no hint, because their messages already say what to do.
  NoSsh: row('tunnel', null),
  BadDestination: row('tunnel', null),
  BastionUnknown: row('tunnel', null),
  BastionSilent: row('tunnel', null),
  BastionRefused: row('tunnel', null),
  BastionUnreachable: row('tunnel', null),
  BastionClosed: row('tunnel', null),
  HostKeyChanged: row('tunnel', null),
  HostKeyUnknown: row('tunnel', null),
  HostKeyRefused: row('tunnel', null),
  LoginRefused: row('tunnel', null),
  LoginCancelled: row('tunnel', null),
  TooManyKeys: row('tunnel', null),
  NoCommonAlgorithm: row('tunnel', null),
  BadConfiguration: row('tunnel', null),
  NobodyToAsk: row('tunnel', null),
  ForwardingForbidden: row('tunnel', null),
  ServerRefused: row('tunnel', null),
  ServerUnknown: row('tunnel', null),
  ServerUnreachable: row('tunnel', null),
  TunnelCut: row('tunnel', null),
  TunnelClosed: row('tunnel', null),
  SshFailed: row('tunnel', null),
  NoTunnel: row('tunnel', null),
  NoPrivateFolder: row('tunnel', null),
  // Kubernetes errors. Their messages also say what to do.
  NoKubectl: row('kubernetes', null),
  KubeConfig: row('kubernetes', null),
  KubeDenied: row('kubernetes', null),
  KubeNotFound: row('kubernetes', null),
  KubeUnreachable: row('kubernetes', null),
  PodUnreachable: row('kubernetes', null),
  KubectlFailed: row('kubernetes', null),
  // TLS errors.
  CertificateUntrusted: row('tls', 'hint.trust'),
  CertificateSelfSigned: row('tls', 'hint.trust'),
  CertificateName: row('tls', 'hint.certificateName'),
  CertificateExpired: row('tls', 'hint.certificateDates'),
  CertificateNotYetValid: row('tls', 'hint.certificateDates'),
  CertificateRefused: row('tls', 'hint.serverTls'),
  ClientCertificateNeeded: row('tls', 'hint.clientCertificate'),
  ClientCertificateRefused: row('tls', 'hint.clientCertificate'),
  SpeaksTls: row('tls', 'hint.otherKind'),
  SpeaksPlain: row('tls', 'hint.otherKind'),
  TlsFile: row('tls', 'hint.tlsFields'),
  TlsFilePassword: row('tls', 'hint.tlsFile'),
  TlsVersion: row('tls', 'hint.serverTls'),
  TlsCiphers: row('tls', 'hint.serverTls'),
  TlsTimeout: row('tls', 'hint.serverTls'),
  TlsEnded: row('tls', 'hint.serverTls'),
  TlsFailed: row('tls', 'hint.serverTls'),
  // Errors that the app itself raises.
  BadConnectString: row('request', 'hint.checkConnectString'),
  BadPath: row('request', 'hint.checkPath'),
  InvalidPath: row('request', 'hint.checkPath'),
  RequestTooLarge: row('request', 'hint.tooBig'),
  QueueFull: row('request', 'hint.later'),
  TooManyCalls: row('app', 'hint.later'),
  WatchConflict: row('request', 'hint.olderServer'),
  TooManyWatches: row('app', null),
  TooManyConnections: row('app', null),
  NotANumber: row('node', 'hint.checkPath'),
  NotLocal: row('request', null),
  Closed: row('session', 'hint.reopen'),
  UnknownConnection: row('app', 'hint.reopen'),
  UnknownProfile: row('app', null),
  SecretsMissing: row('auth', null),
  NoMd5: row('auth', null),
  KerberosFailed: row('auth', null),
  BadConnectionFile: row('request', null),
  UnknownWatch: row('app', null),
  PortTaken: row('request', null),
  PreviewUnknown: row('request', 'hint.newPreview'),
  MaskedAcl: row('permission', 'hint.addAuth'),
  BadTtl: row('request', null),
  BadOptions: row('request', null),
  BadWord: row('request', null),
  DuplicateCall: row('app', 'hint.report'),
  InvalidParams: row('request', null),
  UnknownCommand: row('app', 'hint.report'),
  TooLarge: row('request', null),
  ConnectionLost: row('app', 'hint.appLost'),
  Cancelled: row('app', null),
  Bug: row('app', 'hint.report'),
  ReadOnlyConnection: row('permission', 'hint.readOnlyConnection'),
  LocalServerFailed: row('app', 'hint.localServer'),
  StoreFailed: row('app', null),
  SecretsLocked: row('app', null),
  WrongPassphrase: row('app', null),
  KeychainFailed: row('app', 'hint.keepOtherwise'),
  // Errors from files, jobs and the journal.
  BadExport: row('request', 'hint.checkFile'),
  BadFileName: row('request', 'hint.checkFile'),
  FileFailed: row('app', 'hint.checkDisk'),
  FileExists: row('request', 'hint.chooseOtherName'),
  Unreachable: row('socket', 'hint.checkServer'),
  BadDataDirectory: row('request', 'hint.dataDir'),
  NotInFile: row('request', 'hint.checkFile'),
  TooManyNodes: row('request', null),
  NotCopied: row('request', null),
  TooLargeAtOnce: row('request', null),
  Exists: row('node', 'hint.otherPolicy'),
  MoveIncomplete: row('node', 'hint.otherPolicy'),
  SystemPath: row('request', 'hint.checkPath'),
  RootRefused: row('request', 'hint.checkPath'),
  IntoItself: row('request', 'hint.checkPath'),
  LogMismatch: row('app', null),
  TooManyJobs: row('app', 'hint.later'),
  UnknownJob: row('app', null),
  JobRuns: row('app', null),
  NotResumable: row('app', null),
  UnknownOperation: row('app', null),
  OtherEnsemble: row('request', null),
  HistoryDamaged: row('app', null),
  NotUndoable: row('request', null),
};

/** Reasons that allow a more specific hint than their error code. */
const ROWS_OF_REASONS: Readonly<Record<string, Row>> = {
  'reason.file.missing': row('request', 'hint.otherFile'),
  'reason.file.path': row('request', 'hint.otherFile'),
  'reason.file.folder': row('request', 'hint.otherFile'),
  'reason.file.windowsName': row('request', 'hint.otherFile'),
  'reason.file.device': row('request', 'hint.otherFile'),
  'reason.file.right': row('request', 'hint.fileRights'),
  'reason.ancestorAclUnknown': row('permission', 'hint.chooseAcl'),
  'reason.noParent': row('node', 'hint.makeParent'),
};

/**
 * The fallback for codes that are not listed above, such as those of newer servers or those used only outside the UI.
 */
const BY_KIND: Readonly<Record<ZooError['kind'], Row>> = {
  answer: row('request', null),
  usage: row('request', null),
  weather: row('session', 'hint.retry'),
  cancelled: row('app', null),
};

const adviceByCode = new Map<string, FailureAdvice>(Object.entries(ROWS));

/** Adds the codes of a feature. The tables are constants, so every backend in the process may register them again. */
export function registerFailures(table: FailureTable): void {
  for (const [code, advice] of Object.entries(table)) {
    if ((adviceByCode.get(code) ?? advice) !== advice) throw new Error(`The failure code ${code} is already in use.`);
    adviceByCode.set(code, advice);
  }
}

/**
 * Converts an error to a Failure that can be sent to the UI.
 *
 * @param error Any thrown value.
 * @param path The affected znode. Used only if the error has no path of its own.
 */
export function toFailure(error: unknown, path: string | null = null): Failure {
  if (!(error instanceof ZooError)) return bugFailure(error, path);
  const reason = error instanceof UsageError || error instanceof UnsupportedError ? error.reason : null;
  const { layer, hint } = ROWS_OF_REASONS[reason?.key ?? ''] ?? rowOf(error.code) ?? BY_KIND[error.kind];
  return {
    kind: error.kind,
    code: error.code,
    message: error.message,
    layer,
    // A request that certainly had no effect can be retried without checking first. An unsupported request needs no
    // hint, because its reason already says what is required.
    hint:
      error instanceof UnsupportedError ? null : hint === 'hint.lookThenRetry' && error.retrySafe ? 'hint.retry' : hint,
    path: error instanceof KeeperError && error.path !== null ? error.path : path,
    retrySafe: error.retrySafe,
    ...(reason === null ? {} : { reason }),
  };
}

/**
 * Creates a Failure without a thrown error, for example when the dispatcher rejects a call or a check finds a problem.
 *
 * @param reason The translatable form of the message.
 */
export function makeFailure(
  kind: Failure['kind'],
  code: FailureCode,
  message: string,
  path: string | null = null,
  reason: Reason | null = null,
): Failure {
  const { layer, hint } = rowOf(code) ?? BY_KIND.usage;
  return {
    kind,
    code,
    message,
    layer,
    hint,
    path,
    retrySafe: kind === 'denied' || kind === 'usage',
    ...(reason === null ? {} : { reason }),
  };
}

const rowOf = (code: string): FailureAdvice | undefined => adviceByCode.get(code);

function bugFailure(error: unknown, path: string | null): Failure {
  const name = error instanceof Error ? error.name : 'Unknown';
  const message = errorMessage(error);
  return {
    kind: 'bug',
    code: 'Bug',
    message: `${name}: ${message}`,
    layer: 'app',
    hint: 'hint.report',
    path,
    retrySafe: false,
  };
}
