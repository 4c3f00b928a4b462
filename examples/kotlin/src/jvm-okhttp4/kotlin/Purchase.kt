package example

import java.util.UUID.randomUUID
import org.openapitools.client.apis.OpeningsApi
import org.openapitools.client.apis.QueueApi
import org.openapitools.client.apis.SeatsApi
import org.openapitools.client.infrastructure.ApiClient
import org.openapitools.client.models.*

/** Buys two seats with OkHttp and Moshi. */
fun main() {
    val visitor = Visitor()
    ApiClient.accessToken = visitor.secret
    val queue = QueueApi(USHER_URL)
    val seats = SeatsApi(USHER_URL)

    val joined = queue.join(OPENING, visitor.ticket, JoinBody())
    awaitTurn { queue.ticket(OPENING, visitor.ticket, after = joined.asOf) }
    queue.enter(OPENING, visitor.ticket, emptyMap<String, Any>())

    val hold = seats.hold(OPENING, randomUUID(), HoldBody(SHOWING, best = BestBody(count = 2)))
    val booking = seats.confirm(OPENING, randomUUID(), BookingBody(hold.hold, paymentReference = "none"))

    val seatMap = seats.seats(OPENING, SHOWING, after = booking.asOf).seats.orEmpty()
    val states = seatMap.filter { it.seat in booking.seats }.map { it.state }
    check(states == listOf("booked", "booked")) { "both seats must be booked, but are $states" }
    println(OpeningsApi(USHER_URL).status(OPENING).seats)
}
