import type { Hall, Seat } from "usher-client/browser";
import { formatPrice } from "./price";

type Props = { hall: Hall; seats: Seat[]; chosen: string[]; onToggle: (seat: Seat) => void };

export function SeatMap({ hall: { name, bounds, seatSize }, seats, chosen, onToggle }: Props) {
  const [width, height] = [bounds.right - bounds.left + seatSize, bounds.bottom - bounds.top + seatSize];
  const viewBox = `${bounds.left - seatSize / 2} ${bounds.top - seatSize / 2} ${width} ${height}`;
  return (
    <svg role="group" aria-label={name} viewBox={viewBox}>
      {seats.map((seat) => (
        <circle
          key={seat.id}
          cx={seat.x}
          cy={seat.y}
          r={seatSize * 0.4}
          role="checkbox"
          aria-checked={chosen.includes(seat.id)}
          aria-disabled={!seat.canHold}
          tabIndex={seat.canHold ? 0 : undefined}
          onClick={() => onToggle(seat)}
          onKeyDown={(event) => event.key === " " && (event.preventDefault(), onToggle(seat))}
        >
          <title>{`${seat.label} ${formatPrice(seat.price)}`}</title>
        </circle>
      ))}
    </svg>
  );
}
