// A store's methods can be called unbound, also as event handlers. `web/tests/run --lint` compiles this file.

import type { Queue } from "../../../client/browser.js";

export const enterOnClick = ({ enter }: Queue): ((event: MouseEvent) => unknown) => enter;
