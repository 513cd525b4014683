/**
 * Converts thrown errors to Failure values for the UI. A Failure also names the layer that failed and a hint on what to
 * try. Anything that is not a ZooError is reported as a bug.
 */

import { InvariantError } from '#core/base/invariant.ts';
import { getErrorMessage } from '#core/base/error-info.ts';
import { toTextFields, type MessageText } from '#core/base/keyed-message.ts';
import type { FailureAdvice, FailureAdviceByCode } from '../contract/failures.ts';
import type { FailureHintKey } from '../contract/hints.ts';
import type { Failure, FailureLayer } from '../contract/shapes.ts';
import { UnsupportedError } from '#core/model/capabilities.ts';
import type { BuiltInFailureCode, FailureCode } from '#core/model/failure-codes.ts';
import { KeeperError, UsageError, ZooError, type ErrorCategory, type TranslatableMessage } from '#core/model/errors.ts';
import { isSaslMechanismRefusal } from '#core/model/sasl-refusal.ts';

interface BuiltInAdvice {
  readonly layer: FailureLayer;
  readonly hint: FailureHintKey | null;
}

const advice = (layer: FailureLayer, hint: FailureHintKey | null): BuiltInAdvice => ({ layer, hint });

const ADVICE_BY_CODE: Readonly<Record<BuiltInFailureCode, BuiltInAdvice>> = {
  // Server errors.
  NoNode: advice('node', 'hint.refresh'),
  NodeExists: advice('node', 'hint.chooseOtherName'),
  NotEmpty: advice('node', 'hint.children'),
  BadVersion: advice('node', 'hint.compare'),
  NoChildrenForEphemerals: advice('node', 'hint.checkPath'),
  QuotaExceeded: advice('node', 'hint.quota'),
  NoAuth: advice('permission', 'hint.addAuth'),
  InvalidAcl: advice('request', 'hint.checkAcl'),
  AuthFailed: advice('auth', 'hint.checkCredentials'),
  SessionClosedRequireSaslAuth: advice('auth', 'hint.useSasl'),
  SessionExpired: advice('session', 'hint.reopen'),
  UnknownSession: advice('session', 'hint.reopen'),
  SessionMoved: advice('session', 'hint.retry'),
  NotReadOnly: advice('session', 'hint.noQuorum'),
  EphemeralOnLocalSession: advice('session', null),
  Unimplemented: advice('request', 'hint.olderServer'),
  ReconfigDisabled: advice('request', 'hint.olderServer'),
  MarshallingError: advice('request', 'hint.olderServer'),
  BadArguments: advice('request', 'hint.checkPath'),
  NoWatcher: advice('request', 'hint.refresh'),
  ThrottledOp: advice('request', 'hint.later'),
  OperationTimeout: advice('session', 'hint.lookThenRetry'),
  RequestTimeout: advice('session', 'hint.lookThenRetry'),
  SystemError: advice('request', 'hint.later'),
  RuntimeInconsistency: advice('request', 'hint.retry'),
  DataInconsistency: advice('request', null),
  NewConfigNoQuorum: advice('request', 'hint.checkServer'),
  ReconfigInProgress: advice('request', 'hint.later'),
  ApiError: advice('request', null),
  InvalidCallback: advice('request', null),
  // Connection and session errors.
  ConnectionLoss: advice('socket', 'hint.lookThenRetry'),
  Malformed: advice('session', 'hint.checkServer'),
  NameNotFound: advice('name', 'hint.checkName'),
  SocketFailed: advice('socket', 'hint.checkPort'),
  SocketTimeout: advice('socket', 'hint.checkPort'),
  SpeaksHttp: advice('socket', 'hint.clientPort'),
  NoSession: advice('session', 'hint.checkServer'),
  NotServing: advice('session', 'hint.notServing'),
  ServerSilent: advice('session', 'hint.checkServer'),
  NoServer: advice('session', 'hint.later'),
  NoServers: advice('request', 'hint.checkConnectString'),
  // SSH errors. They have no hint, because their messages already say what to do.
  NoSsh: advice('tunnel', null),
  BadDestination: advice('tunnel', null),
  BastionUnknown: advice('tunnel', null),
  BastionSilent: advice('tunnel', null),
  BastionRefused: advice('tunnel', null),
  BastionUnreachable: advice('tunnel', null),
  BastionClosed: advice('tunnel', null),
  HostKeyChanged: advice('tunnel', null),
  HostKeyUnknown: advice('tunnel', null),
  HostKeyRefused: advice('tunnel', null),
  LoginRefused: advice('tunnel', null),
  LoginCancelled: advice('tunnel', null),
  TooManyKeys: advice('tunnel', null),
  NoCommonAlgorithm: advice('tunnel', null),
  BadConfiguration: advice('tunnel', null),
  PromptUnavailable: advice('tunnel', null),
  ForwardingForbidden: advice('tunnel', null),
  ServerRefused: advice('tunnel', null),
  ServerUnknown: advice('tunnel', null),
  ServerUnreachable: advice('tunnel', null),
  TunnelCut: advice('tunnel', null),
  TunnelClosed: advice('tunnel', null),
  SshFailed: advice('tunnel', null),
  NoTunnel: advice('tunnel', null),
  NoPrivateFolder: advice('tunnel', null),
  // Kubernetes errors. They have no hint, because their messages already say what to do.
  NoKubectl: advice('kubernetes', null),
  KubeConfig: advice('kubernetes', null),
  KubeDenied: advice('kubernetes', null),
  KubeLogin: advice('kubernetes', null),
  KubeNotFound: advice('kubernetes', null),
  KubeUnreachable: advice('kubernetes', null),
  PodUnreachable: advice('kubernetes', null),
  KubectlFailed: advice('kubernetes', null),
  // Proxy errors. They have no hint, because their messages already say what to do.
  ProxyUnreachable: advice('proxy', null),
  NotAProxy: advice('proxy', null),
  ProxyLoginRefused: advice('proxy', null),
  ProxyForbidden: advice('socket', null),
  ProxyServerUnreachable: advice('socket', null),
  // TLS errors.
  CertificateUntrusted: advice('tls', 'hint.trust'),
  CertificateSelfSigned: advice('tls', 'hint.trust'),
  CertificateName: advice('tls', 'hint.certificateName'),
  CertificateExpired: advice('tls', 'hint.certificateDates'),
  CertificateNotYetValid: advice('tls', 'hint.certificateDates'),
  CertificateWeak: advice('tls', null),
  CertificateRefused: advice('tls', 'hint.serverTls'),
  ClientCertificateNeeded: advice('tls', 'hint.clientCertificate'),
  ClientCertificateRefused: advice('tls', 'hint.clientCertificate'),
  SpeaksTls: advice('tls', 'hint.otherKind'),
  SpeaksPlain: advice('tls', 'hint.otherKind'),
  TlsFile: advice('tls', 'hint.tlsFields'),
  TlsFilePassword: advice('tls', 'hint.tlsFile'),
  TlsVersion: advice('tls', 'hint.serverTls'),
  TlsCiphers: advice('tls', 'hint.serverTls'),
  TlsTimeout: advice('tls', 'hint.serverTls'),
  TlsEnded: advice('tls', 'hint.serverTls'),
  TlsFailed: advice('tls', 'hint.serverTls'),
  // Errors that the app itself raises.
  BadConnectString: advice('request', 'hint.checkConnectString'),
  BadPath: advice('request', 'hint.checkPath'),
  InvalidPath: advice('request', 'hint.checkPath'),
  RequestTooLarge: advice('request', 'hint.tooBig'),
  QueueFull: advice('request', 'hint.later'),
  ReadWithheld: advice('app', null),
  ViewOnly: advice('app', null),
  TooManyCalls: advice('app', 'hint.later'),
  WatchConflict: advice('request', 'hint.olderServer'),
  TooManyWatches: advice('app', null),
  TooManyConnections: advice('app', null),
  NotANumber: advice('node', 'hint.checkPath'),
  FormatFailed: advice('app', null),
  BadFormat: advice('app', null),
  NotLocal: advice('request', null),
  Closed: advice('session', 'hint.reopen'),
  UnknownConnection: advice('app', 'hint.reopen'),
  UnknownProfile: advice('app', null),
  DigestForSaslUser: advice('auth', 'hint.useSasl'),
  SecretsMissing: advice('auth', null),
  NoMd5: advice('auth', null),
  KerberosFailed: advice('auth', null),
  BadConnectionFile: advice('request', null),
  UnknownWatch: advice('app', null),
  PortTaken: advice('request', null),
  PreviewUnknown: advice('request', 'hint.newPreview'),
  MaskedAcl: advice('permission', 'hint.addAuth'),
  BadTtl: advice('request', null),
  BadOptions: advice('request', null),
  BadCommandName: advice('request', null),
  DuplicateCall: advice('app', 'hint.report'),
  InvalidParams: advice('request', null),
  UnknownCommand: advice('app', 'hint.report'),
  TooLarge: advice('request', null),
  ConnectionLost: advice('app', 'hint.appLost'),
  Cancelled: advice('app', null),
  Bug: advice('app', 'hint.report'),
  ReadOnlyConnection: advice('permission', 'hint.readOnlyConnection'),
  LocalServerFailed: advice('app', 'hint.localServer'),
  StoreFailed: advice('app', null),
  SecretsLocked: advice('app', null),
  WrongPassphrase: advice('app', null),
  KeychainFailed: advice('app', 'hint.keepOtherwise'),
  // Errors from files, jobs and the journal.
  BadExport: advice('request', 'hint.checkFile'),
  BadFileName: advice('request', 'hint.checkFile'),
  FileFailed: advice('app', 'hint.checkDisk'),
  FileExists: advice('request', 'hint.chooseOtherName'),
  Unreachable: advice('socket', 'hint.checkServer'),
  BadDataDirectory: advice('request', 'hint.dataDir'),
  NotInFile: advice('request', 'hint.checkFile'),
  NotConsistent: advice('request', null),
  FolderHasExtraFiles: advice('request', null),
  TooManyNodes: advice('request', null),
  NotCopied: advice('request', null),
  TransactionTooLarge: advice('request', null),
  Exists: advice('node', 'hint.otherPolicy'),
  CountersNotKept: advice('node', null),
  TooManyCounterSteps: advice('node', null),
  MoveIncomplete: advice('node', 'hint.otherPolicy'),
  NothingWritten: advice('node', null),
  PartlyUndone: advice('node', null),
  PlanMismatch: advice('node', null),
  BadPlan: advice('request', null),
  SystemPath: advice('request', 'hint.checkPath'),
  RootRefused: advice('request', 'hint.checkPath'),
  IntoItself: advice('request', 'hint.checkPath'),
  LogMismatch: advice('app', null),
  TooManyJobs: advice('app', 'hint.later'),
  UnknownJob: advice('app', null),
  JobRunning: advice('app', null),
  NotResumable: advice('app', null),
  UnknownOperation: advice('app', null),
  TargetUnconfirmed: advice('request', null),
  OtherEnsemble: advice('request', null),
  HistoryDamaged: advice('app', null),
  NotUndoable: advice('request', null),
};

