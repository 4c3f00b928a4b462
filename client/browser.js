// @ts-check
// The SDK for a booking frontend: `usher-client/browser`. It wraps the modules in web/ that usher's own pages use.

export { createQueue } from "./browser/visitor.js";
export { createSeats } from "./browser/seats.js";
export { createTimetable } from "./browser/timetable.js";
export { UsherError } from "./errors.js";
export { signOut } from "../web/shared/member.js";
export { memberId } from "../web/shared/sign-in.js";
