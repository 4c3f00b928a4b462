import { useEffect, useState } from "react";
import { queue } from "./usher";

/** Counts down by the server's clock, because the device's may be wrong. */
export function Countdown({ until }: { until: string }) {
  const [now, setNow] = useState(queue.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(queue.now), 1_000);
    return () => clearInterval(timer);
  }, []);
  const seconds = Math.max(Math.ceil((Date.parse(until) - now) / 1_000), 0);
  return <span role="timer">{`${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`}</span>;
}
