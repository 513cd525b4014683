/** The English texts of the findings about a backup archive. */

const VERIFY_ADVICE =
  'Run zooscope backup verify on the archive, with --identity if it is encrypted. If cron runs the backup, schedule the verification too.';

export const BACKUP_FINDING_TEXTS = {
  backupMissing: {
    title: 'The backup archive is missing',
    why: '{archive} does not exist or has no manifest.json, so nothing can be restored from it.',
    next: 'Check the path, and check that its drive is mounted. If the backup has never run, start it.',
  },
  backupUnreadable: {
    title: 'The backup archive is unreadable',
    why: 'The state of the backup is unknown: {reason}.',
    next: 'Only the owner of an archive can read it, so check which user runs Zooscope. Then run zooscope backup verify on the archive.',
  },
  backupStopped: {
    title: 'The continuous backup is not running',
    why: 'The backup to {archive} last succeeded {age} ago. Later changes cannot be restored.',
    next: 'Start the backup again, before autopurge removes the logs that it needs. If it ended by itself, check its log and the free space of the archive.',
  },
  backupStale: {
    title: 'No backup has succeeded for {age}',
    why: 'Recent changes cannot be restored from {archive}. The alert threshold is {allowed}.',
    next: 'Check that the backup still runs on its schedule, and read its output.',
  },
  backupBehind: {
    title: 'The backup has fallen behind the ensemble',
    why: 'The ensemble has committed zxid {zxid}, but the backup to {archive} did not get it from {source} in time.',
    next: 'Check that the source server is running and in the quorum, and that the archive belongs to this ensemble.',
  },
  backupSourceDown: {
    title: 'The source server of the backup is not serving',
    why: 'The server of {source} was down, frozen or outside the quorum at the last attempt, so {archive} may lack recent changes.',
    next: 'Start the server, or continue the archive from another server of the ensemble.',
  },
  backupOtherEnsemble: {
    title: 'The backup belongs to another ensemble',
    why: '{archive} was made from {source}, and its history contradicts this ensemble.',
    next: 'Check the path of the archive. If this ensemble was wiped or restored, keep the archive and back up to a new folder.',
  },
  backupDamaged: {
    title: 'The backup archive has damaged files',
    why: '{file} in {archive} is damaged or missing, and has not been copied again.',
    next: 'Check the disk of the archive. Run zooscope backup list to see all such files, and replace them from another copy.',
  },
  backupIncomplete: {
    title: 'The latest backup is incomplete',
    why: 'The latest export in {archive} lacks what it may not read (unreadable subtrees: {unreadable}, ACLs with hidden hashes: {maskedAcls}, exported znodes: {znodes}).',
    next: 'Give the backup credentials with READ and ADMIN permission on every znode, or back up the files of a server.',
  },
  backupFailed: {
    title: 'The backup has failed',
    why: 'The last attempt to update {archive} failed: {reason}.',
    next: 'Remove the cause. A continuous backup retries by itself; otherwise, run the backup again.',
  },
  backupInterrupted: {
    title: 'The last backup did not finish',
    why: 'The run was stopped or killed, so {archive} may lack recent changes.',
    next: 'Check the free space of the archive, then run the backup again.',
  },
  backupHookFailed: {
    title: 'The backup hook has failed',
    why: 'New files in {archive} may not have been copied elsewhere: {reason}.',
    next: 'Check the output of the hook in the log of the backup.',
  },
  backupVerificationFailed: {
    title: 'The backup has failed its verification',
    why: 'A restore from {archive} may fail: {reason}.',
    next: 'Keep this archive, and start another backup to a new folder. Run zooscope backup verify to list the damaged files.',
  },
  backupNeverVerified: {
    title: 'The backup has never been verified',
    why: 'No test restore from {archive} has succeeded. A check of the checksums alone does not count.',
    next: VERIFY_ADVICE,
  },
  backupUnverified: {
    title: 'The backup has not been verified for {age}',
    why: 'The newer data in {archive} has not been through a test restore. The alert threshold is {allowed}.',
    next: VERIFY_ADVICE,
  },
  backupGap: {
    title: 'The backup has a new gap of {duration}',
    why: '{archive} has no recovery points for that period, which begins after zxid {zxid}. Later points can be restored.',
    next: 'Run zooscope backup list to see the cause. If logs were purged, raise autopurge.snapRetainCount or back up more often.',
  },
  backupOpenGap: {
    title: 'The backup has a gap that has not ended',
    why: 'Nothing after zxid {zxid} can be restored from {archive} until the backup gets a newer snapshot.',
    next: 'Run zooscope backup list to see the cause. Keep the backup running, so that it copies the next snapshot of the server.',
  },
};
