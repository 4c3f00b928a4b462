import type { components } from "./schema.js";

type NameOf<Type> = Type extends `urn:usher:problem:${infer Name}` ? Name : never;

/** A request that usher refused, or that got no usable response. */
export class UsherError extends Error {
  constructor(status: number, body?: unknown, options?: { cause?: unknown });
  /** The HTTP status, or 0 if there was no response. */
  readonly status: number;
  /** The problem's name, such as `seats-taken`. Without a problem document, it is `no-response` or `bad-response`.
   * After `queue.close()`, it is `queue-closed`. */
  readonly kind:
    NameOf<components["schemas"]["ProblemType"]> | "no-response" | "bad-response" | "queue-closed" | (string & {});
  /** The problem document with the details, such as `alternative` or `refund`. Empty if there is none. */
  readonly problem: Partial<components["schemas"]["Problem"]>;
  /** Whether the failure is temporary. The request may have taken effect, so repeat it with the same ids. */
  readonly isRetryable: boolean;
}

/** A webhook or a pass that could not be verified. */
export class VerificationError extends Error {
  constructor(kind: VerificationError["kind"], message: string, cause: unknown);
  /** The cause. Your server should respond with 503 for `keys-unavailable`, and with 401 for the other kinds. */
  readonly kind: "invalid-webhook" | "invalid-pass" | "expired-pass" | "keys-unavailable";
}
