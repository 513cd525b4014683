/** Messages about jobs and the undo history. */

import { defineMessages } from '../base/keyed-message.ts';

export const jobMessages = defineMessages('job', {
  notConnected: 'not connected to the ensemble',
  noResponse: 'no server responded',
  unreachable: 'cannot connect to {name} within {seconds} s: {cause}',
  lostAgain:
    'the connection to {server} was lost repeatedly during large reads. Check the logs and the heaps of the servers before you continue',
  invalidLog: 'cannot resume the job, because its progress file is invalid. Restart the job',
  otherJobLog: 'cannot resume the job, because the progress file belongs to a different job. Restart the job',
  systemPath: 'cannot write to {path}, which is reserved for ZooKeeper',
  deleteRoot: 'the root znode cannot be deleted. Delete its children instead',
  moveRoot: 'the root znode cannot be moved. Move its children instead',
  mayBeSameEnsemble:
    'both sides appear to be the same ensemble, so {overlap}. If they are different ensembles, use export and import',
  targetIsSource: 'the target {target} is the same znode as the source. Select another target',
  targetInSource: 'the target {target} is inside the source {source}. Select a target outside the source',
  sourceInTarget:
    'the source {source} is inside the target {target}, where the job would delete znodes. Select another target',
  changedAfterPreview: '{path} changed after the preview. Review the differences again',
  sourceChangedAfterPreview: 'the source of {path} changed after the preview. Review the differences again',
  keptChanging: '{path} changed again during each of {n} attempts. Stop the client that writes it, and try again',
  multiRefused: 'the server did not apply the transaction: {cause}',
  quotaExceeded: 'writing {path} would exceed a hard quota (QuotaExceeded)',
  quotaUndone:
    'writing {path} would exceed a hard quota (QuotaExceeded), so the job has undone its {n} {n|write|writes}',
  quotaPartlyUndone:
    'writing {path} would exceed a hard quota (QuotaExceeded), and the job could not undo {n} of its writes: {paths}. Another client has changed those znodes, or the server has refused. Check them',
  unknownWrites: 'The server may have applied {n} more {n|write|writes}, but its reply was lost: {paths}',
  selectionLost: 'cannot run the job, because its selection of znodes is missing. Review the differences again',
  countersHidden:
    'cannot keep the sequence counters, because ClickHouse Keeper does not report them. To migrate from ZooKeeper, use clickhouse-keeper-converter',
  tooManyCounterSteps:
    'the sequence counter or version of {paths} would be too low for its application, so that numbers would repeat. Keeping it means advancing it {steps} times, which exceeds the limit of {limit}',
  countersNotKept:
    'the source was not deleted, because {n} sequence {n|counter|counters} could not be advanced in the target. Fix the listed failures and resume the job, or move without keeping the counters',
  substituteLocksOut:
    'The ACL of {n} {n|znode|znodes} ({paths}) was hidden, and the substitute {acl} would lock out {users}.',
  substituteKeepsUsers: 'The ACL of {n} {n|znode|znodes} ({paths}) was hidden, and its substitute is {acl}.',
  substituteForUnknown:
    'The ACL of {n} {n|znode|znodes} ({paths}) is unknown, and the substitute {acl} would lock out any other user.',
  noSubstitute: 'The ACL of {n} {n|znode|znodes} ({paths}) was hidden, and a substitute needs credentials.',
  moreSubstitutes:
    '{n} more {n|znode has another hidden ACL|znodes have other hidden ACLs}, whose users may be locked out too.',
  undoTableVersions:
    "the undo would leave the version of {paths} unequal to the metadata_version of the table's replicas, so that ClickHouse cannot alter the table. A version cannot be lowered. To undo it anyway, accept that in the preview, or run zooscope undo with --accept-table-version",
  serverHeap:
    'These writes can add about {size} to the heap of a server, including its copy of the last 500 transactions. Check that every server has that much free.',
  invalidFilter: 'invalid filter at character {position}: {problem}',
  emptyFilter: 'the filter is empty, so it would match every znode. Add a condition',
  filterByAddress: 'cannot delete znodes by their owner’s IP address. Use a session ID instead',
  filterByKind:
    'cannot filter by container or TTL type, because servers report these znodes as persistent. Remove that condition',
  archiveLost:
    'cannot resume the job, because {file}.part is missing or damaged. Move that file back, or restart the job with another archive',
  importNested:
    'the paths in the file already include {subpath}, so importing it at {target} would write to {nested}. If {subpath} in the file is the target itself, use --subpath {subpath}, or open the file in the app and copy {subpath} to the target',
  importOutsideExport:
    'cannot delete extra znodes, because the file covers only a part of the target. Import it at {target} with --subpath {subpath}, or open the file in the app and copy {subpath}',
  notConsistent: 'cannot make a consistent export: {cause}',
  consistencyUnsupported:
    'this needs recursive watches on a writable server of ZooKeeper 3.6 or later, and a path outside /zookeeper. Check that the server answers srvr, which reports its version',
  consistencyBusy: 'the subtree changes faster than it can be read. Export a smaller subtree, or from a nearer machine',
  consistencyUnreadable: 'some znodes are not readable. Use credentials that may read all of them',
  consistencyDisconnected: 'the connection was lost during the export. Try again when the ensemble is stable',
  consistencyResumed: 'the export continued an interrupted run. Start a new export',
  consistencyText: 'an export in this format cannot be consistent. Use the default format or a folder',
  importUnrelatedFolder:
    'cannot delete extra znodes, because the folder is empty or has no name in common with {target}. Check both paths, or first import it without deleting extra znodes',
  exclusionInvalid:
    'the exclusion {pattern} is invalid. Use a name, a path or a glob, such as locks, /config/secrets or *.tmp',
  exclusionNearMiss:
    'the exclusion {pattern} matches no znode, but nearly matches {path}. Patterns are case-sensitive and relative to the root of the subtree. To exclude that znode, use {path}',
  importWithoutVersions:
    'this source has no znode versions, so it cannot show which znodes have changed since the export. Preview the differences, and then overwrite or skip the existing znodes',
  importMayRecreate:
    'another client may have deleted {path}: its parent may have lost children, and this source has no znode versions to show which. To create it anyway, use the policy "skip"',
  redactedFormat: 'an export without secrets needs the default format, because no other format marks its placeholders',
  redactedCompare:
    'cannot compare an export without secrets, because its placeholders are not the real values. Use an exact export',
  redactedTargetExists:
    '{path} exists, and the export has placeholders instead of secrets, which must not replace real values. Import it at a path that does not exist',
  importPartial:
    'cannot delete extra znodes, because the export omitted znodes that were not selected or not readable. Import the file without deleting extra znodes',
  archiveElsewhere:
    'the archive reverts changes at {path} on {hosts}. Import it there, or use the conflict policy "skip" to inspect the archived znodes elsewhere',
  archiveEnsembleReplaced:
    'the archive was written on another ensemble than the one that is now at {hosts}. Connect to that ensemble, or use the conflict policy "skip" to inspect the archived znodes here',
  importMoveArchive:
    'the file is the archive of a move. Import it with --subpath /{from} at the old path, and then with --subpath /{to} at the new path',
  tooManyJobs: '{n} jobs are already running. Wait for a job to finish, or cancel one',
  resultNotSaved: 'Could not save the result of a job: {cause}',
  notResumable: 'this job cannot be resumed. Start a new job',
  unknownJob: 'the job no longer exists',
  stillRunning: 'the job is still running. Cancel the job first',
  shuttingDown: 'Zooscope is shutting down',
  readOnly: 'the connection {name} is read-only',
  historyTooSmall:
    'This change needs about {size} MiB in the undo history, which holds {limit} MiB. You can undo it only until you make another change. Export the znodes first to keep a copy.',
  historyWillEvict:
    'This change will push {n} earlier {n|change|changes} out of the undo history, so you will no longer be able to undo {n|it|them}: {paths}',
  historyEvicted: 'The undo history is full, so {n} earlier {n|change|changes} can no longer be undone: {paths}',
  unknownOperation: 'this change is no longer in the undo history',
  unknownEntry: 'the recorded change has no entry {index}',
  otherConnection: 'this change was made on {name}. Open that connection to undo the change',
  moveSidesMerged:
    'both connections of this move now lead to {now}, so its undo would delete the only copy. Change the address of one back',
  connectionRetargeted:
    'the connection {name} now has another address. Change it back. If the ensemble has only moved, stop the job and resume it',
  targetUnknown: 'this operation was recorded without its servers. Check that it ran on {now}',
  targetMoved:
    'this operation ran on {before}, but the connection now leads to {now}. Continue only if the ensemble has moved there',
  otherTarget:
    'this operation ran on {before}, but the connection now leads to other data at {now}. Change the connection back and reconnect',
  targetReplaced: '{now} now leads to another ensemble, or its data was replaced. Check your port forwards and DNS',
  targetUnproven:
    'cannot confirm that {now} is still the same ensemble, because none of the recorded znodes was found. Check your port forwards and DNS',
  sessionUnchecked: 'the new session of {name} has not yet been checked against the previous one. Try again',
  connectionReplaced:
    'the address of {name} may now lead to other data. Check your port forwards and DNS, and reconnect',
  corruptHistory: 'the undo record of this change is corrupt',
  notUndoable: 'cannot back up {path} for undo, because the znode or a part of its ACL is not readable',
  summary: '{kind}: {n} {n|znode|znodes}, {requests} {requests|request|requests}, {state}',
  preview: '{kind} (preview)',
  export: 'export',
  import: 'import',
  copy: 'copy',
  move: 'move',
  delete: 'delete',
  setData: 'set data',
  setAcl: 'set ACL',
  compare: 'compare',
  undo: 'undo',
  putBack: 'restore',
  snapshot: 'snapshot',
  running: 'running',
  paused: 'paused',
  waiting: 'waiting for the ensemble',
  done: 'completed',
  stopped: 'failed',
  cancelled: 'cancelled',
  interrupted: 'interrupted',
});
