// Connects the app to usher and to the shop.

import { useSyncExternalStore } from "react";
import { createQueue, createSeats } from "usher-client/browser";

const { VITE_USHER_URL = "http://127.0.0.1:8080", VITE_SHOP_URL = "http://127.0.0.1:3000" } = import.meta.env;
const opening = new URLSearchParams(location.search).get("opening") ?? "concert";

export const queue = createQueue({ baseUrl: VITE_USHER_URL, opening });
export const seats = createSeats(queue);
export const useQueue = () => useSyncExternalStore(queue.subscribe, queue.getSnapshot, queue.getServerSnapshot);
export const useSeats = () => useSyncExternalStore(seats.subscribe, seats.getSnapshot, seats.getServerSnapshot);

/** The shop sends the visitor back with `#payment=declined` if the payment has failed. */
export const hasPaymentFailed = location.hash.startsWith("#payment=");

// A payment app may return in another browser, so the shop sends the ticket along. The store's `error` shows a failure.
if (location.hash.startsWith("#ticket=")) seats.addTicket(location.hash.split("=")[1]).catch(() => {});

export async function pay(hold: string) {
  const { pass, ...ids } = await seats.startPayment(hold, { isRetry: hasPaymentFailed });
  location.assign(`${VITE_SHOP_URL}/pay?${new URLSearchParams(ids)}#pass=${pass}`);
}
