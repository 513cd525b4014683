/** The limits of the server and the link: pipelined requests for known paths, whose replies are not decoded. */
import { encodeSetAclRequest, encodeString, OPEN_ACL, OpCode } from '../../scripts/golden/raw.mjs';
import { buildCreateRequests, buildDeleteRequests, sendPipelined } from './tree.mjs';

const ACL_ID = '192.0.2.1';

/** @param {import('./tree.mjs').Tree} tree @returns {import('./jobs.mjs').Job[]} */
export const listBareJobs = (tree) => [
  {
    // ZooKeeper cannot batch getACL, so this is the limit of every job that reads ACLs.
    name: 'get-acl',
    run: ({ route, source }) =>
      sendPipelined(
        route.port,
        tree.paths.map((path) => [OpCode.getACL, encodeString(source + path)]),
      ),
  },
  {
    name: 'create',
    needs: 'absent',
    leaves: tree.size,
    run: ({ route, target }) => sendPipelined(route.port, buildCreateRequests(tree, target)),
  },
  {
    name: 'acl',
    needs: 'present',
    addsAclId: ACL_ID,
    run: ({ route, target }) =>
      sendPipelined(
        route.port,
        tree.paths.map((path) => [OpCode.setACL, encodeSetAclRequest(target + path, [...OPEN_ACL, [1, 'ip', ACL_ID]])]),
      ),
  },
  {
    name: 'delete',
    needs: 'present',
    leaves: 0,
    run: ({ route, target }) => sendPipelined(route.port, buildDeleteRequests(tree.paths.map((path) => target + path))),
  },
];
