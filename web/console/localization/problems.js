// @ts-check
// Reads the API's problem documents. problem-text.js turns them into messages for staff.

/** @param {Record<string, any>} problem @returns {string} */
export const problemKind = ({ type }) => type?.split(":").pop() ?? "";

/** Whether a venue's key was refused because the showing is at another venue. @param {{type?: string, reason?: string}} problem */
export const isOtherVenue = (problem) => problemKind(problem) === "forbidden" && problem.reason === "other-venue";
