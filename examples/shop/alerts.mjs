// @ts-check

/**
 * Tells staff that an order needs them. Replace `console.error` with your mail or paging service. If this throws, the
 * shop sends the alert again.
 * @param {import("./orders.mjs").Order} order
 * @param {string} text
 */
export async function alertStaff({ opening, booking, charge }, text) {
  console.error(`ALERT for booking ${booking} in ${opening}, payment ${charge ?? "not made"}: ${text}`);
}
