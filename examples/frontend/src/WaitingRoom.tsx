import { Action } from "./Action";
import { Countdown } from "./Countdown";
import { queue, useQueue } from "./usher";

export function WaitingRoom({ canJoin }: { canJoin: boolean }) {
  const { phase, status, ahead, deadline } = useQueue();
  const timeLeft = deadline && <Countdown until={deadline} />;
  if (status?.state === "closed") return <p>The sale has ended.</p>;
  switch (phase) {
    case "loading":
      return <p>Loading…</p>;
    case "lobby":
      return <p>Your place is drawn in {status && <Countdown until={status.opens_at} />}</p>;
    case "waiting":
    case "away":
      if (status?.sold_out) return <p>Sold out. You keep your place in case seats return.</p>;
      return <p>You are in the queue. People ahead of you: {ahead ?? "…"}</p>;
    case "admitted":
      return (
        <p>
          It is your turn. {timeLeft} <Action run={queue.enter}>Choose seats</Action>
        </p>
      );
    case "inside":
      return (
        <p>
          Time left: {timeLeft} <Action run={queue.leave}>Leave</Action>
        </p>
      );
    default:
      return canJoin && <Action run={queue.join}>Join the queue</Action>;
  }
}
