/** Messages about reading and writing export files. */

import { defineMessages } from '../base/keyed-message.ts';

export const exportFileMessages = defineMessages('exportFile', {
  atLine: 'line {line}: {problem}',
  empty: 'the export file is empty',
  unknownFormat:
    'unrecognised file format. The supported formats are Zooscope, zk_shell, ZooNavigator, zkui and NiFi zk-migrator exports',
  prettyPrinted: 'the export is pretty-printed, but each JSON object must be on one line. Reformat the file with jq -c',
  noHeader:
    'unrecognised file format: the file does not start with an export header. To store a file as the data of one znode, run `create PATH @FILE` in zooscope sh',
  newerVersion:
    'the file has format version {version}, but this release supports only versions up to {supported}. Upgrade Zooscope',
  invalidVersion: 'invalid format version {version}',
  notJsonObject: 'expected a JSON object',
  invalidJson: 'invalid JSON',
  truncatedJson: 'the file is truncated: unexpected end of JSON',
  lineTooLong: 'the line exceeds the limit of {bytes} bytes',
  tooLargeToSort:
    'the file exceeds the limit of {bytes} bytes. This limit applies to unsorted exports and to exports from other tools',
  missingField: 'the field "{name}" is missing',
  notString: '"{name}" must be a string',
  notStringOrNull: '"{name}" must be a string or null',
  notNull: '"{name}" must be null',
  notBoolean: '"{name}" must be true or false',
  notCount: '"{name}" must be a non-negative integer',
  notArray: '"{name}" must be an array',
  notByteArray: '"{name}" must be an array of integers from -128 to 127',
  outsideRoot: 'the znode is outside the exported subtree {root}',
  notBase64: '"{name}" is not valid base64',
  invalidId: '"{name}" contains an invalid zxid or session ID',
  invalidKind: 'unknown znode kind {kind}',
  oneDataField: 'a znode must have exactly one of the fields "data", "text" and "base64"',
  unexpectedTtl: '"ttlMs" is allowed only for TTL znodes',
  invalidTtl: '"ttlMs" is out of range: {ttl}',
  invalidAclEntry: 'invalid ACL entry {entry}',
  invalidPerms: '"perms" in an ACL entry must be a 32-bit integer',
  unknownPermission: 'unknown ACL permission {name}',
  statLength: '"stat" must be an array of 10 values',
  statInteger: 'the times, versions and counts in "stat" must be integers',
  noTrailer: 'the file is truncated: the trailer line is missing. Export the subtree again',
  noTrailerAfterEdit:
    'the file is truncated: the trailer line is missing. If you removed the trailer on purpose, add {trailer} as the last line',
  unfinishedArchive:
    'the file is the archive of a deletion that did not finish, or a truncated copy of an archive. To restore the znodes in it without resuming the deletion, import it with --allow-edited --policy skip',
  unfinishedChanges:
    'the file is the archive of a command that did not finish, or a truncated copy of an archive. To revert the changes in it, import it with --allow-edited --policy unchanged --remove-extra',
  afterTrailer: 'unexpected content after the trailer line',
  rootNotFirst: 'the first znode must be the root of the export',
  duplicate: 'znode {path} appears twice',
  outOfOrder: 'znode {path} is out of order',
  parentMissing: 'the parent of znode {path} is missing',
  onlyDescendants: 'znode {path} is missing, but the file contains its descendants',
  modified: 'the file was modified after the export: {mismatch}',
  checksumNotLast: 'the trailer does not end with the checksum',
  countMismatch: '"{name}" is {expected} in the trailer, but the actual count is {actual}',
  checksumMismatch: 'the checksum does not match the content',
  noZnodes: 'the file contains no znodes',
  zkuiDeletion:
    'zkui deletion lines (starting with -) are not supported. Remove the line, and delete the znode separately',
  zkuiSyntax: 'expected a line of the form path=name=value',
  notInFile: 'the file does not contain the znode {path}',
  tooManyToBrowse: '{file} exceeds the limit of {limit} znodes for browsing. You can still import the file',
  changedSinceOpened: '{file} has changed since it was opened. Open the file again',
  replacedSinceChosen: '{file} has been replaced or deleted, and no longer has the state of that time',
  corruptZstd: 'the zstd data is corrupt after byte {offset}',
  corruptCompression: 'the {format} data is corrupt ({detail})',
  truncatedCompression: 'the file is truncated: unexpected end of {format} data',
  exists: '{file} already exists',
  createdMeanwhile: 'another process created {file} during the export, so the export was saved as {partial}',
  concurrentExport: 'another export is also writing to {file}. Wait for it to finish, or use another file name',
  partialTooShort: 'cannot resume the export: {file} is shorter than the recorded progress. Restart the export',
  partialKept: 'The partial export is in {file}',
  trashFailed:
    'Nothing was replaced, because the previous content could not be saved in {folder}. Make room there, or move the previous content away',
  folderDeletesMost:
    'nothing was written yet, because the export would delete {n} of the {total} {total|file|files} in {folder}',
  folderNotEmpty: 'the folder {folder} is not empty',
  folderHasExtra:
    'nothing was written, because the folder has {n} {n|entry|entries} without a znode, such as {file}. Choose another folder',
  folderPartialExport:
    'nothing was written, because {file} may belong to a znode that was not readable or not selected. Export the whole subtree, or choose another folder',
  folderUnrelated:
    'nothing was written, because {folder} has no name in common with the export, and all of its files would be deleted. Choose another folder, or empty it first',
  folderNameTaken:
    'nothing was written, because this disk ignores case, and a znode needs the name of {file}, which is ignored or has excluded files. Move or rename it first',
  folderGitFile:
    'nothing was written, because the export would delete the folder of {file}. Move or delete that folder first',
  folderIsServerData:
    '{file} belongs to a data directory or a backup archive, not to a plain folder. Open it as a data directory, or use `zooscope copy`',
  folderUnfinished: 'an export to {folder} did not finish. Repeat that export',
  folderLink: '{file} is a link that leaves the folder or forms a loop. Replace it with a copy',
  folderSkipStray: 'To skip it, use `zooscope import --skip-ignored`',
  folderSpecialFile: '{file} is not a regular file. Remove it from the folder',
  folderMetadata: 'the file zknode.json in {folder} is invalid. Restore it, or export the folder again',
  folderTooLarge: '{folder} exceeds the limit of {bytes} bytes for a folder. Import its subfolders separately',
  noFreeName: 'cannot suggest a file name, because too many exports named {name} already exist',
  notAbsolute: '{file} is not an absolute path. Enter the full path',
});
