// @ts-check
// Computes what the shop charges: usher's price for each seat and ticket type, minus a discount.

/** @typedef {{amount: number, currency: string}} Money The amount is in minor units, such as cents. */
/** @typedef {{seat: string, name: string, price: Money}} Item */

/** Maps each discount code to its percentage. */
export const DISCOUNTS = new Map([
  ["", 0],
  ["FAN10", 10],
]);

/** The currencies that do not have two decimals in ISO 4217. `Intl` uses different defaults for some of them. */
const DECIMALS_BY_CURRENCY = new Map([
  [0, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF"],
  [3, "BHD IQD JOD KWD LYD OMR TND"],
  [4, "CLF UYW"],
]);

/**
 * Applies a discount. Each seat is rounded separately, so that refunds of single seats add up to the payment.
 * @param {Item[]} items
 * @param {string} discount
 * @returns {Record<string, Money>} the `paid` field of a booking
 */
export function discountedAmounts(items, discount) {
  const percent = DISCOUNTS.get(discount) ?? 0;
  return Object.fromEntries(
    items.map(({ seat, price: { amount, currency } }) => [
      seat,
      { amount: amount - Math.round((amount * percent) / 100), currency },
    ]),
  );
}

/**
 * @param {Record<string, Money>} amounts The seat prices of one hold, which all have the same currency.
 * @returns {Money}
 */
export const totalOf = (amounts) =>
  Object.values(amounts).reduce((sum, next) => ({ ...sum, amount: sum.amount + next.amount }));

/** @param {Money} money */
export function formatMoney({ amount, currency }) {
  const decimals = [...DECIMALS_BY_CURRENCY].find(([, codes]) => codes.includes(currency))?.[0] ?? 2;
  return new Intl.NumberFormat("en", { style: "currency", currency, minimumFractionDigits: decimals }).format(
    amount / 10 ** decimals,
  );
}
