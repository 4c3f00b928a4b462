// @ts-check
// Counts with their English nouns, such as "2 seats".

/** @param {string} singular @returns {(count: number) => string} */
const noun =
  (singular, plural = `${singular}s`) =>
  (count) =>
    `${count.toLocaleString("en")} ${count === 1 ? singular : plural}`;

export const en = {
  attempts: noun("attempt"),
  bookedSeats: noun("booked seat"),
  bookings: noun("booking"),
  halls: noun("hall"),
  holds: noun("hold"),
  keys: noun("key"),
  messages: noun("message"),
  people: noun("person", "people"),
  queueTickets: noun("queue ticket"),
  records: noun("record"),
  refunds: noun("refund"),
  rows: noun("row"),
  seats: noun("seat"),
  showings: noun("showing"),
  tickets: noun("ticket"),
  visitors: noun("visitor"),
};
