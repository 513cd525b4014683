export { rightsOf, type Rights } from '../../model/acl-rights.ts';
