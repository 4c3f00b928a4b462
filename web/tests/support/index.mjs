// @ts-check
// The one module that tests and benchmarks import for shared helpers. It builds on service.mjs and halls.mjs.

export { largeHall, oneSmallHall, twoHalls } from "../halls.mjs";
export {
  BINARY, DESKTOP, KEY, MERCHANT_KEY, PATIENCE_MS, PHONE, Service, done, freePort, launch, looksWell, open, scene,
  speak, visitor, withoutLongTimers,
} from "../service.mjs";
export * from "./api.mjs";
export * from "./browser.mjs";
export * from "./console.mjs";
export * from "./fixtures.mjs";
export * from "./http.mjs";
export * from "./processes.mjs";
export * from "./wait.mjs";
