package example;

import static example.Checks.expect;
import static example.Checks.refused;
import static java.util.UUID.randomUUID;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.openapitools.client.api.OpeningsApi;
import org.openapitools.client.api.QueueApi;
import org.openapitools.client.api.SeatsApi;
import org.openapitools.client.model.*;

/** Runs a sale through the generated client, as an operator, a visitor and a shop. */
public final class Sale {
  private static final String SHOWING = "evening";
  private static final Map<String, String> TITLES = Map.of("ko", "노던 라이츠");
  private static final OffsetDateTime NOW = OffsetDateTime.now().truncatedTo(ChronoUnit.SECONDS);

  private final String url = System.getProperty("usher.url");
  private final String opening = "java-" + randomUUID();
  private final OpeningsApi openings;
  private final SeatsApi staff;
  private final SeatsApi shop;

  /** A visitor in the seat window. The queue takes their secret, and the seat routes also take their pass. */
  private record Visitor(String ticket, String secret, String pass, QueueApi queue, SeatsApi seats) {}

  private Sale() throws Exception {
    var operator = Clients.connect(url, System.getenv("USHER_AUTH__OPERATOR_KEY"));
    openings = new OpeningsApi(operator);
    staff = new SeatsApi(operator);
    shop = new SeatsApi(Clients.connect(url, System.getenv("USHER_AUTH__MERCHANT_KEY")));
  }

  public static void main(String[] arguments) throws Exception {
    try (var webhooks = new WebhookChecks(Integer.getInteger("webhook.port"))) {
      var sale = new Sale();
      sale.schedule();
      var visitor = sale.enter();
      var booking = sale.buy(visitor);
      PassChecks.run(sale.url, sale.opening, visitor.ticket(), visitor.pass());
      var refund = sale.payTwice(booking);
      sale.holdForTheHouse();
      sale.changeBooking(booking);
      sale.exchange();
      sale.abandonBankTransfer(sale.enter());
      sale.payAtTheVenue(sale.enter());
      sale.postpone();
      sale.waitForASeat();

      var events = webhooks.awaitEveryType(sale.url, sale.opening);
      expect(won(23_000), ((BookingConfirmedEvent) events.get("booking.confirmed")).getData().getAmount());
      expect(refund, ((RefundDueEvent) events.get("refund.due")).getData().getRefund());
      expect(won(9_000), ((BookingCancelledEvent) events.get("booking.cancelled")).getData().getAmount());
    }
  }

  private static Price won(long amount) {
    return new Price().amount(amount).currency("KRW");
  }

  private void schedule() throws Exception {
    var seats = Stream.of(1, 2, 3, 4, 5, 6).map(number -> Map.of(
        "seat_guid", "A" + number, "seat_number", "" + number, "category", "Standard",
        "position", Map.of("x", 30 * number, "y", 0)));
    // A hall has one showing at a time, and each library's run schedules one on the same server.
    var hall = Map.of(
        "name", "Hall of " + opening, "categories", List.of(Map.of("name", "Standard")),
        "zones", List.of(Map.of("rows", List.of(Map.of("row_number", "A", "seats", seats.toList())))));
    var prices = new Prices()
        .putCategoryPricesItem("Standard", won(15_000))
        .addTicketTypesItem(new TicketType().name("Adult"))
        .addTicketTypesItem(new TicketType().name("Youth").putCategoryPricesItem("Standard", won(10_000)));
    var showing = new ShowingBody().showing(SHOWING).title("Evening").titles(TITLES).venue("Lumen Gangnam")
        .startsAt(NOW.plusDays(1)).plan("hall").prices(prices);
    var body = new ScheduleBody().title("Northern Lights").titles(TITLES).opensAt(NOW).closesAt(NOW.plusHours(2))
        .policy(new PolicySettings().payment("merchant").maxSeats(4).maxPaymentS(7_200))
        .putPlansItem("hall", hall).addShowingsItem(showing);
    openings.schedule(opening, body, null);
  }

