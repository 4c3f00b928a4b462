// @ts-check
// Counts with their Korean counters, such as "2석".

/** @param {string} suffix @returns {(count: number) => string} */
const counter = (suffix) => (count) => count.toLocaleString("ko") + suffix;

/** @type {typeof import("./units.en.js").en} */
export const ko = {
  attempts: counter("번"),
  bookedSeats: counter("석"),
  bookings: counter("건"),
  halls: counter("개 상영관"),
  holds: counter("건"),
  keys: counter("개"),
  messages: counter("건"),
  people: counter("명"),
  queueTickets: counter("장"),
  records: counter("건"),
  refunds: counter("건"),
  rows: counter("열"),
  seats: counter("석"),
  showings: counter("개 회차"),
  tickets: counter("매"),
  visitors: counter("명"),
};
