/** Names for work whose events come back to every window. */

/** One that no other window makes. Not `randomUUID`, which a page served by plain HTTP from another machine lacks. */
export const randomId = (): string => crypto.getRandomValues(new Uint32Array(4)).join('-');
