package example

import java.security.MessageDigest
import java.security.SecureRandom
import java.util.Base64
import kotlin.time.Duration.Companion.minutes
import kotlin.time.TimeSource
import org.openapitools.client.models.TicketDocument

/** The opening and a showing of `usher serve --sample`. */
const val OPENING = "concert"
const val SHOWING = "gangnam-1-evening"

val USHER_URL: String = System.getProperty("usher.url")

/** A visitor's secret, which stays on the device, and the queue ticket that is derived from it. */
class Visitor {
    private val bytes = ByteArray(32).also(SecureRandom()::nextBytes)
    val secret: String = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes)
    val ticket: String = MessageDigest.getInstance("SHA-256").digest(bytes).toHexString()
}

/** Polls the queue ticket until its turn. For a long wait, an app also needs heartbeats (docs/integrate/queue.md). */
inline fun awaitTurn(readTicket: () -> TicketDocument) {
    val deadline = TimeSource.Monotonic.markNow() + 2.minutes

    while (deadline.hasNotPassedNow()) {
        val ticket = readTicket()
        if (ticket.state == "admitted") return
        Thread.sleep(ticket.pollAfterMs.toLong())
    }
    error("the visitor was not admitted")
}
