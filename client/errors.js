// @ts-check
// The errors that the browser and server SDKs throw.

const PROBLEM_PREFIX = "urn:usher:problem:";

const NO_RESPONSE =
  "No response. Check the network and `baseUrl`, and for a page that its origin is in `http.allowed_origins`.";

export class UsherError extends Error {
  name = "UsherError";

  /**
   * @param {number} status 0 if there was no response.
   * @param {any} [body] The response's body, which need not be a problem document if a proxy sent it.
   * @param {ErrorOptions} [options]
   */
  constructor(status, body, options) {
    const isProblem = typeof body?.type === "string" && body.type.startsWith(PROBLEM_PREFIX);
    const unexpected = `Unexpected response with status ${status}. Check \`baseUrl\` and the proxy in front of usher.`;
    super(isProblem ? (body.detail ?? body.title) : status === 0 ? NO_RESPONSE : unexpected, options);
    this.status = status;
    /** @type {string} */
    this.kind = isProblem ? body.type.slice(PROBLEM_PREFIX.length) : status === 0 ? "no-response" : "bad-response";
    this.problem = isProblem ? body : {};
    this.isRetryable = (status === 0 && !isProblem) || status === 429 || status >= 500;
  }
}

export class VerificationError extends Error {
  name = "VerificationError";

  /**
   * @param {import("./errors.js").VerificationError["kind"]} kind
   * @param {string} message
   * @param {unknown} cause
   */
  constructor(kind, message, cause) {
    super(message, { cause });
    this.kind = kind;
  }
}
