import { useSeats } from "./usher";

export function Tickets() {
  return useSeats().bookings.map(({ id, reference, state, places, code }) => (
    <section key={id}>
      <h2>{`${state === "booked" ? "Booked" : "Cancelled"}: ${reference}`}</h2>
      <p>{places.map(({ row, number }) => `Row ${row}, seat ${number}`).join("; ")}</p>
      {code && (
        <svg role="img" aria-label="Admission code" width="240" viewBox={`-4 -4 ${code.size + 8} ${code.size + 8}`}>
          <path d={code.qr} stroke="black" shapeRendering="crispEdges" />
        </svg>
      )}
    </section>
  ));
}
