import type { Booking, BookingChange, Place, Showing } from "usher-client/browser";
import { useSeats } from "./usher";

const formatSeats = (places: Place[]) => places.map(({ row, number }) => `Row ${row}, seat ${number}`).join("; ");
const formatStart = ({ starts_at }: Pick<Showing, "starts_at">) => new Date(starts_at).toLocaleString();

function formatPrevious({ kind, previous }: BookingChange) {
  if (kind === "film") return previous.title;
  if (kind === "time") return formatStart(previous);
  return kind === "seats" ? formatSeats(previous) : previous;
}

export function Tickets() {
  const { bookings, showings } = useSeats();
  const ticket = ({ id, reference, state, showing: showingId, places, changes, code }: Booking) => {
    const showing = showings.find((each) => each.showing === showingId);
    return (
      <section key={id}>
        <h2>{`${state === "booked" ? "Booked" : "Cancelled"}: ${reference}`}</h2>
        {showing && <p>{`${showing.title}, ${formatStart(showing)}`}</p>}
        <p>{formatSeats(places)}</p>
        {changes.map((change) => (
          <p key={change.kind} role="status">{`Changed ${change.kind}. Before: ${formatPrevious(change)}`}</p>
        ))}
        {code && (
          <svg role="img" aria-label="Admission code" width="240" viewBox={`-4 -4 ${code.size + 8} ${code.size + 8}`}>
            <path d={code.qr} stroke="black" shapeRendering="crispEdges" />
          </svg>
        )}
      </section>
    );
  };
  const past = bookings.filter(({ isPast }) => isPast);
  return (
    <>
      {bookings.filter(({ isPast }) => !isPast).map(ticket)}
      {past.length > 0 && (
        <details>
          <summary>Past tickets</summary>
          {past.map(ticket)}
        </details>
      )}
    </>
  );
}
