// @ts-check
// The English messages of the rules screen.

export const en = {
  phasesTitle: "Presale and later phases",
  anyone: "Anyone",
  membersOnly: "Members only",
  unchanged: "unchanged",
  phaseStarts: "Starts",
  whoMayJoin: "Who may join",
  groups: "Groups (optional)",
  seatLimit: "Seat limit",
  remove: "Remove",
  phasesNote:
    "The rules above apply until the next phase changes who may join. One draw per opening is enough: later phases are first come, first served.",
  phasesSeatLimitNote: " A person's seat limit counts all phases together.",
  addPhase: "Add a phase",
  nothingChanged: "Nothing was changed.",
  phasesSaved: "Phases saved.",
  savePhases: "Save phases",
  phasesReloaded: "Someone else changed the phases, so the form was reloaded.",

  phaseStartMissing: "it needs a start time",
  phaseStartPassed: "its start has passed",
  phaseAfterSale: "it must start before the sale ends",
  phaseDuplicateStart: "another phase starts at the same time",
  /** @param {number} max */
  phaseSeatLimitRange: (max) => `the seat limit must be from 1 to ${max}`,
  /** @param {number} position */
  numberedPhase: (position) => `Later phase ${position}`,
  /** @param {string} groups */
  membersOf: (groups) => `Members of ${groups}`,
  allMembers: "All members",
  /** @param {string} members */
  membersMayJoin: (members) => `${members} may join`,
  anyoneMayJoin: "Anyone may join",
  /** @param {string} audience @param {number} limit */
  withSeatLimit: (audience, limit) => `${audience}, with a seat limit of ${limit}.`,

  /** @param {number} maxGroups @param {number} maxLength */
  tooManyGroups: (maxGroups, maxLength) => `At most ${maxGroups} groups, of up to ${maxLength} characters each`,
  /** @param {string} min */
  limitAfterDrawTooLow: (min) => `The limit per address after the draw must be at least ${min}, or empty`,

  saved: "Changes saved.",
  allRules: "All rules",
  saveRules: "Save rules",
  admitCount: "Visitors to admit now",
  admitVisitors: "Admit visitors",
  poster: "Poster URL (optional)",
  saleOpens: "Tickets open",
  queueCloses: "Queue closes (optional)",
  saleEnds: "Sale ends",
  saveChanges: "Save changes",
  goBack: "Go back",
  saveAnyway: "Save anyway",
  earlierEndTitle: "End the sale before its showings?",
  moveQueueTitle: "Move the closing of the queue too?",
  /** @param {string} time */
  queueEndsSale: (time) =>
    `The queue closes on ${time}. Once everyone in it has had their turn, the sale ends for good.`,
  /** @param {string} time */
  moveQueue: (time) => `Close the queue on ${time}`,
  keepQueueTime: "Keep the queue’s time",
  closedQueueTitle: "The queue is already closed",
  closedQueueEndsSale:
    "A later end does not reopen it. Once everyone in it has had their turn, the sale ends for good.",
  add: "Add",
  planAdded: "Seating plan added. Add its showings under Programme.",
  planShortName: "Short name, e.g. hall-1",
  beaconSubmitted: "Beacon value submitted.",
  invalidJson: "This is not valid JSON. Copy the whole round from drand again.",
  /** @param {number} round @param {string} source */
  beaconRound: (round, source) => `The draw needs round ${round} of ${source}.`,
  openDrand: "Get it from drand",
  beaconValue: "The round’s JSON from drand",
  submitBeacon: "Submit value",
  beaconTitle: "Submit the draw’s beacon value",
  detailsTitle: "Title, poster and times",
  addPlanTitle: "Add a seating plan",
  nextActionReason: "Reason for your next action (optional)",
  /** @param {string} inside @param {string} capacity */
  occupancy: (inside, capacity) => `${inside} of ${capacity} visitors are inside`,
};
