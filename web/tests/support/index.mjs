// @ts-check
// The one module that tests and benchmarks import for shared helpers. It builds on service.mjs and halls.mjs.

export { largeHall, oneSmallHall, twoHalls } from "../halls.mjs";
export {
  BINARY,
  DESKTOP,
  MERCHANT_KEY,
  PHONE,
  Service,
  freePort,
  KEY as OPERATOR_KEY,
  PATIENCE_MS as TIMEOUT_MS,
  done as closeContexts,
  launch as launchBrowser,
  looksWell as assertAccessible,
  open as openPage,
  scene as waitForScene,
  speak as selectLanguage,
  visitor as newContext,
  withoutLongTimers as disableLongTimers,
} from "../service.mjs";
export * from "./api.mjs";
export * from "./browser.mjs";
export * from "./console.mjs";
export * from "./fixtures.mjs";
export * from "./http.mjs";
export * from "./processes.mjs";
export * from "./random.mjs";
export * from "./schedules.mjs";
export * from "./trials.mjs";
export * from "./wait.mjs";
