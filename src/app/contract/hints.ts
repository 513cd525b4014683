/**
 * What a failure may tell people to try: the keys of the view's messages that `Failure.hint` takes its value from,
 * as they stand there, `hint.` included. Every language has a text for each. A feature names its own hints in its
 * `FailureTable`.
 */

export const HINTS = [
  /** The name of the host is not known: spelling, VPN, DNS. */
  'hint.checkName',
  /** Nothing listens there: host, port, firewall, whether the server runs. */
  'hint.checkPort',
  /** Another program or another port of the server listens there. */
  'hint.clientPort',
  /** It listens and says nothing useful: not a ZooKeeper client port, TLS only, or no quorum. */
  'hint.checkServer',
  /** A member without a leader: an election, or too few servers. */
  'hint.notServing',
  'hint.checkConnectString',
  /** A certificate that nobody trusted has signed: compare it, then accept it or trust its authority. */
  'hint.trust',
  'hint.certificateName',
  'hint.certificateDates',
  /** The server wants to see a certificate, or another one. */
  'hint.clientCertificate',
  /** TLS on a port without it, or the reverse. */
  'hint.otherKind',
  /** A file with keys or certificates: the file, or its password. */
  'hint.tlsFile',
  'hint.tlsFields',
  /** The settings of the server for TLS. */
  'hint.serverTls',
  'hint.checkCredentials',
  /** Add credentials that the ACL allows. */
  'hint.addAuth',
  /** The session is over: open a new one. */
  'hint.reopen',
  /** The connection was lost: wait for it to come back, then look before trying again. */
  'hint.lookThenRetry',
  'hint.retry',
  'hint.later',
  /** The node is gone or new: refresh. */
  'hint.refresh',
  /** Somebody changed it: compare and decide. */
  'hint.compare',
  'hint.chooseOtherName',
  /** Delete the children first, or make a new preview. */
  'hint.children',
  'hint.newPreview',
  'hint.checkAcl',
  /** Over jute.maxbuffer: make it smaller, or raise the limit on every server and in the connection. */
  'hint.tooBig',
  'hint.quota',
  /** The server is too old for this, or it is switched off there. */
  'hint.olderServer',
  /** The server has lost its quorum and takes no writes. */
  'hint.noQuorum',
  /** The connection is set to read-only. */
  'hint.readOnlyConnection',
  /** The chroot of the connect string does not exist. */
  'hint.chroot',
  /** Root cannot be read; any path can still be opened. */
  'hint.openPath',
  'hint.checkPath',
  /** An export that is no export, is broken, or is not there: another file, or the one it was made from. */
  'hint.checkFile',
  'hint.dataDir',
  /** There is no such file, or it is none. */
  'hint.otherFile',
  /** The system lets this user not at the file. */
  'hint.fileRights',
  /** What is to be written has no parent there. */
  'hint.makeParent',
  /** A transfer ends at nodes that differ: the rule for them, or the nodes, have to change. */
  'hint.otherPolicy',
  /** The disk refused: space, rights. */
  'hint.checkDisk',
  /** No keychain: passwords can be kept under a passphrase, or in memory. */
  'hint.keepOtherwise',
  /** The local server did not run: see its log. */
  'hint.localServer',
  /** The view lost its host: it comes back by itself, or Zooscope has to be opened again. */
  'hint.appLost',
  'hint.chooseAcl',
  /** Ours: please report it. */
  'hint.report',
] as const;

export type Hint = (typeof HINTS)[number];
