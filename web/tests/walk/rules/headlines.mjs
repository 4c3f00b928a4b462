// @ts-check
// What each headline of the waiting room tells the fan about her place.

const ANY = ["none", "waiting", "away", "admitted", "inside"];

/** The states of her queue ticket in which a headline is true; "none" if she has none, or it has ended.
 * @type {[RegExp, string[]][]} */
const HEADLINES = [
  [/^(Tickets are open|You have left the line|Your turn has passed|Thank you)$/, ["none"]],
  [/^Your booking was (cancelled|exchanged)$/, ["none"]],
  [/^Sold out$/, ["none", "waiting"]],
  [/^(People ahead of you|Waiting for other seats|You are in line)$/, ["waiting"]],
  [/^Waiting for (Yongsan|Gangnam|Jeju)$/, ["waiting"]],
  [/^(Welcome back|Your time to go in has passed)$/, ["away"]],
  [/^It is your turn$/, ["admitted"]],
  [/^The seats have just gone$/, ["admitted", "inside"]],
  [/^(Choose your seats|These seats are held for you|This showing is cancelled\.)$/, ["inside"]],
  // A ticket's headline is its film.
  [/^(Northern Lights|Paper Moons)$/, ["none", "inside"]],
  [/^(This event is cancelled|Ticket sales have ended)$/, ANY],
  // `checkWayForward` reports a page that does not get past these.
  [/^(One moment…|Opening the door…|The time for these seats is up)/, ANY],
];

/** @param {string} headline */
export const statesOfHeadline = (headline) => HEADLINES.find(([pattern]) => pattern.test(headline))?.[1];
