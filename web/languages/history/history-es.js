// The Spanish messages of a queue ticket's history.

export const historyMessages = {
  why: "Historial",
  title: "Qué pasó con tu sitio",
  close: "Cerrar",
  loading: "Un momento…",
  unavailable: "Ahora no se puede leer. Conservas tu sitio; inténtalo en un momento.",
  notYet: (serving, own) =>
    `Todavía no te hemos llamado: el último número fue el ${serving}, y el tuyo es el ${own}. Nadie pasa antes que alguien con un número menor que esté presente.`,
  receipt: {
    checked:
      "Este dispositivo guarda un recibo firmado de tu sitio, y la firma es correcta. Con él cualquiera puede demostrar más tarde que el registro se cambió.",
    unchecked: "Este dispositivo guarda un recibo firmado de tu sitio. Este navegador no puede comprobar la firma.",
    broken: "El recibo de tu sitio tiene una firma incorrecta. Guárdalo y díselo al organizador.",
  },
  noReceipt: "Poco después de que tengas un número, aquí habrá un recibo firmado de tu sitio.",
  save: "Guardar el recibo",
  events: {
    VisitorJoined: ({ number }) =>
      number
        ? `Entraste en la cola con el número ${number}.`
        : "Llegaste a la sala de espera, donde llegar antes no da ventaja.",
    TicketMoved: ({ state }) => (state === "left" ? null : "Seguiste con otro dispositivo, en el mismo sitio."),
    DrawHeld: ({ number, of }) => number && `El sorteo te dio el número ${number} de ${of}.`,
    OpeningOpened: () => "Empezó la venta.",
    OpeningPaused: () => "El organizador hizo una pausa: no se llamó a nadie.",
    OpeningResumed: () => "Siguió.",
    OpeningDrained: () => "La cola se cerró para los que llegaban.",
    OpeningClosed: () => "Terminó la venta.",
    VisitorsWentAway: () => "Esperabas a tu cine, o esta página llevaba demasiado sin dar señales. Guardamos tu sitio.",
    VisitorsReturned: () => "Volviste a tu sitio de antes.",
    VisitorsAdmitted: ({ until }) =>
      `Te tocó, con tiempo para entrar hasta ${until}. Todos los presentes con un número menor habían pasado antes.`,
    AdmissionsExpired: ({ state }) =>
      state === "spent"
        ? "Otra vez no entraste a tiempo, y tu turno se acabó."
        : "No entraste a tiempo. Guardamos tu sitio para cuando volvieras.",
    VisitorEntered: ({ until }) => `Entraste a elegir asientos, hasta ${until}.`,
    VisitsEnded: ({ state }) => (state === "done" ? "Tu visita terminó." : "Se acabó tu tiempo para elegir."),
    VisitorsRequeued: () => "Volviste a tu lugar en la cola para esperar otros asientos.",
    TicketsAbandoned: () => "Tu lugar terminó tras una larga ausencia, para dejar sitio a otra persona de tu red.",
    VenueWaitStarted: ({ venue, count }) => `Empezaste a esperar a ${venue}. Asientos que querías: ${count}.`,
    VenueWaitStopped: () => "Dejaste de esperar a tu cine.",
    VisitorsCalled: ({ until, count }) =>
      `Te llamamos, con tiempo para entrar hasta ${until}. Asientos apartados: ${count}.`,
    CallsEnded: ({ outcome }) =>
      ({
        declined: "Renunciaste a los asientos y seguiste esperando.",
        withdrawn: "Los asientos dejaron de estar a la venta y seguiste esperando.",
        missed: "Los asientos dejaron de estar apartados y tu espera terminó.",
      })[outcome],
    VisitorWaitlisted: () => "Te apuntaste a la lista de espera.",
    TicketsRemoved: ({ reason }) => `El organizador te ha retirado de la cola. Motivo: ${reason}`,
    VisitorLeft: () => "Dejaste tu sitio.",
    SeatsHeld: ({ seats, until }) => `Los asientos ${seats} estaban reservados para ti hasta ${until}.`,
    HoldSwapped: ({ seats }) => `Cambiaste los asientos o los tipos de entrada: ${seats}.`,
    HoldExtended: ({ until }) => `Tuviste más tiempo para pagar, hasta ${until}.`,
    PaymentStarted: () => "Empezaste a pagar.",
    PaymentEnded: () => "El pago terminó sin dinero.",
    HoldReleased: ({ seats }) => `Liberaste ${seats}.`,
    HoldsExpired: ({ seats }) => `Se acabó el tiempo para pagar, y ${seats} quedaron libres otra vez.`,
    BookingConfirmed: ({ seats, reference }) =>
      `Los asientos ${seats} están reservados${reference && `, con el número ${reference}`}.`,
    BookingMoved: ({ seats }) => `La reserva se cambió a los asientos ${seats}.`,
    CheckedIn: () => "La entrada se usó en la puerta.",
    CheckInUndone: () => "El personal anuló un registro de entrada.",
    CodeReplaced: () => "La entrada recibió un código y un número de reserva nuevos. Los anteriores ya no son válidos.",
    BookingPaid: () => "Se registró el pago en el lugar.",
    RefundPaid: () => "Se devolvió el dinero.",
    RefundFailed: () => "La devolución ha fallado. La taquilla devolverá el dinero.",
    BookingCancelled: ({ seats }) => `Los asientos ${seats} se cancelaron.`,
    BookingExchanged: () => "La taquilla cambió la reserva por otra.",
    RefundDue: () => "Un pago no pudo convertirse en reserva: se te devuelve el dinero.",
  },
};
