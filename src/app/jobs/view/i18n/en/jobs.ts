/** Messages for subtree jobs: export, import, copy, move, set ACL and compare. */

import { itemWarnings } from './item-warnings.ts';

export const jobsMessages = {
  running: '{n} {n|job|jobs} running',
  kinds: {
    export: 'Export',
    import: 'Import',
    copy: 'Copy',
    move: 'Move',
    delete: 'Delete',
    setAcl: 'Set ACL recursively',
    compare: 'Compare',
    undo: 'Undo',
    putBack: 'Restore',
    snapshot: 'Snapshot',
  },
  form: {
    to: 'To',
    file: 'File on this machine',
    fileHintDownload:
      'Enter a path on the machine that runs Zooscope. If you save the file in the suggested folder, you can download it afterwards.',
    fileHint: 'Enter a path on the machine that runs Zooscope.',
    folder: 'Folder on this machine',
    fileOrFolderHint: 'Enter the path of a file or folder on the machine that runs Zooscope.',
    noFolderUpload: 'A browser cannot upload a folder. Enter its path on the machine that runs Zooscope.',
    browse: 'Browse…',
    upload: 'Upload…',
    uploadHint: 'Upload a file from this computer, or drop it here',
    uploading: 'Cancel upload ({part}%)',
    recentFiles: 'Exports in {folder}',
    formats: {
      zooscope: 'Zooscope export',
      zk_shell: 'zk_shell export',
      zkui: 'zkui export',
      'zk-migrator': 'NiFi zk-migrator export',
      zoonavigator: 'ZooNavigator export',
      dir: 'Folder',
      yaml: 'YAML',
      properties: 'Properties',
      json: 'JSON',
      dataDir: 'Data directory',
      backupArchive: 'Backup archive',
    },
    rate: 'Rate limit (znodes/s)',
    redact: 'Without secrets',
    redactHint:
      'Replaces masked passwords and tokens with a placeholder, empties binary values, and leaves out ACLs. A secret with an ordinary name remains.',
    rateHint: 'Leave empty to adapt the rate to the server’s latency.',
    start: { export: 'Export', compare: 'Compare', preview: 'Preview' },
    failed: 'Could not start the job',
  },
  preview: {
    scanned: '{n} {n|znode|znodes} scanned',
    takeEdited: 'Accept edited file',
  },
  actions: { create: 'create', change: 'update', remove: 'delete', same: 'identical', leave: 'skip', fail: 'fail' },
  doneCount: '{total} {result}',
  done: {
    create: 'created',
    change: 'updated',
    remove: 'deleted',
    same: 'identical',
    leave: 'skipped',
    fail: 'failed',
  },
  exported: {
    create: 'exported',
    change: 'exported',
    remove: 'deleted',
    same: 'identical',
    leave: 'skipped',
    fail: 'failed',
  },
  nodeKinds: { persistent: 'persistent', ephemeral: 'ephemeral', container: 'container', ttl: 'TTL' },
  differences: { data: 'data', acl: 'ACL', kind: 'create mode', counter: 'sequence counter' },
  counters: {
    example: '{path} (source {source}, target {target})',
    behind:
      'The sequence {n|counter of {n} znode is|counters of {n} znodes are} lower in the target: {paths}. This matters only if an application creates sequential znodes there. Their numbers would repeat. To prevent this, select “Require all counters, without a limit” in Options.',
    clickhouse: 'ClickHouse loses inserts without an error if its sequence numbers repeat.',
    notKept:
      'The sequence {n|counter of {n} znode is|counters of {n} znodes are} not kept: {paths}. New sequential znodes there would repeat earlier numbers. A move keeps counters only on the znodes that it creates, within 10,000 steps, and where ACLs and quotas allow it. To keep more, select “Require all counters, without a limit” in Options.',
    lower: 'New sequential znodes below {paths} would repeat earlier numbers',
    notRestored:
      'The sequence {n|counter of {n} znode was|counters of {n} znodes were} not restored: {paths}. New sequential znodes there would repeat earlier numbers. An undo restores counters only on the znodes that it creates, within 10,000 steps, and where ACLs and quotas allow it. After a deletion, it skips znodes without sequential children.',
    skipped:
      'The sequence {n|counter of {n} znode is|counters of {n} znodes are} not advanced, because no child is sequential: {paths}.',
    colliding:
      'Creating sequential znodes below {paths} will fail with NodeExists, because existing children have the next numbers.',
    notAdvanced:
      'The sequence {n|counter of {n} znode stays|counters of {n} znodes stay} lower in the target: {paths}. The counters of empty containers and of failed znodes are not advanced.',
    ahead:
      'The sequence {n|counter of {n} znode is|counters of {n} znodes are} higher in the target, and cannot be lowered: {paths}.',
    differ:
      'The sequence {n|counter of {n} znode differs|counters of {n} znodes differ}: {paths}. To list {n|it as a difference|them as differences}, select “Sequence counters”.',
    unknown:
      'The sequence {n|counter of {n} znode|counters of {n} znodes} may differ, because {n|it|they} cannot be read on one side.',
    cost: 'Advancing {n} sequence {n|counter|counters} takes {operations} create and delete operations, and triggers child watches. Undo does not lower counters.',
    versions: '{n} {n|znode keeps its|znodes keep their} data version, because an application depends on it.',
    advanced: 'Advanced {n} sequence {n|counter|counters} with {operations} operations.',
  },
  consistency: {
    at: 'Consistent at zxid {zxid}',
    unproven: 'Not proven consistent',
    notBecause: 'Not proven consistent: {reason}',
    reasons: {
      unsupported: 'the server has no reliable recursive watches',
      busy: 'the subtree changed too fast',
      unreadable: 'some znodes are unreadable',
      disconnected: 'the connection was lost',
      resumed: 'the export was resumed',
    },
    acls: 'ACL changes send no event, so each ACL is as it was when its znode was read.',
  },
  localFiles: {
    deleted: 'Deleted {n} of {total} {total|file|files}:',
    toDelete: 'The export would delete {n} of {total} {total|file|files}:',
    more: 'and {n} more',
    confirm: 'Move {n} {n|file|files} to trash and export',
    overwritten: 'Overwrote {n} {n|file|files}: {paths}',
    kept: 'Left {n} ignored {n|entry|entries} in place: {paths}',
    gitIgnored:
      'Git ignores {n} exported {n|entry|entries}, so a clone will lack {n|it|them}: {paths}. Change the ignore rule.',
    lineEndings:
      'Git would convert the line endings of {n} {n|file|files}: {paths}. Add the line “* -text” to a .gitattributes file in the folder.',
    trash: 'The previous content is in {folder}',
  },
  cautions: {
    secrets: 'The export may contain secrets in {paths}. The file is not encrypted, so store it securely.',
    moreSecrets:
      'The export may contain secrets in {paths} and other znodes. The file is not encrypted, so store it securely.',
    sequence:
      'Sequence counters cannot be copied. As a result, new sequential znodes will sort before the copied znodes or conflict with their names. The affected parent znodes include {paths}.',
  },
  warnings: {
    lockout:
      'The {n|ACL of {n} znode locks|ACLs of {n} znodes lock} this session out: {paths}. To keep access and be able to undo the job, authenticate as a user listed in the {n|ACL|ACLs}.',
    possibleLockout:
      'The {n|ACL of {n} znode|ACLs of {n} znodes} may lock this session out: {paths}. Check that the {n|ACL lists|ACLs list} one of your identities.',
    widensAccess: '{n} existing {n|znode gets|znodes get} a more permissive ACL: {paths}.',
    widerThanParent:
      '{n} new {n|znode|znodes} may be accessible to clients that have no such access to {n|its parent|their parents}: {paths}.',
    aclNotCopied:
      'The source {n|ACL of {n} znode|ACLs of {n} znodes} cannot be written, because digest hashes are hidden without ADMIN permission: {paths}. Digest users may be locked out.',
    readOnlyServer: 'The data of {paths} may be outdated, because it was read from a server without a quorum.',
    aclNotSaved:
      'The {n|ACL of {n} znode|ACLs of {n} znodes} cannot be restored from this file, because digest hashes are hidden without ADMIN permission: {paths}.',
    aclNotCompared:
      'The {n|ACL of {n} znode|ACLs of {n} znodes} could not be compared in full, because digest hashes are hidden without ADMIN permission: {paths}.',
    childrenNotCompared:
      'The children of {n} {n|znode|znodes} could not be compared in full, because the export could not read all znodes: {paths}.',
    dataNotCompared:
      'The data of {n} {n|znode|znodes} was not compared, because the file or folder does not store it: {paths}.',
    strayFile:
      '{n} new {n|znode comes from a file|znodes come from files} that git ignores, or that an editor or the system created: {paths}.',
    exposesValue: '{n} {n|znode|znodes} may get a private value, but {n|has|have} a more permissive ACL: {paths}.',
    replacesPrivate:
      '{n} new {n|znode has|znodes have} more readers than a private znode that the source lacks: {paths}.',
    needsAuth: 'Writing {n} {n|znode|znodes} needs credentials: {paths}.',
    permissionUnknown: 'The permission to create {n} {n|znode|znodes} could not be checked: {paths}.',
    erasesData:
      'The data of {n} {n|znode is erased, because its folder has|znodes is erased, because their folders have} no zknode.data: {paths}.',
    unmatchedExclusion: '{n} {n|exclusion matches|exclusions match} no znode: {paths}.',
    leftoverItem:
      '{n} {n|znode is|znodes are} no longer in the file’s lists. Applications can still read any that you keep: {paths}.',
    privateField:
      'The file lacks {n} {n|field that is more private than its list item|fields that are more private than their list items}: {paths}.',
    secretReplaced: 'Placeholders replace the secrets of {n} {n|znode|znodes}: {paths}.',
    valueEmptied:
      '{n} {n|value was|values were} left empty, because {n|it|they} could not be searched for secrets: {paths}.',
    secretsMayRemain: 'Any secret with an ordinary name remains. Check the copy of {paths} before you share it.',
    placeholders:
      'The source has the placeholder REDACTED instead of its secrets. In {paths}, each placeholder is an ordinary value.',
    flatKeys: 'New keys are flat, like the existing keys of {paths}.',
    keptAsTyped:
      '{n} {n|znode keeps|znodes keep} the text as typed, which Spring would convert if it read the file, as it does with 010 or no: {paths}.',
    lacksUnreadable: 'The file lacks znodes that the export could not read, so {paths} may be incomplete afterwards.',
    pathNotKept:
      'The file does not tell dots from slashes for {n} {n|znode|znodes}: {paths}. If such a znode is missing, an import creates its key at another path.',
    tableVersionReset:
      'ALTER will fail on a ClickHouse table, because its metadata znode will not have the version that is stored in {paths}.',
    lineEndings: 'Only the line endings of {n} {n|znode|znodes} change: {paths}.',
    temporaryAcl:
      '{n} {n|znode|znodes} may still have the temporary ACL that the job set in order to create children: {paths}. Resume the job to set the final {n|ACL|ACLs}.',
    notUndoable:
      'Undo cannot restore {n} {n|znode|znodes}, because this session has no permission to read {n|its data or its full ACL|their data or their full ACLs}: {paths}.',
    undoLimit:
      'The job is too large to record completely. Undo cannot delete the last {n|znode|{n} znodes} that the job creates: {paths}.',
    counterReset:
      'The deletion resets the sequence {n|counter of {n} znode|counters of {n} znodes}: {paths}. Undo restores those of znodes with sequential children, within 10,000 steps in all.',
    inUse: 'The deletion includes {n} {n|entry|entries} that a ClickHouse replica still needs: {paths}.',
    inUseSkipped:
      '{n} {n|entry is|entries are} skipped, because a ClickHouse replica still needs {n|it|them}: {paths}.',
    heldLock:
      '{n} {n|znode is in use by a lock or an election|znodes are in use by locks or elections}: {paths}. A holder is not notified, so two clients may act as the holder.',
    applicationData: '{n} {n|znode belongs|znodes belong} to a detected application, and may be in use: {paths}.',
    keptByNumber:
      'Sequence numbers disagree with the creation order, so {n} more {n|znode with a high number is|znodes with the highest numbers are} kept: {paths}.',
    notRestorable:
      'Undo cannot restore {n} {n|znode, because it is|znodes, because they are} ephemeral or {n|its ACL|their ACLs} cannot be read in full: {paths}.',
  },
  itemWarnings,
  reasons: {
    aclRepaired: 'replaces the temporary ACL from an interrupted job',
    needsLogin: 'The znode’s ACL would not allow this session to create children. Add credentials first.',
    parentAclUnknown: 'The parent’s ACL cannot be read in full. Add credentials with ADMIN permission on the parent.',
    parentAclDisjoint:
      'This ancestor of the selected znodes cannot be created automatically. Its ACL in the source and its parent’s ACL in the target have no permissions in common. To copy this znode, select it too.',
    exposesValue: 'a private value would get more readers',
    wouldExpose:
      'The data was not written, because more clients could read it in the target than in the source. The target’s ACL cannot be changed.',
    unconfirmed:
      'The reply to the create request was lost. It is unknown whether this job or another client created the znode.',
    allOrNothing: 'Not undone, because another znode of the same transaction cannot be.',
    emptyParent: 'This parent was missing, and was created without data.',
    parentMissing: 'The parent does not exist. Restore the parent first.',
    sourceNotRestored: 'This copy stays, because the original znode cannot be restored.',
    onlyCopy:
      'The target of the move may have the only copy of a value, so all of it stays. Compare both sides with the source’s connection open, and delete the copy if you do not need it.',
    notRecorded: 'No backup was recorded, because the znode was not readable.',
    ephemeral: 'ephemeral znode',
    system: 'system znode',
    unreadable: 'no READ permission',
    notExported: 'it may have been unreadable during the export',
    excluded: 'excluded',
    aclHidden: 'not deleted, because its hidden ACL cannot be saved',
    writesFailed: 'not deleted, because another write failed',
    settingsUnreadable: 'the values can no longer be compared by setting. Compare again',
    settingsUnwritable: 'these settings cannot be changed on their own. Edit the znode, or copy it whole',
    notListed: 'not listed in the review, and it needs confirmation',
    vanished: 'deleted by another client',
    exists: 'already exists',
    changed: 'modified in the meantime',
    aclMasked: 'reading the ACL’s digest hashes requires ADMIN permission',
    aclChanged: 'the znode’s current ACL was not included in the preview',
    aclNotSet: 'the server rejected the ACL',
    partlyWritten: 'only the data or only the ACL was written',
    kindDiffers: 'the create mode cannot be changed',
    hasChildren: 'has children',
    newest: 'kept as newest',
    inUse: 'still needed by a ClickHouse replica',
    hashHidden: 'the filter names a digest hash that is hidden without ADMIN permission',
    unparsed: 'the data is not recognised as JSON, YAML or properties, is ambiguous, or is too large to parse',
    undecodable: 'the compressed data is corrupt or too large',
    sourceDeleted: 'another client deleted the source, but its copy still exists',
    counterNotKept: 'could not advance the sequence counter',
    equalsSign: 'the zkui format does not support paths that contain “=”',
    notText: 'binary data',
    lineEnds: 'the zkui format would change the line endings',
    redactedValue: 'the data equals zkui’s placeholder for hidden values',
    noName: 'the zkui format cannot store the root znode',
    rootData: 'the root of the export has no key for its data',
    invalidKey: 'the path cannot be a key in this format',
    duplicateKey: 'another znode has the same key',
    tooBig: 'larger than jute.maxbuffer',
  },
  saving: {
    label: 'Choose how to delete',
    readsLargeValues:
      'Saving for an undo reads {bytes} of large values. A server whose heap is almost full may not survive that.',
    saveLarge: 'Save large values',
    noArchive: 'Delete without undo',
    noArchiveHint: 'Saves nothing, and also deletes the znodes that cannot be saved.',
  },
  leftOut: {
    unselected: '{n} {n|znode that was|znodes that were} not selected',
    aclHidden: '{n} with a hidden ACL',
    ephemeral: '{n} ephemeral {n|znode|znodes}',
    system: '{n} system {n|znode|znodes}',
    unreadable: '{n} unreadable {n|znode|znodes}',
    notExported: '{n} {n|znode|znodes} that the export may have omitted',
    excluded: '{n} excluded {n|subtree|subtrees}',
    vanished: '{n} {n|znode|znodes} deleted during the job',
    hasChildren: '{n} {n|znode|znodes} with remaining descendants',
    changed: '{n} changed {n|znode|znodes}',
    newest: '{n} {n|znode|znodes} kept as newest',
    inUse: '{n} {n|znode|znodes} in use',
  },
  job: {
    states: {
      running: 'Running',
      paused: 'Paused',
      waiting: 'Waiting for ensemble',
      done: 'Completed',
      stopped: 'Failed',
      cancelled: 'Cancelled',
      interrupted: 'Interrupted',
    },
    phases: {
      checking: 'Checking file',
      running: 'Running',
      ranking: 'Finding the newest matches',
      counters: 'Processing sequence counters',
      verifying: 'Verifying',
      removing: 'Deleting',
      finished: 'Finished',
    },
    progress: '{done} of {total} znodes',
    progressUnknown: '{n} {n|znode|znodes}',
    rate: '{rate} znodes/s',
    remaining: '{time} remaining',
    latency: 'average latency {time}',
    requests: '{n} {n|request|requests}',
    sessionsLost: '{n} {n|session|sessions} expired',
    took: 'took {time}',
    filter: 'Filter',
    keepsNewest: 'Each parent keeps its {n|newest match|{n} newest matches}.',
    started: 'Started',
    pause: 'Pause',
    resume: 'Resume',
    cancel: 'Cancel',
    forget: 'Remove job',
    download: 'Download',
    downloadFailed: 'Could not download the export',
    /** The notification for a job that finished quickly. */
    needsAttention: '{kind} {path}: check the result',
    ended: {
      snapshot: 'Saved a snapshot of {n} {n|znode|znodes}',
      putBack: 'Restored {n} {n|znode|znodes}',
      export: 'Exported {n} {n|znode|znodes}',
      import: 'Imported {n} {n|znode|znodes}',
      copy: 'Copied {n} {n|znode|znodes}',
      move: 'Moved {n} {n|znode|znodes}',
      delete: 'Deleted {n} {n|znode|znodes}',
      setAcl: 'Set the ACL of {n} {n|znode|znodes}',
      undo: 'Undid {n} {n|change|changes}',
      compare: 'Compared {n} {n|znode|znodes}',
    },
    resumeFailed: 'The job was not resumed',
    confirmTarget: 'Resume on this ensemble',
    controlFailed: 'Could not perform this action on the job',
    noLimit: 'Adaptive',
    changed: '{n} {n|znode|znodes} changed during the scan',
    changedText: {
      export: 'The export is not a consistent snapshot. The changed znodes are marked in the file.',
      copy: 'The copy is not a consistent snapshot.',
      compare: 'Refresh to see the current differences.',
    },
    consistent: 'The result is a consistent snapshot.',
    consistentBoth: 'No concurrent changes detected',
    zxid: 'Data was read at zxid {zxid}',
    zxids: 'Data was read between zxid {before} and zxid {after}',
    leftOut: 'Skipped: {list}',
    incomplete: 'Incomplete',
    interruptedText:
      'Zooscope exited while this job was running. Until you resume the job, some znodes may still have a temporary ACL instead of their final ACL. If you undo the job without resuming it, the most recently created znodes might remain.',
    report: 'Skipped and failed znodes',
    copyReport: 'Copy report',
    saveReport: 'Save report',
    reportCut: 'This report lists only the first {n} znodes.',
    interrupted: '{n} {n|job was|jobs were} interrupted when Zooscope exited',
    show: 'Show',
    showInActivity: 'Show in Activity',
  },
  items: {
    label: 'Znodes in this job',
    filter: 'Filter by action',
    none: 'No znodes',
    noTrouble: 'No skipped or failed znodes',
    loadFailed: 'Could not load the znodes',
    columns: { action: 'Action', path: 'Path', what: 'Details', size: 'Size' },
    root: '(subtree root)',
    differsIn: 'already exists with different {what}',
  },
  compare: {
    choose: 'Select a znode to see its diff',
    acl: 'ACL',
    omittedAcl: 'The ACL in the source is not written: {acl}',
    absent: 'does not exist',
    noData: 'null',
    empty: 'empty',
    unknown: 'unknown',
    version: 'version {version}',
    counter: 'sequence counter {counter}',
    readFailed: 'Could not read the znode',
  },
};
