// The English messages of a queue ticket's history.

export const historyMessages = {
  why: "History",
  title: "What happened to your place",
  close: "Close",
  loading: "One moment…",
  unavailable: "This cannot be read right now. Your place is kept; try again in a moment.",
  notYet: (serving, own) =>
    `You have not been called yet: the last number that was called is ${serving}, and yours is ${own}. Nobody is called before somebody with a smaller number who is there.`,
  receipt: {
    checked:
      "A signed receipt of your place is kept on this device, and its signature is right. With it anybody can show later that the record was changed.",
    unchecked: "A signed receipt of your place is kept on this device. This browser cannot check its signature.",
    broken: "The receipt of your place has a wrong signature. Save it, and tell the organiser.",
  },
  noReceipt: "A signed receipt of your place will be kept here soon after you have a number.",
  save: "Save the receipt",
  events: {
    VisitorJoined: ({ number }) =>
      number ? `You got in line as number ${number}.` : "You came to the lobby, where coming early gains nothing.",
    TicketMoved: ({ state }) => (state === "left" ? null : "You went on with another device, in the same place."),
    DrawHeld: ({ number, of }) => number && `The draw made you number ${number} of ${of}.`,
    OpeningOpened: () => "Tickets opened.",
    OpeningPaused: () => "The organiser paused: nobody was called.",
    OpeningResumed: () => "It went on.",
    OpeningDrained: () => "The line was closed to new visitors.",
    OpeningClosed: () => "The sale ended.",
    VisitorsWentAway: () =>
      "You were waiting for your cinema, or this page had not been heard of for too long. Your place was kept.",
    VisitorsReturned: () => "You were back in your old place.",
    VisitorsAdmitted: ({ until }) =>
      `It was your turn, with time to enter until ${until}. Everybody with a smaller number who was there had been called before.`,
    AdmissionsExpired: ({ state }) =>
      state === "spent"
        ? "You did not enter in time again, and your turn was used up."
        : "You did not enter in time. Your place was kept for when you are back.",
    VisitorEntered: ({ until }) => `You came in to choose seats, until ${until}.`,
    VisitsEnded: ({ state }) => (state === "done" ? "Your visit ended." : "Your time to choose seats ended."),
    VisitorsRequeued: () => "You went back to your place in the queue to wait for other seats.",
    TicketsAbandoned: () => "Your place ended after a long absence, to make room for somebody on your network.",
    VenueWaitStarted: ({ venue, count }) => `You began to wait for ${venue}. Seats wanted: ${count}.`,
    VenueWaitStopped: () => "You stopped waiting for your cinema.",
    VisitorsCalled: ({ until, count }) =>
      `You were called, with time to enter until ${until}. Seats set aside for you: ${count}.`,
    CallsEnded: ({ outcome }) =>
      ({
        declined: "You gave up the seats, and went on waiting.",
        withdrawn: "The seats were no longer on sale, and you went on waiting.",
        missed: "The seats were no longer set aside, and your wait ended.",
      })[outcome],
    VisitorWaitlisted: () => "You joined the waitlist.",
    TicketsRemoved: ({ reason }) => `The organiser removed you from the line. Reason: ${reason}`,
    VisitorLeft: () => "You gave your place up.",
    SeatsHeld: ({ seats, until }) => `Seats ${seats} were kept for you until ${until}.`,
    HoldSwapped: ({ seats }) => `You changed your seats or ticket types: ${seats}.`,
    HoldExtended: ({ until }) => `You got more time to pay, until ${until}.`,
    PaymentStarted: () => "You began to pay.",
    PaymentEnded: () => "The payment ended without money.",
    HoldReleased: ({ seats }) => `You released ${seats}.`,
    HoldsExpired: ({ seats }) => `The time to pay was over, and ${seats} were free again.`,
    BookingConfirmed: ({ seats, reference }) =>
      `Seats ${seats} are booked${reference && `, with the reference ${reference}`}.`,
    BookingMoved: ({ seats }) => `The booking was moved to seats ${seats}.`,
    CheckedIn: () => "The ticket was used at the door.",
    CheckInUndone: () => "Staff undid a check-in.",
    CodeReplaced: () => "The ticket got a new code and reference. The old ones are no longer valid.",
    BookingPaid: () => "Staff recorded the payment at the venue.",
    RefundPaid: () => "The money was paid back.",
    RefundFailed: () => "The refund did not go through. The box office will pay you back.",
    BookingCancelled: ({ seats }) => `Seats ${seats} were cancelled.`,
    BookingExchanged: () => "The box office exchanged the booking.",
    RefundDue: () => "A payment could not become a booking: the money goes back to you.",
  },
};
