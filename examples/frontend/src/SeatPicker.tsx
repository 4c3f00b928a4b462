import { useState } from "react";
import type { Seat } from "usher-client/browser";
import { Action } from "./Action";
import { SeatMap } from "./SeatMap";
import { seats, useSeats } from "./usher";

export function SeatPicker() {
  const { showings, showing, hall, seats: allSeats, seatsAllowed } = useSeats();
  const [clicked, setClicked] = useState<string[]>([]);
  // A seat drops out of the selection when somebody else takes it.
  const chosen = allSeats.filter((seat) => seat.canHold && clicked.includes(seat.id)).map((seat) => seat.id);
  const toggle = ({ id }: Seat) =>
    setClicked(chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id].slice(0, seatsAllowed));
  const select = (id: string) => {
    setClicked([]);
    seats.select(id);
  };
  return (
    <section>
      <select aria-label="Showing" value={showing?.showing} onChange={(event) => select(event.target.value)}>
        {showings.map(({ showing: id, title, cancelled, sale_ended }) => (
          <option key={id} value={id} disabled={cancelled || sale_ended}>
            {title}
          </option>
        ))}
      </select>
      {hall && <SeatMap hall={hall} seats={allSeats} chosen={chosen} onToggle={toggle} />}
      {chosen.length > 0 ? (
        <Action run={() => seats.hold({ seats: chosen })}>Hold these seats</Action>
      ) : (
        <Action run={() => seats.hold({ best: { count: 2 } })}>Hold the best two seats</Action>
      )}
    </section>
  );
}
