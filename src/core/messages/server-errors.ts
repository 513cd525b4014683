/** The descriptions of ZooKeeper's error codes. Each includes the name of its code, because users search for it. */

import { defineMessages } from '../base/keyed-message.ts';

export const serverErrorMessages = defineMessages('serverError', {
  Ok: 'no error',
  SystemError: 'the server reported a system error (SystemError)',
  RuntimeInconsistency: 'not executed because an earlier operation in the transaction failed (RuntimeInconsistency)',
  DataInconsistency: 'the server reported inconsistent data (DataInconsistency)',
  ConnectionLoss: 'connection lost before the server responded (ConnectionLoss)',
  MarshallingError: 'the server could not parse the request (MarshallingError)',
  Unimplemented: 'the server does not support this operation or has disabled it (Unimplemented)',
  OperationTimeout: 'operation timed out (OperationTimeout)',
  BadArguments: 'the server rejected the arguments (BadArguments)',
  UnknownSession: 'the server does not recognise this session (UnknownSession)',
  NewConfigNoQuorum:
    'the new configuration has no quorum of servers that are connected and in sync with the leader (NewConfigNoQuorum)',
  ReconfigInProgress: 'another reconfiguration is in progress (ReconfigInProgress)',
  ApiError: 'the server reported an API error (ApiError)',
  NoNode: 'znode does not exist (NoNode)',
  NoAuth: 'permission denied by the ACL (NoAuth)',
  BadVersion: 'znode version does not match the expected version (BadVersion)',
  NoChildrenForEphemerals: 'an ephemeral znode cannot have children (NoChildrenForEphemerals)',
  NodeExists: 'znode already exists (NodeExists)',
  NotEmpty: 'znode has children (NotEmpty)',
  SessionExpired: 'the session has expired (SessionExpired)',
  InvalidCallback: 'invalid callback (InvalidCallback)',
  InvalidAcl: 'invalid ACL (InvalidACL)',
  AuthFailed: 'the server rejected the credentials (AuthFailed)',
  SessionMoved: 'the session has moved to another server (SessionMoved)',
  NotReadOnly: 'the server is in read-only mode because it has lost its quorum (NotReadOnly)',
  EphemeralOnLocalSession: 'a local session cannot create ephemeral znodes (EphemeralOnLocalSession)',
  NoWatcher: 'watch not found (NoWatcher)',
  RequestTimeout: 'request timed out (RequestTimeout)',
  ReconfigDisabled: 'reconfiguration is disabled because reconfigEnabled is false on the server (ReconfigDisabled)',
  SessionClosedRequireSaslAuth:
    'the server requires authentication, such as SASL or Kerberos, before any request (SessionClosedRequireSaslAuth)',
  QuotaExceeded: 'quota exceeded (QuotaExceeded)',
  ThrottledOp: 'the server is overloaded and rejected the request (ThrottledOp)',
  unknown: 'the server returned the unknown error code {code}',
});
