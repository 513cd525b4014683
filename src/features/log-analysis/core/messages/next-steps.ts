/** The next steps that the cause rules refer to. None of them deletes data. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const nextStepMessages = defineMessages('logAnalysisStep', {
  readErrors: 'Read the first of the errors, and the lines before it. Later errors are often its consequences.',
  addLogs: 'Add the logs of all servers and of an affected client, from a few minutes before the incident.',
  clusterStatus: "Run zooscope cluster status to see each server's current role and zxid.",
  inspect: "Run zooscope inspect on the server's data directory to check each file.",
  top: 'Run zooscope top to see which clients cause the load.',
  copyDataDir: 'Copy the data directory before you change anything in it.',
  freeDiskSpace:
    'Enlarge the volume or free space on it, and check quotas. Do not delete snapshots or transaction logs by hand.',
  enableAutopurge: 'Check that autopurge.purgeInterval is set, so that old files do not accumulate.',
  raiseHeap:
    'If the Java heap was full, compare -Xmx with the size of the data. If the host or container ran out of memory, raise its limit, and keep -Xmx well below it.',
  findLargeSubtrees:
    'Look for large znodes and long child lists. zooscope inspect reads a data directory without a running server.',
  raiseFileLimit:
    'Raise the limit of open files (ulimit -n, or LimitNOFILE in systemd), and look for a client that leaks connections.',
  checkOwnership: "Check that the server's user owns dataDir and dataLogDir, and that the volume is mounted writable.",
  planRollover:
    'The ensemble recovers by itself. To choose the time of the next election, restart the leader before the counter runs out again.',
  compareMyid:
    "Check that the myid file in dataDir holds the number of this host's server.N line, and that no other server uses that number.",
  compareMembers: 'Compare the server.N lines of all servers, including their dynamic configuration files.',
  correctSetting:
    'Correct the configuration, and start the server again. If the evidence quotes a value but names no setting, search zoo.cfg and the dynamic configuration file for that value.',
  findPortOwner:
    'Find the process that uses the port, for example with ss -ltnp. The process may be an earlier instance, or a server with the same myid. The AdminServer uses port 8080 unless admin.serverPort is set.',
  trustEmptySnapshot:
    'Only if this is an upgrade from 3.4 and the logs are complete, set snapshot.trust.empty=true until the server has written a snapshot. Otherwise that setting loses data, as it can on 3.5.6.',
  raiseMaxBuffer:
    'Make the request smaller, or raise the Java system property jute.maxbuffer above the logged length on all servers and clients. Do not delete the data directory.',
  compareData: "Compare this server's data with the leader's before you restart either of them.",
  checkCertificates:
    'Check the path, type and password of each store, the expiry date and host names of each certificate, and that the other side trusts its CA certificate.',
  compareTls:
    'Check that TLS clients use secureClientPort and others use clientPort, and that sslQuorum is the same on all servers.',
  disableFipsMode:
    'Start the servers and their Java clients with -Dzookeeper.fips-mode=false. If you need FIPS mode, use Kerberos or client certificates instead.',
  checkJaas: 'Compare the JAAS sections of both sides. With Kerberos, also check the principals, keytabs and clocks.',
  checkGc: "Check the server's GC log, and the host's swapping, CPU throttling and snapshots at that time.",
  findLogGap:
    "Check whether the leader's log has a gap at that time while the other logs continue. A paused process logs nothing.",
  checkClientServer:
    "Find in the client's log the server that it was connected to, and check that server's GC log and host at that time. A server that pauses for less than syncLimit × tickTime stays in the quorum, and may log nothing about it.",
  enablePauseMonitor: 'If jvm.pause.monitor is off, enable it (3.6 or newer), so that the server logs its pauses.',
  checkStorage: 'Check the storage latency of these servers at that time.',
  dedicateLogDisk: 'Put dataLogDir on a device that nothing else writes to.',
  bindReachableAddress:
    "Check what the server's own name resolves to in /etc/hosts. Use an address that the others can reach, or set quorumListenOnAllIPs=true.",
  checkNetwork: 'Check the network, firewalls and proxies between the hosts at that time.',
  checkDns:
    'Resolve the name on the host that logged the error. In Kubernetes, check that the headless service sets publishNotReadyAddresses.',
  raiseInitLimit:
    'Compare the time that a snapshot takes to transfer and load with initLimit × tickTime, and raise initLimit on all servers if necessary.',
  checkPorts:
    'Check that the server is running, and that the others can connect to both ports in its server.N line. If that line names a NAT or service address, set quorumListenOnAllIPs=true.',
  checkProcess:
    "Find out why the process ended: check the service manager, the kernel's OOM messages, or kubectl logs --previous.",
  findConnectionLeak:
    'Check whether the application at that address leaks connections. If many clients share the address, raise maxClientCnxns.',
  findOldData:
    'Check whether dataDir or dataLogDir has changed, or a volume was replaced or not mounted. The old files may still exist.',
  preserveOldData:
    'If a server still has the old data, copy its data directory now, and do not let it join the empty servers.',
  restoreBackup: 'If the old files are gone, restore a backup with zooscope backup restore.',
  checkDataLoss:
    'If all servers are behind the client, find out why their data is older. After a deliberate restore, restart the clients.',
  checkConnectionString: "Check that the connection string names the servers' clientPort.",
  checkClientAddress:
    "Check the hosts and ports in the connection string from the client's host. In a container, localhost is the container itself.",
  compareVersions:
    'Compare the releases of the client library and the server. TTL znodes also need extendedTypesEnabled=true.',
  checkThreadLimit:
    "Check ulimit -u, TasksMax in systemd, the container's PID and memory limits, and whether an old container runtime blocks new threads.",
  resynchronise:
    'Only if the other servers have a quorum and all of your data, stop this server, move its version-2 directories aside, and start it. It then copies the data from the leader.',
  compareAcl:
    "Compare the ACL of the znode, or of its parent for a create or delete, with the client's credentials. Do not set skipACL, which disables all ACLs.",
  upgradeClient: 'Upgrade the ZooKeeper library of the application to 3.5 or newer.',
  checkClientGc: "Check the client's GC log, and its host's swapping and CPU throttling at that time.",
  reviewSessionTimeout:
    'If such pauses cannot be avoided, raise the session timeout, and maxSessionTimeout on the servers.',
});
