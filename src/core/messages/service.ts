/** The errors of the app's services, and of the link between the UI and the backend. */

import { defineMessages } from '../base/keyed-message.ts';

export const serviceMessages = defineMessages('service', {
  unknownProfile: 'saved connection {id} was not found',
  tooManyCalls: 'too many operations are in progress ({n})',
  featureNotLoaded: 'cannot load the feature {name}. If Zooscope was updated, restart it. Otherwise, reinstall it',
  connectionNotOpen: 'connection {id} is not open',
  connectionClosed: 'connection {id} was closed',
  viewOnly: 'this is not available with a view-only link',
  viewerLacksPassword:
    'a password of this connection is not saved, or the saved passwords are locked. Ask the person who shares it',
  viewerWatchPathTooLong: 'a view-only link cannot watch a path of more than {max} bytes',
  configuredProfile:
    '{name} is defined by the environment variables of "zooscope serve". Change them and restart Zooscope, or duplicate the connection',
  readOnly: '{command} is not allowed because the connection is read-only',
  tooManyConnections: 'cannot open more than {max} connections. Close a connection first',
  tooManyFiles: 'cannot open more than {max} files. Close a file first',
  tooManyWatches: 'cannot set more than {max} watches on one connection. Stop a watch first',
  tooManyAclScans: '{max} ACL scans are already running. Cancel a scan first',
  watchConflict:
    'cannot add a {added} watch to {path}, which already has a {existing} watch. Servers before ZooKeeper 3.9 keep only one of the two watches',
  wideChildWatch:
    '{path} has {count} children, and a children watch would make the server list them all. Add a persistent watch instead, which needs no list on ZooKeeper 3.6 or later',
  watchNotFound: 'watch {id} not found',
  maskedDigests: 'the ACL contains masked digest IDs (user:x). Saving this ACL would lock those users out',
  rootExists: 'the root znode always exists',
  previewExpired: 'the preview for deleting {path} has expired. Run the preview again',
  childrenUnlistable: 'the znode has children that cannot be listed (NotEmpty)',
  descendantSkipped: 'a descendant of the znode was skipped (NotEmpty)',
  recreated: 'the znode was deleted and recreated after the preview (BadVersion)',
  deleteSystemZnode: '{path} is a system znode and cannot be deleted',
  renameSystemZnode: '{path} is a system znode and cannot be renamed',
  renameTarget: 'the new path must have the same parent and a different name',
  renameTooLarge: '{path} is too large to rename in one transaction. Move the znode instead',
  renameResetsCounters:
    'renaming {path} would reset a sequence counter that the preview did not list. Check the new preview',
  renameNewEphemerals:
    '{path} has new ephemeral znodes, which a rename would delete. Review the rename again to confirm that',
  renameIncomplete: 'cannot rename {path} because this session cannot copy the whole subtree',
  notInExport: 'the file does not contain {path}. Paths in the file are relative to the exported znode {root}',
  aclNotInExport: 'the file does not contain the ACL of {path}',
  notOwnServer: '{server} is not a server of this connection',
  srvrNotAllowed: 'the server does not allow the four-letter command srvr',
  notServing: 'the server is running but has not joined the quorum',
  emptyResponse: 'the server sent an empty response',
  unexpectedResponse: 'unexpected response from the server: {response}',
  downloadOutsideFolder: 'cannot download {file}. Only export files in {folder} can be downloaded',
  backendNotConnected: 'not connected to the Zooscope backend',
  backendLost: 'the connection to the Zooscope backend was lost before it responded',
  backendUnreachable: 'cannot reach the Zooscope backend',
  backendStopped: 'Zooscope has stopped',
  backendRestarted: 'Zooscope was restarted. Open the new URL that is shown in the terminal',
  viewerSignedOut: 'this browser is no longer signed in. Reload the page, or ask for the current view-only link',
  tooManyWindows: 'Zooscope is already open in {max} browser tabs, which is the limit. Close one of them',
  backendSentInvalid: 'received an invalid message from the Zooscope backend',
  pageTooSlow: 'this page could not keep up with the events from Zooscope',
  callTooLarge: 'the request size of {bytes} bytes exceeds the limit of {max} bytes',
  uploadCancelled: 'the upload was cancelled',
  uploadTooLargeForProxy:
    'the reverse proxy rejected the file as too large (HTTP 413). Raise its limit, such as client_max_body_size in nginx',
  fileTransferRefused: 'the file transfer failed with HTTP status {status}. Reload the page and try again',
});
