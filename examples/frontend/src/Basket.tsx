import type { Hold } from "usher-client/browser";
import { Action } from "./Action";
import { Countdown } from "./Countdown";
import { formatPrice } from "./price";
import { hasPaymentFailed, pay, seats, useQueue } from "./usher";

export function Basket({ hold }: { hold: Hold }) {
  const isFree = useQueue().status?.rules.payment === "none";
  return (
    <section>
      <h2>
        Held for <Countdown until={hold.expiresAt} />
      </h2>
      <ul>
        {hold.places.map(({ seat, row, number, price }) => (
          <li key={seat}>{`Row ${row}, seat ${number} ${formatPrice(price)}`}</li>
        ))}
      </ul>
      {hold.payBy ? (
        <p>We are waiting for your transfer.</p>
      ) : (
        <>
          {hasPaymentFailed && <p>The payment has failed. You can try again.</p>}
          <Action run={() => (isFree ? seats.confirm(hold.id) : pay(hold.id))}>{isFree ? "Book" : "Pay"}</Action>
          <Action run={() => seats.extend(hold.id)}>More time</Action>
          <Action run={() => seats.release(hold.id)}>Release</Action>
        </>
      )}
    </section>
  );
}
