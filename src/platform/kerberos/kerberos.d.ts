/**
 * Declares the parts of the optional `kerberos` package that the app uses, because the package may be missing at
 * compile time. Tokens are base64 strings.
 */

declare module 'kerberos' {
  export interface Context {
    readonly contextComplete: boolean;
    readonly username: string | null;
    step(token: string): Promise<string | null>;
    unwrap(token: string): Promise<string>;
    wrap(token: string, options: { user: string }): Promise<string>;
  }

  export function initializeClient(
    service: string,
    options: { principal: string; mechOID: number; flags: number },
  ): Promise<Context>;
  export const GSS_MECH_OID_KRB5: number;
  export const GSS_C_MUTUAL_FLAG: number;
}
