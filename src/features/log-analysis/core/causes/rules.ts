/** One entry for each cause. Among causes of equal confidence, the earlier entry wins, so causes precede their effects. */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import type { CauseId } from '../../contract/cause-ids.ts';
import type { nextStepMessages } from '../messages/next-steps.ts';
import { detailMessages } from '../messages/report-messages.ts';
import type { EventKind } from '../patterns.ts';
import type { CauseConfidence, IncidentImpact } from '../../contract/report.ts';
import {
  inferClientPartition,
  inferClientPause,
  inferLateExpiry,
  inferOldClient,
  inferRejectedRequest,
  inferUnreachableClientPort,
} from './client-inferences.ts';
import type { Inference } from './episode.ts';
import {
  inferDnsFailure,
  inferLoopbackBinding,
  inferRollover,
  inferSlowSync,
  inferStoppedServer,
  inferUnreachablePort,
  inferWildcardPeer,
} from './peer-inferences.ts';
import { inferDuplicateMyid } from './duplicate-myid.ts';
import { inferPortConflict } from './port-conflict.ts';
import { inferSilentFollower } from './silent-follower.ts';
import { inferSilentLeader } from './silent-leader.ts';
import { inferPartition, inferServerPause, inferSlowFsync } from './stall-inferences.ts';

type NextStep = Exclude<keyof typeof nextStepMessages, symbol>;

export interface CauseRule {
  /** The events that state this cause, each with the confidence that it gives. */
  readonly statedBy?: Partial<Record<EventKind, CauseConfidence>>;
  /** Finds the cause from several events.  */
  readonly infer?: Inference;
  /** The stated events that affect clients, but stop no server. They form incidents of their own, apart from others. */
  readonly clientKinds?: readonly EventKind[];
  /** The impact if the logs show no other. */
  readonly impact?: IncidentImpact;
  /** The causes that can produce the same lines. A finding of high confidence leaves only the first one open. */
  readonly notRuledOut?: readonly CauseId[];
  readonly nextSteps: readonly NextStep[];
  /** If the episode has one of these events, the explanation gets this detail, and these steps replace the others. */
  readonly specialCase?: {
    readonly kinds: readonly EventKind[];
    readonly detail: KeyedMessage;
    readonly nextSteps: readonly NextStep[];
  };
  /** A last step that changes the server's data. It is given only with high confidence. */
  readonly repair?: NextStep;
}

