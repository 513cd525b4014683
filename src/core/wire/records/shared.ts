/** The records that many requests and replies share. */

import type { Acl, Id } from '../../model/acl.ts';
import type { Stat } from '../../model/stat.ts';
import { WireError } from '../../model/errors.ts';
import { intCodec, nullAsEmptyStringCodec, defineRecordCodec, ustringCodec, type JuteCodec } from '../jute/codec.ts';

export const STAT_BYTES = 68;

/**
 * The 68-byte Stat record (zookeeper.jute). This codec is written by hand because almost every reply contains a Stat,
 * and building an object literal is several times faster.
 */
export const StatRecord: JuteCodec<Stat> = {
  name: 'Stat',
  bytesMin: STAT_BYTES,
  read: (r) => ({
    czxid: r.long(),
    mzxid: r.long(),
    ctime: r.long(),
    mtime: r.long(),
    version: r.int(),
    cversion: r.int(),
    aversion: r.int(),
    ephemeralOwner: r.long(),
    dataLength: r.int(),
    numChildren: r.int(),
    pzxid: r.long(),
  }),
  write(w, v) {
    w.long(v.czxid);
    w.long(v.mzxid);
    w.long(v.ctime);
    w.long(v.mtime);
    w.int(v.version);
    w.int(v.cversion);
    w.int(v.aversion);
    w.long(v.ephemeralOwner);
    w.int(v.dataLength);
    w.int(v.numChildren);
    w.long(v.pzxid);
  },
};

/**
 * The Id record of an ACL entry. A null id is read as empty, because some clients encode the empty id of the `auth`
 * scheme as null.
 */
export const IdRecord: JuteCodec<Id> = defineRecordCodec('Id', { scheme: ustringCodec, id: nullAsEmptyStringCodec });

export const AclRecord: JuteCodec<Acl> = defineRecordCodec('ACL', { perms: intCodec, id: IdRecord });

/**
 * An ACL entry in a request. It treats nulls as Apache's server does (PrepRequestProcessor.fixupACL). A null scheme is
 * read as empty, and later rejected as invalid. A null id is an error unless the scheme is `auth`.
 */
export const RequestAclEntryCodec: JuteCodec<Acl> = {
  ...AclRecord,
  read(r) {
    const perms = r.int();
    const scheme = r.ustring();
    const id = r.ustring();
    if (id === null && scheme !== null && scheme !== 'auth')
      throw new WireError(`ACL entry with the scheme ${scheme} has no ID`);
    return { perms, id: { scheme: scheme ?? '', id: id ?? '' } };
  },
};
