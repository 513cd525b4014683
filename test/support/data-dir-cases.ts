/**
 * Test cases of damaged data directories. Each case states whether a server is expected to start from the directory. A
 * unit test compares these expectations with the result of `inspect`, and an interop test compares them with Apache's
 * server.
 */

import { gzipSync } from 'node:zlib';
import {
  buildCreateTxnBody,
  encodeTxnLogOfAnotherEnsemble,
  encodeTxnLog,
  FIXTURE_TXN_LOG_NAMES,
  FIXTURE_SNAPSHOT_NAMES,
  makeZxidInFirstEpoch,
  type DataDirFixture,
} from './data-dir-files.ts';

export interface DataDirDamageCase {
  readonly title: string;
  readonly damage: (files: DataDirFixture) => void;
  /**
   * The expected result of the inspection, such as `fails confirmed gap > resync`. The first word says whether a server
   * starts, and the second is the confidence. The problem codes follow. The suggested remedies come after the `>`.
   */
  readonly expected: string;
  /**
   * Set if the result of this case depends on the ZooKeeper release or on jute.maxbuffer. A real server may then behave
   * differently from `expected`.
   */
  readonly varies?: true;
}

const [OLD_LOG, MIDDLE_LOG, LAST_LOG] = FIXTURE_TXN_LOG_NAMES;
const [, SNAPSHOT] = FIXTURE_SNAPSHOT_NAMES;

const dataEnd = (log: Buffer): number => log.findLastIndex((byte) => byte !== 0) + 1;
const flipValue = (file: Buffer): Buffer =>
  file.fill(0x62, file.indexOf('aaaa', 3_000), file.indexOf('aaaa', 3_000) + 1);
const closeSession = (bytes: number) => (files: DataDirFixture) =>
  files.append({ type: -11, paths: Array.from({ length: bytes / 1_000 }, (_, at) => `/${at}`.padEnd(996, 'e')) });

const defineCase = (
  title: string,
  expected: string,
  damage: DataDirDamageCase['damage'],
  varies?: 'varies',
): DataDirDamageCase => ({
  title,
  expected,
  damage,
  ...(varies && { varies: true }),
});

const SIZES = [
  defineCase('a closeSession of 2.4 MB', 'fails inferred tooLarge > repairedCopy', closeSession(2_400_000)),
  defineCase('a closeSession of 1 MB', 'starts confirmed', closeSession(1_000_000)),
  defineCase('a large closeSession that a snapshot and a new log have superseded', 'starts confirmed', (files) => {
    closeSession(2_400_000)(files);
    files.write('snapshot.100000031', files.encodeSnapshot());
    files.write('log.100000031', encodeTxnLog([]));
  }),
  defineCase(
    'a large closeSession in the last log before the snapshot',
    'fails inferred tooLarge > repairedCopy',
    (files) => {
      closeSession(2_400_000)(files);
      files.write('snapshot.100000031', files.encodeSnapshot());
    },
  ),
  defineCase(
    'a value of 3 MB, which proves a raised limit',
    'starts inferred mayBeTooLarge',
    (files) => files.append(buildCreateTxnBody('/app/large', 3_000_000)),
    'varies',
  ),
];

const LOG_DAMAGE = [
  defineCase('a wrong checksum', 'fails confirmed logDamaged > resync repairedCopy', (files) =>
    files.change(LAST_LOG, flipValue),
  ),
  defineCase(
    'a wrong checksum before the snapshot, in the log that a server begins with',
    'fails confirmed logDamaged gapBeforeSnapshot > resync repairedCopy',
    (files) => files.change(OLD_LOG, flipValue),
  ),
  defineCase(
    'a wrong checksum in a log that a server does not read',
    'starts confirmed logDamaged gapBeforeSnapshot',
    (files) => {
      files.write('snapshot.100000030', files.encodeSnapshot());
      files.change(OLD_LOG, flipValue);
    },
  ),
  defineCase(
    'zeros that end a log which the snapshot covers',
    'starts confirmed logDamaged gapBeforeSnapshot',
    (files) =>
      files.change(OLD_LOG, (log) =>
        log.fill(0, encodeTxnLog(files.txns.slice(0, 4), 0).length, encodeTxnLog(files.txns.slice(0, 4), 12).length),
      ),
  ),
  defineCase('zeros that end the last log early', 'fails confirmed logDamaged > resync repairedCopy', (files) =>
    files.change(LAST_LOG, (log) => log.fill(0, 2_048, 4_096).fill(0, 16, 28)),
  ),
  defineCase('half a transaction at the end', 'starts confirmed logTorn', (files) => {
    const next = encodeTxnLogOfAnotherEnsemble(files.lastZxid + 1n, 1).subarray(16, 300);
    files.change(LAST_LOG, (log) => log.fill(next, dataEnd(log), dataEnd(log) + next.length));
  }),
  defineCase(
    'a lost sector within the last transaction',
    'fails confirmed logTornRejected > resync repairedCopy',
    (files) => {
      files.append(buildCreateTxnBody('/app/last', 4_000));
      files.change(LAST_LOG, (log) => log.fill(0, dataEnd(log) - 2_000, dataEnd(log) - 900));
    },
  ),
  defineCase('a missing log', 'fails confirmed gap > resync repairedCopy', (files) => files.remove(MIDDLE_LOG)),
  defineCase('a purged log', 'starts confirmed', (files) => files.remove(OLD_LOG)),
  defineCase(
    'an empty last log',
    'fails inferred lastLogEmpty > repairedCopy',
    (files) => files.write('log.100000031', ''),
    'varies',
  ),
  defineCase('a last log with half a header', 'fails confirmed logEmpty > repairedCopy', (files) =>
    files.write('log.100000031', 'ZKLG'),
  ),
  defineCase('a last log of zeros', 'fails confirmed logEmpty > repairedCopy', (files) =>
    files.write('log.100000031', Buffer.alloc(4_096)),
  ),
  defineCase('a last log with only a header', 'starts confirmed', (files) =>
    files.write('log.100000031', encodeTxnLog([])),
  ),
  defineCase('a check outside a multi', 'fails confirmed checkEntry > resync repairedCopy', (files) =>
    files.append({ type: 13, path: '/app', version: 0 }),
  ),
  defineCase('another dbid', 'starts confirmed', (files) => files.change(LAST_LOG, (log) => log.fill(7, 8, 16))),
];

