/** Presents each step of a command's job as an operation of the history. */

import { tryParseConnectString } from '#core/model/connect-string.ts';
import { MOVE_ARCHIVE_SUBTREES, type ExportHeader } from '#core/transfer/format/layout.ts';
import { createPlainTcpAccessSettings } from '../../connections/contract/access.ts';
import type { ConnectionProfile } from '../../connections/contract/connections.ts';
import { getQualifiedProfileName } from '../../connections/contract/profile-name.ts';
import type { EnsembleFingerprint, EnsembleTarget } from '../../connections/contract/target.ts';
import { createTarget } from '../../connections/service/target.ts';
import type { HistoryOperation, MoveEnd, MoveRoute } from '../contract/history.ts';
import { findMoveHalf } from './move-halves.ts';
import type { RecordedJob, RecordedStep } from './recorded-job.ts';

export interface JobContext {
  readonly profiles: readonly ConnectionProfile[];
  /** See `findMoveHalf`. */
  readonly jobs: readonly RecordedJob[];
  readonly header?: ExportHeader | undefined;
  /** For an archive whose header has none. */
  readonly fingerprint?: EnsembleFingerprint | undefined;
}

const toOperationId = (id: string, step: number): string => (step === 0 ? id : `${id}-${step}`);

/** Returns the subtree of the archive that has the znodes of a step. */
export function getArchiveSubtree({ record }: RecordedJob, { side }: RecordedStep): string {
  if (record.kind !== 'move') return '';
  return side === 'FROM' ? MOVE_ARCHIVE_SUBTREES.from : MOVE_ARCHIVE_SUBTREES.to;
}

export function toOperations(job: RecordedJob, context: JobContext): HistoryOperation[] {
  const { id, record, file } = job;
  const { atMs, kind, isPartial, undoes, outcome, atomic, createdParent } = record;
  const jobId = kind === 'move' ? id : record.together?.[0];

  return record.steps.map((step, at) => {
    const half = findMoveHalf(job, at, context.jobs);
    const own = toEnd(job, { ...step, side: half?.side ?? step.side }, context);
    const route = half && toRoute([own, step.path], half.hasCopies, job, half.otherSide, context);
    const state = record.stepStates?.[at] ?? record.state;
    return {
      ...own,
      operationId: toOperationId(id, at),
      atMs,
      ensemble:
        step.side === 'TO' ? record.ensemble : (readOption(step, 'connect') ?? readOption(step, 'connection') ?? ''),
      origin: 'command',
      archive: {
        file: file ?? record.archive,
        ...(isPartial && { isPartial }),
        ...(file === null && { isLost: true }),
      },
      ...(kind === 'delete' || kind === 'undo' ? { kind } : { kind: 'transfer', job: kind }),
      path: step.path,
      ...(step.side === 'TO' && createdParent !== undefined && { writtenRoot: createdParent }),
      ...(route && { route }),
      ...(jobId !== undefined && { jobId }),
      ...(undoes && { undoes: toOperationId(undoes.id, undoes.step) }),
      ...(outcome && { outcome }),
      ...(atomic && { atomic }),
      nodes: 0,
      bytes: 0,
      state: state === 'unfinished' ? 'kept' : state,
    };
  });
}

function toRoute(
  [own, path]: readonly [MoveEnd, string],
  hasCopies: boolean,
  job: RecordedJob,
  otherSide: RecordedStep,
  context: JobContext,
): MoveRoute {
  // The header of an undo describes only its own side.
  const header = job.record.kind === 'move' ? context.header : undefined;
  const other = toEnd(job, otherSide, { ...context, header, fingerprint: undefined });
  const route = hasCopies
    ? { paths: [{ from: otherSide.path, to: path }], ends: { from: other, to: own } }
    : { paths: [{ from: path, to: otherSide.path }], ends: { from: own, to: other } };
  return header?.zxid == null ? route : { ...route, sourceZxid: `${header.zxid}` };
}

function toEnd(job: RecordedJob, step: RecordedStep, context: JobContext): MoveEnd {
  const { side: name, connectOptions, juteMaxBuffer, network } = step;
  const target = findTarget(job, step, context);
  return {
    profileId: findProfile(step, context.profiles)?.id ?? '',
    ...(target && { target }),
    connectOptions,
    jobSide: { name, ...(network !== undefined && { network }), ...(juteMaxBuffer !== undefined && { juteMaxBuffer }) },
  };
}

function readOption({ connectOptions }: RecordedStep, name: 'connect' | 'connection'): string | undefined {
  const value = connectOptions[name];
  return value === true ? undefined : value;
}

function findProfile(step: RecordedStep, profiles: readonly ConnectionProfile[]): ConnectionProfile | undefined {
  const name = readOption(step, 'connection')?.toLowerCase();
  return profiles.find((each) => [each.name, getQualifiedProfileName(each)].some((own) => own.toLowerCase() === name));
}

function findTarget(job: RecordedJob, step: RecordedStep, context: JobContext): EnsembleTarget | undefined {
  const { header } = context;
  const subtree = getArchiveSubtree(job, step);
  const archived = header?.options.targets?.find((each) => each.subtree === subtree);
  const fingerprint = archived?.fingerprint ?? context.fingerprint;

  const target =
    step.target ?? inferTarget(step, archived ?? parseAddress(readOption(step, 'connect') ?? header?.source));
  return target && { ...target, ...(fingerprint && { fingerprint }) };
}

type Address = { readonly servers: readonly string[]; readonly chroot: string };

function parseAddress(connect: string | undefined): Address | undefined {
  const parsed = connect === undefined ? undefined : tryParseConnectString(connect);
  return parsed?.ok === true ? createTarget(parsed.target, createPlainTcpAccessSettings()) : undefined;
}

/** Behind a tunnel, the same address may be another ensemble, so no open connection matches such a route. */
const inferTarget = ({ network }: RecordedStep, address: Address | undefined): EnsembleTarget | undefined =>
  address && { servers: [...address.servers], chroot: address.chroot, route: network === undefined ? '' : 'tunnel' };