export const CAUSE_RULES: Readonly<Record<CauseId, CauseRule>> = {
  'disk-full': {
    statedBy: { 'disk-full': 'high', 'file-size-limit': 'medium' },
    nextSteps: ['freeDiskSpace', 'enableAutopurge', 'inspect'],
  },
  'data-lost': {
    statedBy: { 'empty-start': 'high' },
    clientKinds: ['empty-start'],
    impact: 'data-lost',
    nextSteps: ['findOldData', 'preserveOldData', 'restoreBackup'],
  },
  'thread-limit': {
    statedBy: { 'thread-limit': 'high' },
    notRuledOut: ['out-of-memory'],
    nextSteps: ['checkThreadLimit'],
  },
  'out-of-memory': { statedBy: { 'out-of-memory': 'high' }, nextSteps: ['raiseHeap', 'findLargeSubtrees'] },
  'too-many-open-files': { statedBy: { 'too-many-open-files': 'high' }, nextSteps: ['raiseFileLimit', 'top'] },
  'data-dir-permissions': {
    statedBy: { 'permission-denied': 'high', 'directory-not-created': 'medium' },
    nextSteps: ['checkOwnership'],
  },
  'zxid-rollover': { statedBy: { 'zxid-rollover': 'high' }, infer: inferRollover, nextSteps: ['planRollover', 'top'] },
  'wrong-myid': {
    statedBy: { 'wrong-myid': 'high', 'duplicate-myid': 'medium' },
    infer: (episode) => inferDuplicateMyid(episode) ?? inferWildcardPeer(episode),
    notRuledOut: ['member-list-mismatch'],
    nextSteps: ['compareMyid', 'compareMembers'],
  },
  'standalone-member': {
    // An operator may also have made the server standalone on purpose.
    statedBy: { standalone: 'medium' },
    impact: 'server-disconnected',
    nextSteps: ['compareMembers', 'compareData', 'clusterStatus'],
  },
  'invalid-configuration': { statedBy: { 'invalid-config': 'high' }, nextSteps: ['correctSetting'] },
  'address-in-use': {
    // A server with a wrong myid tries to use the election port of another server.
    statedBy: { 'address-in-use': 'high', 'election-port-in-use': 'medium', 'admin-server-failed': 'medium' },
    infer: inferPortConflict,
    notRuledOut: ['wrong-myid'],
    nextSteps: ['findPortOwner'],
  },
  'epoch-mismatch': {
    statedBy: { 'epoch-mismatch': 'high' },
    nextSteps: ['copyDataDir', 'inspect', 'clusterStatus'],
    repair: 'resynchronise',
  },
  'missing-snapshot': {
    statedBy: { 'missing-snapshot': 'high' },
    nextSteps: ['copyDataDir', 'inspect', 'trustEmptySnapshot'],
  },
  'jute-maxbuffer': {
    // A damaged file can also hold a plausible length.
    statedBy: { 'request-too-large': 'high', 'reply-too-large': 'high', 'record-too-large': 'medium' },
    clientKinds: ['request-too-large', 'reply-too-large'],
    impact: 'clients-disconnected',
    nextSteps: ['raiseMaxBuffer', 'findLargeSubtrees'],
  },
  'corrupt-data': {
    statedBy: { 'corrupt-file': 'high', 'load-failed': 'medium', 'file-skipped': 'low' },
    notRuledOut: ['disk-full'],
    nextSteps: ['copyDataDir', 'inspect', 'clusterStatus'],
    repair: 'resynchronise',
  },
  'digest-mismatch': { statedBy: { 'digest-mismatch': 'high' }, nextSteps: ['copyDataDir', 'compareData'] },
  'tls-certificate': { statedBy: { 'bad-certificate': 'high' }, nextSteps: ['checkCertificates'] },
  'tls-mismatch': {
    statedBy: { 'peer-tls-mismatch': 'high', 'client-tls-mismatch': 'medium', 'peer-tls-failed': 'low' },
    clientKinds: ['client-tls-mismatch'],
    impact: 'clients-rejected',
    nextSteps: ['compareTls'],
  },
  'sasl-failure': {
    statedBy: {
      'peer-sasl-failed': 'high',
      'peer-sasl-fips': 'high',
      'client-sasl-failed': 'high',
      'client-sasl-fips': 'high',
    },
    clientKinds: ['client-sasl-failed', 'client-sasl-fips'],
    impact: 'clients-rejected',
    nextSteps: ['checkJaas'],
    specialCase: {
      kinds: ['peer-sasl-fips', 'client-sasl-fips'],
      detail: detailMessages.fipsMode(),
      nextSteps: ['disableFipsMode'],
    },
  },
  'server-pause': {
    infer: (episode) =>
      inferServerPause(episode) ??
      inferLateExpiry(episode) ??
      inferSilentLeader(episode) ??
      inferSilentFollower(episode),
    notRuledOut: ['network-partition', 'slow-fsync'],
    nextSteps: ['checkGc', 'enablePauseMonitor'],
  },
  'slow-fsync': {
    infer: inferSlowFsync,
    notRuledOut: ['server-pause'],
    nextSteps: ['checkStorage', 'dedicateLogDisk', 'top'],
  },
  'member-list-mismatch': {
    statedBy: { 'unknown-member': 'medium' },
    notRuledOut: ['wrong-myid'],
    nextSteps: ['compareMembers', 'clusterStatus'],
  },
  'election-port-loopback': { infer: inferLoopbackBinding, nextSteps: ['bindReachableAddress'] },
  'network-partition': {
    infer: (episode) => inferPartition(episode) ?? inferClientPartition(episode),
    notRuledOut: ['server-pause', 'server-stopped'],
    nextSteps: ['checkNetwork', 'enablePauseMonitor', 'clusterStatus'],
  },
  'old-client': { infer: inferOldClient, nextSteps: ['upgradeClient'] },
  'dns-failure': { infer: inferDnsFailure, notRuledOut: ['server-stopped'], nextSteps: ['checkDns', 'compareMembers'] },
  'init-limit': {
    statedBy: { 'sync-timeout': 'medium' },
    infer: inferSlowSync,
    notRuledOut: ['slow-fsync', 'server-pause', 'network-partition'],
    nextSteps: ['raiseInitLimit', 'findLargeSubtrees'],
  },
  'election-port-unreachable': {
    statedBy: { 'address-not-local': 'medium' },
    infer: inferUnreachablePort,
    notRuledOut: ['server-stopped', 'member-list-mismatch', 'network-partition'],
    nextSteps: ['checkPorts', 'compareMembers', 'clusterStatus'],
  },
  'server-stopped': {
    statedBy: { crashed: 'medium' },
    infer: inferStoppedServer,
    notRuledOut: ['out-of-memory', 'network-partition', 'server-pause'],
    nextSteps: ['checkProcess', 'clusterStatus'],
  },
  'max-client-connections': {
    statedBy: { 'too-many-connections': 'high' },
    clientKinds: ['too-many-connections'],
    impact: 'clients-rejected',
    nextSteps: ['findConnectionLeak', 'top'],
  },
  'client-ahead': {
    statedBy: { 'client-ahead': 'high' },
    clientKinds: ['client-ahead'],
    impact: 'clients-rejected',
    nextSteps: ['clusterStatus', 'checkDataLoss'],
  },
  'wrong-port': {
    statedBy: { 'wrong-protocol': 'medium' },
    clientKinds: ['wrong-protocol'],
    impact: 'clients-disconnected',
    nextSteps: ['checkConnectionString'],
  },
  'unsupported-request': {
    statedBy: { 'unsupported-request': 'medium' },
    clientKinds: ['unsupported-request'],
    impact: 'clients-disconnected',
    nextSteps: ['compareVersions'],
  },
  'acl-denied': {
    statedBy: { 'acl-denied': 'high' },
    clientKinds: ['acl-denied'],
    impact: 'clients-rejected',
    notRuledOut: ['sasl-failure'],
    nextSteps: ['compareAcl'],
  },
  'client-port-unreachable': {
    infer: inferUnreachableClientPort,
    notRuledOut: ['server-stopped', 'network-partition'],
    nextSteps: ['checkClientAddress', 'clusterStatus'],
  },
  'client-pause': {
    infer: inferClientPause,
    notRuledOut: ['network-partition', 'server-pause'],
    nextSteps: ['checkClientGc', 'reviewSessionTimeout'],
  },
  unknown: {
    infer: inferRejectedRequest,
    notRuledOut: ['server-pause', 'network-partition', 'slow-fsync', 'server-stopped'],
    nextSteps: ['addLogs', 'enablePauseMonitor', 'clusterStatus'],
  },
};
