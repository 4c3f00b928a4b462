import { UsherError } from "usher-client/browser";
import { useQueue, useSeats } from "./usher";

/** A button that sends a command. `App` shows a refusal from the store's `error`. */
export function Action({ run, children }: { run: () => Promise<unknown>; children: string }) {
  const isBusy = [useQueue(), useSeats()].some((state) => state.isBusy);
  const onClick = () =>
    run().catch((error) => {
      if (!(error instanceof UsherError)) throw error;
    });
  return (
    <button disabled={isBusy} onClick={onClick}>
      {children}
    </button>
  );
}
