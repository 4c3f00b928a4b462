// The German messages of a queue ticket's history.

export const historyMessages = {
  why: "Verlauf",
  title: "Was mit Ihrem Platz geschah",
  close: "Schließen",
  loading: "Einen Moment…",
  unavailable: "Das lässt sich gerade nicht lesen. Ihr Platz bleibt; versuchen Sie es gleich noch einmal.",
  notYet: (serving, own) =>
    `Sie wurden noch nicht aufgerufen: Zuletzt war es die Nummer ${serving}, Ihre ist ${own}. Niemand ist vor jemandem dran, der mit einer kleineren Nummer da ist.`,
  receipt: {
    checked:
      "Ein unterschriebener Beleg für Ihren Platz liegt auf diesem Gerät, und die Unterschrift stimmt. Damit kann jeder später zeigen, falls der Verlauf geändert wurde.",
    unchecked:
      "Ein unterschriebener Beleg für Ihren Platz liegt auf diesem Gerät. Dieser Browser kann die Unterschrift nicht prüfen.",
    broken: "Ihr Beleg hat eine falsche Unterschrift. Speichern Sie ihn und sagen Sie es dem Veranstalter.",
  },
  noReceipt: "Bald nachdem Sie eine Nummer haben, liegt hier ein unterschriebener Beleg.",
  save: "Beleg speichern",
  events: {
    VisitorJoined: ({ number }) =>
      number
        ? `Sie haben sich mit der Nummer ${number} angestellt.`
        : "Sie kamen in die Lobby. Früher zu kommen bringt dort nichts.",
    TicketMoved: ({ state }) => (state === "left" ? null : "Sie wechselten das Gerät und behielten Ihren Platz."),
    DrawHeld: ({ number, of }) => number && `Das Los gab Ihnen die Nummer ${number} von ${of}.`,
    OpeningOpened: () => "Der Vorverkauf begann.",
    OpeningPaused: () => "Der Veranstalter machte eine Pause: Niemand wurde aufgerufen.",
    OpeningResumed: () => "Es ging weiter.",
    OpeningDrained: () => "Die Schlange wurde für Neue geschlossen.",
    OpeningClosed: () => "Der Vorverkauf endete.",
    VisitorsWentAway: () => "Sie warteten auf Ihr Kino, oder von dieser Seite kam zu lange nichts. Ihr Platz blieb.",
    VisitorsReturned: () => "Sie waren zurück an Ihrem alten Platz.",
    VisitorsAdmitted: ({ until }) =>
      `Sie waren an der Reihe und konnten bis ${until} eintreten. Wer mit einer kleineren Nummer da war, war vorher dran.`,
    AdmissionsExpired: ({ state }) =>
      state === "spent"
        ? "Sie traten wieder nicht rechtzeitig ein, und Ihre Reihe war vorbei."
        : "Sie traten nicht rechtzeitig ein. Ihr Platz wurde aufgehoben.",
    VisitorEntered: ({ until }) => `Sie traten ein, um bis ${until} Plätze zu wählen.`,
    VisitsEnded: ({ state }) => (state === "done" ? "Ihr Besuch endete." : "Ihre Zeit zum Wählen endete."),
    VisitorsRequeued: () => "Sie kehrten an Ihre Stelle in der Schlange zurück, um auf andere Plätze zu warten.",
    TicketsAbandoned: () => "Nach langer Abwesenheit endete Ihr Platz, damit jemand aus Ihrem Netz anstehen konnte.",
    VenueWaitStarted: ({ venue, count }) => `Sie begannen, auf ${venue} zu warten. Gewünschte Plätze: ${count}.`,
    VenueWaitStopped: () => "Sie warteten nicht mehr auf Ihr Kino.",
    VisitorsCalled: ({ until, count }) =>
      `Sie wurden aufgerufen, mit Zeit bis ${until}. Zurückgelegte Plätze: ${count}.`,
    CallsEnded: ({ outcome }) =>
      ({
        declined: "Sie verzichteten auf die Plätze und warteten weiter.",
        withdrawn: "Die Plätze waren nicht mehr im Verkauf, und Sie warteten weiter.",
        missed: "Die Plätze waren nicht mehr zurückgelegt, und Ihr Warten endete.",
      })[outcome],
    VisitorWaitlisted: () => "Sie kamen auf die Warteliste.",
    TicketsRemoved: ({ reason }) => `Der Veranstalter hat Sie aus der Schlange entfernt. Grund: ${reason}`,
    VisitorLeft: () => "Sie gaben Ihren Platz auf.",
    SeatsHeld: ({ seats, until }) => `Die Plätze ${seats} waren bis ${until} für Sie gesichert.`,
    HoldSwapped: ({ seats }) => `Sie änderten Plätze oder Ticketarten: ${seats}.`,
    HoldExtended: ({ until }) => `Sie bekamen mehr Zeit zum Bezahlen, bis ${until}.`,
    PaymentStarted: () => "Sie begannen zu bezahlen.",
    PaymentEnded: () => "Die Zahlung endete ohne Geld.",
    HoldReleased: ({ seats }) => `Sie gaben ${seats} frei.`,
    HoldsExpired: ({ seats }) => `Die Zeit zum Bezahlen war um, und ${seats} waren wieder frei.`,
    BookingConfirmed: ({ seats, reference }) =>
      `Die Plätze ${seats} sind gebucht${reference && `, unter der Nummer ${reference}`}.`,
    BookingMoved: ({ seats }) => `Die Buchung wurde auf die Plätze ${seats} verlegt.`,
    CheckedIn: () => "Das Ticket wurde am Einlass benutzt.",
    CheckInUndone: () => "Das Personal hat einen Einlass rückgängig gemacht.",
    CodeReplaced: () => "Das Ticket bekam einen neuen Code und eine neue Buchungsnummer. Die alten gelten nicht mehr.",
    BookingPaid: () => "Die Zahlung vor Ort wurde erfasst.",
    RefundPaid: () => "Das Geld wurde zurückgezahlt.",
    RefundFailed: () => "Die Rückzahlung ist fehlgeschlagen. Die Kasse zahlt das Geld zurück.",
    BookingCancelled: ({ seats }) => `Die Plätze ${seats} wurden storniert.`,
    BookingExchanged: () => "Die Kasse hat die Buchung umgetauscht.",
    RefundDue: () => "Aus einer Zahlung konnte keine Buchung werden: Das Geld geht an Sie zurück.",
  },
};
