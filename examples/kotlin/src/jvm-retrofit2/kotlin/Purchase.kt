package example

import java.util.UUID.randomUUID
import kotlinx.serialization.json.JsonObject
import org.openapitools.client.apis.OpeningsApi
import org.openapitools.client.apis.QueueApi
import org.openapitools.client.apis.SeatsApi
import org.openapitools.client.infrastructure.ApiClient
import org.openapitools.client.infrastructure.Serializer
import org.openapitools.client.models.*
import retrofit2.Response

private fun <T> Response<T>.orThrow(): T = body() ?: error("${code()}: ${errorBody()?.string()}")

/** Buys two seats with Retrofit, coroutines and kotlinx.serialization. */
suspend fun main() {
    // Otherwise every field that is not set is sent as null.
    Serializer.kotlinxSerializationJsonConfiguration = { explicitNulls = false }
    val visitor = Visitor()
    val client = ApiClient(USHER_URL, authName = "bearer", bearerToken = visitor.secret)
    val queue = client.createService(QueueApi::class.java)
    val seats = client.createService(SeatsApi::class.java)

    val joined = queue.join(OPENING, visitor.ticket, JoinBody()).orThrow()
    awaitTurn { queue.ticket(OPENING, visitor.ticket, after = joined.asOf).orThrow() }
    queue.enter(OPENING, visitor.ticket, JsonObject(emptyMap())).orThrow()

    val hold = seats.hold(OPENING, randomUUID(), HoldBody(SHOWING, best = BestBody(count = 2))).orThrow()
    val booking = seats.confirm(OPENING, randomUUID(), BookingBody(hold.hold, paymentReference = "none")).orThrow()

    val seatMap = seats.seats(OPENING, SHOWING, after = booking.asOf).orThrow().seats.orEmpty()
    val states = seatMap.filter { it.seat in booking.seats }.map { it.state }
    check(states == listOf("booked", "booked")) { "both seats must be booked, but are $states" }
    println(client.createService(OpeningsApi::class.java).status(OPENING).orThrow().seats)
}
