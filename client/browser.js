// @ts-check
// The SDK for a booking frontend: `usher-client/browser`. It adapts the modules that usher's own pages run on, in web/.

export { createQueue } from "./browser/queue.js";
export { createSeats } from "./browser/seats.js";
export { UsherError } from "./errors.js";
