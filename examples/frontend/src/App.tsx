import { Basket } from "./Basket";
import { SeatPicker } from "./SeatPicker";
import { Tickets } from "./Tickets";
import { WaitingRoom } from "./WaitingRoom";
import { useQueue, useSeats } from "./usher";

export function App() {
  const { status, phase, error: queueError, connectionError } = useQueue();
  const { bookings, canJoin, holds, lostHold, isLoadingHolds, error: seatsError } = useSeats();
  return (
    <>
      <h1>{status?.title ?? "Tickets"}</h1>
      <p role="alert">{(connectionError ?? queueError ?? seatsError)?.message}</p>
      <Tickets bookings={bookings} />
      <WaitingRoom canJoin={canJoin} />
      {lostHold && <p>Your hold has ended. {lostHold.wasPaying && "A payment that books no seats is refunded."}</p>}
      {holds.map((hold) => (
        <Basket key={hold.id} hold={hold} />
      ))}
      {phase === "inside" && holds.length === 0 && !isLoadingHolds && <SeatPicker />}
    </>
  );
}