const SNAPSHOT_DAMAGE = [
  defineCase(
    'no snapshot, but all logs',
    'fails inferred noSnapshotFullLog > repairedCopy',
    (files) => files.remove(...FIXTURE_SNAPSHOT_NAMES),
    'varies',
  ),
  defineCase('no snapshot, and purged logs', 'fails confirmed noSnapshot > resync restoreSnapshot', (files) =>
    files.remove(...FIXTURE_SNAPSHOT_NAMES, OLD_LOG),
  ),
  defineCase('an unfinished snapshot', 'starts confirmed snapshotDamaged', (files) =>
    files.change(SNAPSHOT, (file) => file.subarray(0, 3_000)),
  ),
  defineCase('a snapshot with a wrong checksum', 'starts inferred snapshotDamaged', (files) =>
    files.change(SNAPSHOT, flipValue),
  ),
  defineCase(
    'a damaged snapshot whose log is purged',
    'fails confirmed snapshotDamaged gap > resync repairedCopy',
    (files) => {
      files.change(SNAPSHOT, flipValue);
      files.remove(OLD_LOG);
    },
  ),
  defineCase('a snapshot that is ahead of the logs', 'fails confirmed logsEndEarly > resync repairedCopy', (files) => {
    files.append(buildCreateTxnBody('/app/late'));
    files.write('snapshot.100000030', files.encodeSnapshot());
    files.write(LAST_LOG, encodeTxnLog(files.txns.slice(32, -1)));
  }),
];

const MEMBER_FILES = [
  defineCase('an old currentEpoch', 'fails confirmed epoch > resync repairedCopy', (files) =>
    files.write('currentEpoch', '0'),
  ),
  defineCase('an empty currentEpoch', 'fails confirmed epoch > resync repairedCopy', (files) =>
    files.write('currentEpoch', ''),
  ),
  defineCase('a space after an epoch', 'fails confirmed epoch > resync repairedCopy', (files) =>
    files.write('acceptedEpoch', '1 '),
  ),
  defineCase('CRLF after an epoch', 'starts confirmed', (files) => files.write('acceptedEpoch', '1\r\n')),
  defineCase('no epoch files', 'starts confirmed', (files) => files.remove('currentEpoch', 'acceptedEpoch')),
  defineCase(
    'no acceptedEpoch, and a currentEpoch ahead of the data',
    'fails confirmed epoch > resync repairedCopy',
    (files) => {
      files.write('currentEpoch', '2');
      files.remove('acceptedEpoch');
    },
  ),
  defineCase(
    'an interrupted update of currentEpoch',
    'starts inferred epochInterrupted',
    (files) => {
      files.write('currentEpoch', '0');
      files.write('currentEpoch.tmp', '1');
    },
    'varies',
  ),
  defineCase('a space in myid', 'fails confirmed myid', (files) => files.write('../myid', '1 \n')),
];

const NAMES = [
  defineCase('a renamed log', 'fails confirmed notRead > repairedCopy', (files) => files.rename(LAST_LOG, 'last.bin')),
  defineCase(
    'a gzipped log',
    'fails confirmed notALog',
    (files) => {
      files.write(`${LAST_LOG}.gz`, gzipSync(files.read(LAST_LOG)));
      files.remove(LAST_LOG);
    },
    'varies',
  ),
  defineCase('a copy of a log', 'starts inferred duplicateRead', (files) =>
    files.write(`${LAST_LOG}.bak`, files.read(LAST_LOG)),
  ),
  defineCase('a gzipped snapshot without its suffix', 'fails confirmed notRead > repairedCopy', (files) => {
    files.change(SNAPSHOT, (file) => gzipSync(file));
    files.remove(OLD_LOG);
  }),
  defineCase('a log of another ensemble', 'fails inferred conflictRead', (files) =>
    files.write('log.100000015', encodeTxnLogOfAnotherEnsemble(makeZxidInFirstEpoch(0x15), 100)),
  ),
  defineCase(
    'a log without transactions that hides an earlier one',
    'fails confirmed shadowed > repairedCopy',
    (files) => {
      files.write(OLD_LOG, encodeTxnLog(files.txns));
      files.remove(MIDDLE_LOG, LAST_LOG);
      files.write('log.100000005', encodeTxnLog([]));
    },
  ),
  defineCase('logs in dataDir although dataLogDir is set', 'fails confirmed misplaced', (files) =>
    files.write('../logs/version-2/.keep', ''),
  ),
];

export const DATA_DIR_DAMAGE_CASES: readonly DataDirDamageCase[] = [
  defineCase('no damage', 'starts confirmed', () => undefined),
  ...SIZES,
  ...LOG_DAMAGE,
  ...SNAPSHOT_DAMAGE,
  ...MEMBER_FILES,
  ...NAMES,
];
