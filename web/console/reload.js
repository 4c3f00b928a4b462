// @ts-check
// The console of release 0.4.0 loads its modules one by one. If it is open during an upgrade, it gets this script for
// each of them, and reloads as the current console.

/** Limits how often a page reloads while most instances still serve the older release. */
const RELOAD_DELAY_MS = 500;
setTimeout(() => location.reload(), RELOAD_DELAY_MS);

// A browser runs this script only if it exports every name that the older modules import. The promise never settles,
// so those modules do not run.
// prettier-ignore
export const {
  Desk, DoorBook, Flow, HOUSE, HallPlan, Incomplete, LEGIBLE, LiveSeats, MAX_PHASES, MAX_SEATS, MOST, MOST_ROWS,
  MOST_SEATS, OLD_MS, OpeningsList, Refused, SCREENS, Shell, SourceReport, Watch, acceptsDuplicates, acts, admit, ageOf,
  ahead, alarmOf, allBookings, allRules, amountInput, amountOf, amountsOf, appliesTo, arrivalOf, ask, askToUndo,
  askWhoIsHere, awaitedUntil, base64, beaconAfter, blank, block, bodyOf, book, button, byId, byPosition, byVenue,
  cameTwice, cameraOf, cancelBooking, cancelSeat, categoryOf, causeOf, ceiling, changes, choice, choose, clock, close,
  codeIn, completed, concentration, consistent, currencies, currencyOf, curve, deedOf, disableInactive, discard,
  doorList, doorListLinks, doorShift, duplicateWarnings, entriesFor, explain, explained, extend, externalIdLabel,
  extractPanel, facts, faresOf, faultList, faultText, field, figures, files, fitted, form, free, furtherRules,
  groupsFault, hallOf, halls, hallsStep, hasShop, hold, html, idOf, idsOf, ignoredText, input, instant, instants,
  isQuestion, isSilent, keep, kept, kindNames, kindOf, kindsOf, lacks, language, large, layoutForm, linkField, listed,
  listsOf, liveTickets, loggedField, looks, mainRules, markPaidBack, matching, message, moment, money, moving, nameOf,
  namesOf, notice, number, onlyListed, outline, overridden, paceOf, pageOf, patchOf, pause, pauseOf, people,
  phaseFaults, phaseName, phaseText, phasesEditor, phasesForm, phasesOf, phasesTitle, placeNames, placesOf, planFiles,
  planOf, policyFaults, policyPatch, preview, priceListOf, priceOf, pricesOf, pricesStep, protectiveRules,
  publishOpening, read, readCode, reasonField, redraw, referenceOf, rehearsalStep, relayUrl, release, releaseUnpaid,
  removeSource, removeTicket, replaceCode, reprice, resume, rulesStep, saveFile, say, search, searchField, seatPanel,
  seatsCalled, seatsIn, seatsListed, seatsOf, second, show, showDock, showFansLink, showLine, showTicket, showTop,
  showingChoices, showingName, small, soldOverTime, story, sums, table, theme, ticketTypesOf, timeField, timeOf,
  titleFields, titleOf, titled, titlesOf, totalOf, typeCounts, typeFault, typeTitle, typedPhases, typedPrices,
  typedTypes, typesEditor, unclearAmount, venueFields, verdictOf, wallClock, warnings, when, whoDidWhat, without,
  withoutCode, wordsOf,
} = /** @type {Record<string, never>} */ (await new Promise(() => {}));
