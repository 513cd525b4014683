/** The errors of local ensembles that can reach the UI and have no `reason` key. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const localEnsembleErrors = defineMessages('localEnsemble', {
  ensembleNotFound: 'local ensemble {id} does not exist',
  invalidId: 'invalid local ensemble ID: {id}',
  serverNotInEnsemble: 'the ensemble has no server {id}',
  beingDeleted: 'the local ensemble is being deleted',
  stoppedDuringStart: 'the servers were stopped during startup',
  observersNeedEnsemble: 'a standalone server cannot have observers. Use at least two voting members',
  stillRunning: 'cannot change the engine while the servers are running. Stop the ensemble first',
  nameMismatch: 'the name that you typed does not match “{name}”',
  seedFailed: 'the import failed, so the seed {file} was not loaded',
  seedSkippedFiles: 'The seed was loaded without its ignored files: {files}.',
  seedHasSasl:
    'Some znodes of the seed have sasl ACLs, such as {path}. To read and change them without a login, add skipACL=yes to each server’s zoo.cfg, and restart the ensemble.',
  invalidSampleTree: 'cannot read the sample data: {cause}',
  noFreePorts: 'cannot find {n} free {n|port|ports} between {min} and {max}',
  noFreePortRange: 'cannot find {n} consecutive free {n|port|ports} between {min} and {max}',
  portsTooHigh: 'the client ports {first} to {last} exceed the maximum of 65535. Choose a lower client port',
  signalNotSent: '{cause}, so no signal was sent to the process. Try again, or stop the process manually',
  processStuck: 'process {pid} did not exit after it was killed',

  zooKeeperNotFound: 'Apache ZooKeeper was not found: {searched}',
  zooKeeperAdvice: 'Specify its directory with --zookeeper or ZOOKEEPER_HOME (on Debian: apt install zookeeper)',
  javaNotFound: 'Java was not found: {searched}',
  javaAdvice: 'Add java to PATH or set JAVA_HOME (on Debian: apt install default-jre-headless)',
  variableNotSet: '{name} is not set',
  notOnPath: '{name} is not on PATH',
  missing: '{path} does not exist',
  notExecutable: '{path} does not exist or is not executable',
  failedToRun: '{path} failed to run',
  noJar: '{path} and its lib directory contain no ZooKeeper JAR file',

  cannotReadEnsemble: 'cannot read the local ensemble in {dir}: {cause}',
  cannotReadServer: 'cannot read the server’s files: {cause}',
  cannotCreateFiles: 'cannot create the server files in {dir}: {cause}',
  cannotWrite: 'cannot write to {dir}: {cause}',
  cannotDelete: 'cannot delete {dir}: {cause}',
  directoryMissing: 'the directory does not exist',
  directoryEmpty: 'the directory contains no servers',
  serverNotInDirectory: '{dir} does not contain server {id}',
  directoryLocked:
    'another process, possibly “zooscope ensemble”, is running the servers in {dir}. Stop that process first',
  foreignDirectory: 'cannot delete {dir}, because Zooscope did not create that directory',
  notAnEnsemble:
    '{dir} is not an ensemble directory, and contains other files ({names}). Choose an empty or new directory',
  runConfigHint: 'To start a single server with this configuration, run: zooscope server {file}',
  serveDataHint: 'To serve this data, set dataDir={dir} in a zoo.cfg and run: zooscope server zoo.cfg',
  wrongDataDir: 'dataDir is {actual}, but must be {expected}. If the directory was moved or copied, correct dataDir',
  memberMismatch: 'the configured servers ({configured}) do not match the server directories in {dir} ({found})',
  removedMembersHint: 'If reconfig removed servers, move their directories elsewhere: {names}',
  settingMissing: '{key} is not set',
});
