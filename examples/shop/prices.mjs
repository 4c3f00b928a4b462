// @ts-check
// What the shop charges: usher's price for each seat and ticket type, less a discount.

/** @typedef {{amount: number, currency: string}} Money In minor units. */
/** @typedef {{seat: string, name: string, price: Money}} Item */

/** Percent off, by discount code. */
export const DISCOUNTS = new Map([["", 0], ["FAN10", 10]]);

/** ISO 4217's exceptions to two decimals. `Intl` has other defaults for some currencies. */
const DECIMALS = new Map([
  [0, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF"],
  [3, "BHD IQD JOD KWD LYD OMR TND"],
  [4, "CLF UYW"],
]);

/**
 * Rounds each seat, not the total, so that seats refunded one by one add up to the payment.
 * @param {Item[]} items
 * @param {string} discount
 * @returns {Record<string, Money>} the `paid` field of a booking
 */
export function discountedAmounts(items, discount) {
  const percent = DISCOUNTS.get(discount) ?? 0;
  return Object.fromEntries(items.map(({ seat, price: { amount, currency } }) => (
    [seat, { amount: amount - Math.round(amount * percent / 100), currency }])));
}

/**
 * @param {Record<string, Money>} amounts of one hold, and so in one currency
 * @returns {Money}
 */
export const totalOf = (amounts) => Object.values(amounts).reduce((sum, next) => ({ ...sum, amount: sum.amount + next.amount }));

/** @param {Money} money */
export function formatMoney({ amount, currency }) {
  const decimals = [...DECIMALS].find(([, codes]) => codes.includes(currency))?.[0] ?? 2;
  return new Intl.NumberFormat("en", { style: "currency", currency, minimumFractionDigits: decimals }).format(amount / 10 ** decimals);
}
