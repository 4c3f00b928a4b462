import type { Price } from "usher-client/browser";

/** Formats an amount in minor units. For a few currencies, `Intl` assumes other decimals than ISO 4217 and usher. */
export function formatPrice(price: Price | null) {
  if (!price) return "";
  const format = new Intl.NumberFormat("en", { style: "currency", currency: price.currency });
  return format.format(price.amount / 10 ** (format.resolvedOptions().maximumFractionDigits ?? 2));
}
