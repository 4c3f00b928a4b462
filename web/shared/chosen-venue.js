// @ts-check
// The cinema that the visitor has chosen, on the start page or in a waiting room.

import { store, stored } from "./session.js";

const STORAGE_KEY = "usher-device:venue";

/** @returns {string} Empty if there is none. */
export const chosenVenue = () => stored(STORAGE_KEY) ?? "";

/** @param {string} venue */
export const chooseVenue = (venue) => store(STORAGE_KEY, venue);
