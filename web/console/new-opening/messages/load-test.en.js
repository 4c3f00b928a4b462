// @ts-check
// The English messages of the load test.

export const en = {
  checkOrder: "Visitors were admitted in queue order",
  checkCapacity: "Capacity was never exceeded",
  checkEntry: "Only admitted visitors entered",
  checkSeats: "No seat was sold twice",
  checkSeatLimit: "Nobody exceeded the seat limit",
  checkDurable: "Every confirmed action was recorded",
  checkOnce: "Repeated requests counted once",
  checkKept: "Nobody lost a queue position or seats",
  notRun: "no load test yet",
  inconclusive: "inconclusive",
  allPassed: "all checks passed",
  someFailed: "a check failed",
  starting: "Starting. Leaving this step stops the test.",
  /** @param {string} cause In English */
  couldNotRun: (cause) => `The load test could not run: ${cause}`,
  progressLabel: "Load test",
  /** @param {string} waiting @param {string} inside @param {string} finished */
  progress: (waiting, inside, finished) => ` ${waiting} waiting, ${inside} inside, ${finished} finished`,
  /** @param {string} examples In English */
  failed: (examples) => `failed: ${examples}`,
  passed: "passed",
  /** @param {string} cause In English */
  noVerdict: (cause) => `The result could not be checked: ${cause}`,
  /** @param {string} joined @param {string} entered @param {string} booked */
  summary: (joined, entered, booked) => `${joined} joined and ${entered} entered. Seats booked: ${booked}.`,
  result: "Result",
  check: "Check",
  needsSeats: "A load test needs an opening with seats",
  resultPrefix: "Load test: ",
  title: "Load test",
  explanation:
    "Simulated visitors book seats in a private copy of these halls, at high speed. The shop is not notified.",
  visitors: "Simulated visitors",
  timeLimit: "Time limit (seconds)",
  runAgain: "Run again",
  run: "Run load test",
};
