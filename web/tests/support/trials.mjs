// @ts-check
// Keeps slow scenarios out of `.ci/run`.

/** The options of a test that only `.ci/trials` runs. */
export const SLOW_TRIAL = { skip: !process.env.USHER_STACK_SLOW && "trial: set USHER_STACK_SLOW=1" };
