/** The minimal HTTP interface that the AdminServer needs. The platform layer implements it. */

export interface HttpRequest {
  readonly method: string;
  /** The percent-decoded path, without the query string. */
  readonly path: string;
  readonly query: ReadonlyMap<string, string>;
  /** The value of the Authorization header, or null if it is absent. */
  readonly authorization: string | null;
  readonly remoteAddress: string;
  /** The request body. If the handler does not read all of it, the rest is discarded or the connection is closed. */
  readonly body: AsyncIterable<Uint8Array>;
}

export interface HttpResponse {
  readonly status: number;
  readonly contentType: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: Uint8Array | AsyncIterable<Uint8Array>;
}

export type HttpHandler = (request: HttpRequest) => Promise<HttpResponse>;

export interface HttpListener {
  readonly port: number;
  close(): Promise<void>;
}

/**
 * Starts an HTTP server.
 *
 * @throws UsageError if it cannot listen on the address.
 */
export type HttpListenerFactory = (
  options: { readonly host: string | null; readonly port: number; readonly idleTimeoutMs: number },
  handler: HttpHandler,
) => Promise<HttpListener>;
