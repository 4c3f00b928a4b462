import type { Booking, BookingChange, Place, Showing } from "usher-client/browser";

const formatSeats = (places: Place[]) => places.map(({ row, number }) => `Row ${row}, seat ${number}`).join("; ");
const formatStart = ({ starts_at }: Pick<Showing, "starts_at">) => new Date(starts_at).toLocaleString();
const formatPlace = ({ venue, venue_name, hall, hall_name }: Showing) =>
  [venue_name ?? venue, hall_name ?? hall].filter(Boolean).join(", ");

function formatState({ state, exchangedFor }: Booking) {
  if (exchangedFor) return "Exchanged";
  return state === "booked" ? "Booked" : "Cancelled";
}

function formatPrevious({ kind, previous }: BookingChange) {
  if (kind === "film") return previous.title;
  if (kind === "time") return formatStart(previous);
  return kind === "seats" ? formatSeats(previous) : previous;
}

export function Tickets({ bookings }: { bookings: Booking[] }) {
  const ticket = (booking: Booking) => {
    const { id, reference, showingDetails: showing, places, usedSeats, changes, code } = booking;
    const used = places.filter(({ seat }) => usedSeats.includes(seat));
    return (
      <section key={id}>
        {showing && <h2>{`${showing.title}, ${formatStart(showing)}`}</h2>}
        {showing && <p>{formatPlace(showing)}</p>}
        <p>{`${formatState(booking)}: ${reference}`}</p>
        <p>{formatSeats(places)}</p>
        {used.length > 0 && <p>Used at the door: {formatSeats(used)}</p>}
        {changes.map((change) => (
          <p key={change.kind} role="status">{`Changed ${change.kind}. Before: ${formatPrevious(change)}`}</p>
        ))}
        {code && (
          <svg role="img" aria-label="Admission code" width="240" viewBox={`-4 -4 ${code.size + 8} ${code.size + 8}`}>
            <rect x="-4" y="-4" width="100%" height="100%" fill="white" />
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
