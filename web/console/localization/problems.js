// @ts-check
// Reads the API's problem documents. problem-text.js turns them into messages for staff.

/** @param {Record<string, any>} problem @returns {string} */
export const problemKind = ({ type }) => type?.split(":").pop() ?? "";
