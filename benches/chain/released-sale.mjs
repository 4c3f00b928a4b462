// @ts-check
// Prints what selling out the concert costs with `PAGES_BINARY`. It is a program, so that it can use another binary.

import { Installation } from "./installation.mjs";
import { sellOut } from "./sale.mjs";

const chain = await Installation.start(process.argv[2] === "roles", Number(process.argv[3]), "released");
try {
  await chain.publishConcert();
  const { perSecond, cpuMs } = await sellOut(chain);
  console.log(JSON.stringify({ perSecond, cpuMs }));
} finally {
  await chain.service.stop();
}
