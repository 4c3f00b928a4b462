// @ts-check
// Formats amounts of money, which the API gives in minor units (such as cents).

/** Currencies whose ISO 4217 minor unit is not two decimals. Browsers use other digit counts for some currencies, which
 * would make a price a hundred times too high. */
const ZERO_DECIMAL_CURRENCIES = "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF".split(" ");
const THREE_DECIMAL_CURRENCIES = "BHD IQD JOD KWD LYD OMR TND".split(" ");
const FOUR_DECIMAL_CURRENCIES = "CLF UYW".split(" ");

/** @param {string} currency */
export const minorUnitDigits = (currency) =>
  ZERO_DECIMAL_CURRENCIES.includes(currency)
    ? 0
    : THREE_DECIMAL_CURRENCIES.includes(currency)
      ? 3
      : FOUR_DECIMAL_CURRENCIES.includes(currency)
        ? 4
        : 2;

/**
 * @param {string} language
 * @param {{amount: number, currency: string}} money
 * @returns {string}
 */
export function money(language, { amount, currency }) {
  if (language === "ko" && currency === "KRW") return `${new Intl.NumberFormat("ko").format(amount)}원`;
  const digits = minorUnitDigits(currency);
  const format = (/** @type {number | undefined} */ fractionDigits) =>
    new Intl.NumberFormat(language, {
      style: "currency",
      currency,
      minimumFractionDigits: fractionDigits,
      maximumFractionDigits: fractionDigits,
    });
  // Omit the decimals of a whole amount if the currency is customarily written without them.
  const customaryDigits = format(undefined).resolvedOptions().maximumFractionDigits ?? digits;
  const fractionDigits = amount % 10 ** digits === 0 ? Math.min(customaryDigits, digits) : digits;
  return format(fractionDigits).format(amount / 10 ** digits);
}
