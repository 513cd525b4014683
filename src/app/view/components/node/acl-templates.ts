/** Templates for commonly used ACLs. */

import {
  AUTH_ID,
  WORLD_ANYONE_ID,
  CREATOR_ALL_ACL,
  OPEN_ACL,
  Perms,
  READ_ACL,
  type Acl,
} from '../../../../core/model/acl.ts';

export const ACL_TEMPLATES = {
  open: OPEN_ACL,
  readOnly: READ_ACL,
  creator: CREATOR_ALL_ACL,
  creatorAndRead: [
    { perms: Perms.ALL, id: AUTH_ID },
    { perms: Perms.READ, id: WORLD_ANYONE_ID },
  ],
} as const satisfies Record<string, readonly Acl[]>;

/** The initial value of a new ACL row. It grants READ, but only after the user enters an ID. */
export const NEW_ACL_ENTRY: Acl = { perms: Perms.READ, id: { scheme: 'digest', id: '' } };

export type AclTemplate = keyof typeof ACL_TEMPLATES;