/**
 * The advice for a failure, by the key of its translated message. These entries are more specific than the advice for
 * the error code, and take precedence.
 */
const ADVICE_BY_REASON: Readonly<Record<string, BuiltInAdvice>> = {
  'reason.file.missing': advice('request', 'hint.otherFile'),
  'reason.file.path': advice('request', 'hint.otherFile'),
  'reason.file.folder': advice('request', 'hint.otherFile'),
  'reason.file.windowsName': advice('request', 'hint.otherFile'),
  'reason.file.device': advice('request', 'hint.otherFile'),
  'reason.file.right': advice('request', 'hint.fileRights'),
  'reason.ancestorAclUnknown': advice('permission', 'hint.chooseAcl'),
  'reason.moveAclMasked': advice('permission', null),
  'reason.editedExport': advice('request', 'hint.editedFile'),
  'reason.noParent': advice('node', 'hint.makeParent'),
};

/** The default advice for an error code that has no entry above, such as a code from a newer server. */
const ADVICE_BY_CATEGORY: Readonly<Record<ErrorCategory, BuiltInAdvice>> = {
  server: advice('request', null),
  usage: advice('request', null),
  transient: advice('session', 'hint.retry'),
  cancelled: advice('app', null),
};

const adviceByCode = new Map<string, FailureAdvice>(Object.entries(ADVICE_BY_CODE));

