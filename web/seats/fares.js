// @ts-check
// Computes a seat's current price by the same rule as `Prices::fare` in events/src/prices.rs. Use it only for seats on
// offer: held and booked seats keep the price that the server gave them.

/**
 * @typedef {{amount: number, currency: string}} Money
 * @typedef {{name: string, titles?: Record<string, string>, category_prices?: Record<string, Money>}} TicketType
 * @typedef {{category_prices?: Record<string, Money>, seat_prices?: Record<string, Money>, ticket_types?: TicketType[]}} PriceList
 * @typedef {{type: string, price: Money | null}} Fare
 */

/**
 * Looks up own properties only, because operators choose the names and could use one such as "constructor".
 * @param {Record<string, Money> | undefined} prices
 * @param {string} name
 */
const lookUpPrice = (prices, name) => (prices && Object.hasOwn(prices, name) ? prices[name] : null);

export class Fares {
  /**
   * @param {PriceList} plan
   * @param {PriceList} [showing] Overrides the plan's prices key by key, and its ticket types as a whole.
   */
  constructor(plan, showing = {}) {
    this.plan = plan;
    this.showing = showing;
    /** The ticket types; the first is the default. */
    this.types = (showing.ticket_types?.length ? showing.ticket_types : plan.ticket_types) ?? [];
  }

  /** The plan's price list with the showing's overrides applied. @returns {Required<PriceList>} */
  get merged() {
    const { plan, showing } = this;
    return {
      category_prices: { ...plan.category_prices, ...showing.category_prices },
      seat_prices: { ...plan.seat_prices, ...showing.seat_prices },
      ticket_types: this.types,
    };
  }

  /** @param {string} category */
  ofCategory(category) {
    return lookUpPrice(this.showing.category_prices, category) ?? lookUpPrice(this.plan.category_prices, category);
  }

  /** @param {string} seat */
  #seatPrice(seat) {
    return lookUpPrice(this.showing.seat_prices, seat) ?? lookUpPrice(this.plan.seat_prices, seat);
  }

  /**
   * The price of the default ticket type.
   * @param {string} seat
   * @param {string} category
   */
  standard(seat, category) {
    return this.#seatPrice(seat) ?? this.ofCategory(category);
  }

  /**
   * The ticket types that are sold for a seat, the default first.
   * @param {string} seat
   * @param {string} category
   * @returns {Fare[]}
   */
  offers(seat, category) {
    return this.types.flatMap(({ name, category_prices: prices }, index) => {
      const price = index === 0 ? this.ofCategory(category) : lookUpPrice(prices, category);
      return index === 0 || price ? [{ type: name, price: this.#seatPrice(seat) ?? price }] : [];
    });
  }
}
