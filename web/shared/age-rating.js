// @ts-check
// A film's age rating, in the words of whoever entered it.

/**
 * Such as "Age rating: 15+". Showings of one film can have different ratings, and it names each. Empty if none has one.
 * @param {{ageRating: string}} words @param {{age_rating?: string | null}[]} showings
 */
export function ratingText({ ageRating }, showings) {
  const ratings = [...new Set(showings.flatMap((showing) => showing.age_rating ?? []))];
  return ratings.length > 0 ? `${ageRating}: ${ratings.join(" / ")}` : "";
}