  /** A visitor who has joined and has no pass yet. */
  private Visitor join() throws Exception {
    var secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    var ticket = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(secret));
    var encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    var queue = new QueueApi(Clients.connect(url, encoded));
    queue.join(opening, ticket, new JoinBody());
    return new Visitor(ticket, encoded, null, queue, null);
  }

  private Visitor enter() throws Exception {
    var joined = join();
    var ticket = joined.ticket();
    var queue = joined.queue();
    var deadline = Instant.now().plus(Checks.PATIENCE);
    while (Instant.now().isBefore(deadline)) {
      try {
        var pass = queue.enter(opening, ticket, Map.of(), null).getPass();
        return new Visitor(ticket, joined.secret(), pass, queue, new SeatsApi(Clients.connect(url, pass)));
      } catch (Exception failure) {
        var problem = Clients.problemOf(failure);
        expect("urn:usher:problem:not-your-turn", problem.getType());
        Thread.sleep(problem.getRetryAfterS() * 1_000);
      }
    }
    throw new AssertionError("the visitor was not admitted");
  }

  /** Buys an adult and a youth ticket, each with a discount of 1,000 won. */
  private BookingAnswer buy(Visitor visitor) throws Exception {
    var seats = new HoldBody().showing(SHOWING).seats(List.of("A1", "A2")).putTicketTypesItem("A2", "Youth");
    var hold = visitor.seats().hold(opening, randomUUID(), seats, null).getHold();
    shop.extend(opening, hold, randomUUID(), Map.of(), null);
    var checkout = shop.start(opening, hold, randomUUID(), new PaymentBody(), null);
    expect(List.of(won(15_000), won(10_000)), checkout.getPlaces().stream().map(Place::getPrice).toList());

    var payment = new BookingBody().hold(hold).paymentReference("order-1")
        .paid(Map.of("A1", won(14_000), "A2", won(9_000)));
    var booking = shop.confirm(opening, randomUUID(), payment, null, null);
    var stored = shop.booking(opening, booking.getBooking().toString(), booking.getAsOf());
    expect(List.of("Adult", "Youth"), stored.getPlaces().stream().map(Place::getTicketType).toList());
    expect(List.of(won(14_000), won(9_000)), stored.getPlaces().stream().map(Place::getPrice).toList());
    return booking;
  }

  /** Returns the id of the second payment's refund. */
  private String payTwice(BookingAnswer booking) throws Exception {
    var payment = new BookingBody().hold(booking.getHold()).paymentReference("order-2")
        .paid(Map.of("A1", won(15_000), "A2", won(10_000)));
    var problem = refused("refund-due", () -> shop.confirm(opening, randomUUID(), payment, null, null));
    expect("already-booked", problem.getReason());
    expect("order-2", problem.getPaymentReference());
    expect(won(25_000), problem.getAmount());

    var asOf = shop.payBack(opening, problem.getRefund(), null, null, null).getAsOf();
    var listed = shop.refunds(opening, null, null, null, "paid", "order-2", null, null, null, null, null, null, asOf);
    expect(List.of(problem.getRefund()), listed.getRefunds().stream().map(ListedRefund::getRefund).toList());
    return problem.getRefund();
  }

  private void holdForTheHouse() throws Exception {
    var sold = new HoldBody().showing(SHOWING).addSeatsItem("A1");
    var problem = refused("seats-taken", () -> staff.hold(opening, randomUUID(), sold, null));
    expect("booked", WebhookChecks.JSON.convertValue(problem.getSeats().get(0), RefusedSeat.class).getWhy());

    var hold = staff.hold(opening, randomUUID(), new HoldBody().showing(SHOWING).best(new BestBody().count(2)), null);
    staff.swap(opening, hold.getHold(), randomUUID(), new SwapBody().addSeatsItem("A6"), null);
    expect("released", staff.release(opening, hold.getHold(), null).getState());
  }

  /** The box office sells an adult's ticket, and exchanges it for a youth's on the same seat. */
  private void exchange() throws Exception {
    var hold = staff.hold(opening, randomUUID(), new HoldBody().showing(SHOWING).addSeatsItem("A5"), null).getHold();
    var sold = staff.confirm(opening, randomUUID(), new BookingBody().hold(hold).paymentReference("till-1"), null, null);

    var youth = new ExchangeBody().addKeepItem("A5").putTicketTypesItem("A5", "Youth");
    var link = staff.exchangeBooking(opening, sold.getBooking(), randomUUID(), youth, null, null).getExchangedFrom();
    expect(won(15_000), link.getCredit());
    expect(-5_000L, link.getDifference().getAmount());
  }

  private void changeBooking(BookingAnswer booking) throws Exception {
    staff.moveBooking(opening, booking.getBooking(), randomUUID(), new MoveBody().seats(List.of("A3", "A2")), null);
    shop.replaceCode(opening, booking.getBooking(), randomUUID(), null);
    expect(List.of("A3"), shop.cancelSeat(opening, booking.getBooking(), "A2", null, null).getSeats());
  }

  private void abandonBankTransfer(Visitor visitor) throws Exception {
    var seats = new HoldBody().showing(SHOWING).addSeatsItem("A6");
    var hold = visitor.seats().hold(opening, randomUUID(), seats, null).getHold();
    var payment = randomUUID();
    shop.start(opening, hold, payment, new PaymentBody().payBy(NOW.plusHours(1)), null);
    visitor.queue().leaveWindow(opening, visitor.ticket());
    shop.end(opening, hold, payment, null);
  }

  private void payAtTheVenue(Visitor visitor) throws Exception {
    openings.changePolicy(opening, randomUUID(), Map.of("payment", "none"), null);
    var seats = new HoldBody().showing(SHOWING).addSeatsItem("A1");
    var hold = visitor.seats().hold(opening, randomUUID(), seats, null).getHold();
    var unpaid = new BookingBody().hold(hold).paymentReference("none-" + hold);
    var withSecret = new SeatsApi(Clients.connect(url, visitor.secret()));
    var booking = withSecret.confirm(opening, randomUUID(), unpaid, null, null);
    expect(won(15_000), booking.getDue());
    var payment = new VenuePaymentBody().amount(booking.getDue());
    expect(null, staff.recordPayment(opening, booking.getBooking(), randomUUID(), payment, null, null).getDue());
  }

  /** No seat is left while sales are stopped, so a visitor can join the waitlist. */
  private void waitForASeat() throws Exception {
    var stopped = Map.<String, Object>of(
        "only_while_seats_last", true, "waitlist_enter_within_s", 1_800, "sold_until_s", -30 * 86_400);
    openings.changePolicy(opening, randomUUID(), stopped, null);
    var visitor = join();
    expect("waiting", visitor.queue().joinWaitlist(opening, visitor.ticket(), Map.of()).getState());
    openings.changePolicy(opening, randomUUID(), Map.of("sold_until_s", 0), null);
  }

  /** Fields that are not set keep their values, and an explicit null removes one. */
  private void postpone() throws Exception {
    var later = NOW.plusDays(8);
    var showing = openings.changeShowing(opening, SHOWING, randomUUID(), new ShowingChanges().startsAt(later), null);
    expect(later.toInstant(), showing.getStartsAt().toInstant());
    expect(TITLES, showing.getTitles());
    expect("Lumen Gangnam", showing.getVenue());
    expect(2, showing.getPrices().getTicketTypes().size());
    showing = openings.changeShowing(opening, SHOWING, randomUUID(), new ShowingChanges().venue(null), null);
    expect(null, showing.getVenue());

    var longer = new RescheduleBody().closesAt(NOW.plusHours(3));
    expect(TITLES, openings.reschedule(opening, randomUUID(), longer, null).getTitles());
  }
}