/**
 * Registers the error codes of a feature. Registering the same table again is allowed, because one process can create
 * several backends.
 */
export function registerFailures(table: FailureAdviceByCode): void {
  for (const [code, advice] of Object.entries(table)) {
    if ((adviceByCode.get(code) ?? advice) !== advice)
      throw new InvariantError(`The failure code ${code} is already in use.`);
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
  if (!(error instanceof ZooError)) return toBugFailure(error, path);
  const reason = error instanceof UsageError || error instanceof UnsupportedError ? error.reason : null;
  const { layer, hint } =
    ADVICE_BY_REASON[reason?.key ?? ''] ?? findAdvice(error.code) ?? ADVICE_BY_CATEGORY[error.category];
  // These messages already say what is required.
  const needsNoHint = error instanceof UnsupportedError || isSaslMechanismRefusal(error.text);
  return {
    kind: error.category,
    code: error.code,
    ...toTextFields('message', error.text),
    layer,
    // If the request certainly had no effect, advise a plain retry.
    hint: needsNoHint ? null : hint === 'hint.lookThenRetry' && error.retrySafe ? 'hint.retry' : hint,
    path: error instanceof KeeperError && error.path !== null ? error.path : path,
    retrySafe: error.retrySafe,
    ...(error instanceof KeeperError && error.denial && { denial: error.denial }),
    ...(reason === null ? {} : { reason }),
  };
}

/**
 * Creates a Failure without a thrown error, for example when the dispatcher rejects a call or a check finds a problem.
 *
 * @param reason The translatable form of the message.
 */
export function createFailure(
  kind: Failure['kind'],
  code: FailureCode,
  message: MessageText,
  path: string | null = null,
  reason: TranslatableMessage | null = null,
): Failure {
  const { layer, hint } = findAdvice(code) ?? ADVICE_BY_CATEGORY.usage;
  return {
    kind,
    code,
    ...toTextFields('message', message),
    layer,
    hint,
    path,
    retrySafe: kind === 'denied' || kind === 'usage',
    ...(reason === null ? {} : { reason }),
  };
}

const findAdvice = (code: string): FailureAdvice | undefined => adviceByCode.get(code);

function toBugFailure(error: unknown, path: string | null): Failure {
  const name = error instanceof Error ? error.name : 'Unknown';
  const message = getErrorMessage(error);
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
