// @ts-check
// How the server names refunds.

/** The id of the refund that a cancellation makes due. @param {string} booking @param {number} seatsLeft */
export const refundId = (booking, seatsLeft) => `${booking}.${seatsLeft}`;
