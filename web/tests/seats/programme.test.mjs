// @ts-check
// Tests how a showing is named, and how the programme arranges showings. No browser is needed.

import assert from "node:assert/strict";
import { test } from "node:test";
import { films, programme } from "../../seats/programme.js";
import { search } from "../../shared/search.js";
import { showingName, showingPlace } from "../../shared/showing-name.js";

test("a showing's name has its title, venue and hall, and repeats none of them", () => {
  for (const [title, venue, hall, name] of [
    ["Dune", "Lumen Gangnam", "Hall 1", "Dune · Lumen Gangnam · Hall 1"],
    ["Dune", undefined, undefined, "Dune"],
    ["Hall 1, 19:00", "Lumen", "hall 1", "Hall 1, 19:00 · Lumen"],
    ["Dune", "Lumen Gangnam", "Lumen Gangnam, hall 1", "Dune · Lumen Gangnam, hall 1"],
    ["Hall 2", "Lumen", "Lumen, hall 2", "Lumen, hall 2"],
    ["Dune", "Royal Albert Hall", "Royal Albert Hall", "Dune · Royal Albert Hall"],
    ["Hall 12", undefined, "Hall 1", "Hall 12 · Hall 1"],
    ["11관", undefined, "1관", "11관 · 1관"],
    ["강남1관 19시", "강남", "1관", "강남1관 19시"],
    ["Romeo and Juliet", "Rome", undefined, "Romeo and Juliet · Rome"],
    ["Dune 2", undefined, "2", "Dune 2 · 2"],
  ]) {
    assert.equal(showingName("en", { title: String(title), venue, hall }), name);
  }
  assert.equal(showingName("ko", { title: "Dune", titles: { ko: "듄" }, hall: "1관" }), "듄 · 1관");
  assert.equal(showingPlace({ venue: "Lumen", hall: "Hall 1" }), "Lumen · Hall 1");
});

test("a showing is named by the new names of its venue and hall", () => {
  const showing = { title: "Dune", venue: "Jeju", venue_name: "Seogwipo", hall: "Hall 1", hall_name: "Ocean Screen" };
  assert.equal(showingName("en", showing), "Dune · Seogwipo · Ocean Screen");
  assert.equal(showingPlace({ ...showing, venue: null }), "Ocean Screen");
});

/** Every combination of the given values, at 10:00 UTC. @param {Record<string, string[]>} values */
const showingsOf = ({ titles = ["Dune"], venues = ["Lumen"], days = ["01"], halls = ["Hall 1", "Hall 2"] }) =>
  titles.flatMap((title) =>
    venues.flatMap((venue) =>
      days.flatMap((day) =>
        halls.map((hall) => {
          const place = { venue, hall, plan: hall, time_zone: "UTC" };
          return { showing: [title, venue, day, hall].join(), title, starts_at: `2035-03-${day}T10:00:00Z`, ...place };
        }),
      ),
    ),
  );

/** Each film's name, followed by its halls with their number of times. @param {ReturnType<typeof showingsOf>} showings */
const listing = (showings, limit = 100) =>
  films(programme(showings), "en", limit).map(({ film, places }) => [
    film && places[0][0].showing.title,
    ...places.map((entries) => `${entries[0].venue}, ${entries[0].showing.hall}: ${entries.length}`),
  ]);

test("films with more showings come first, and their halls are ordered by venue and number", () => {
  const showings = [
    ...showingsOf({ titles: ["Arrival"], halls: ["Hall 1"] }),
    ...showingsOf({ venues: ["Star", "Lumen"], halls: ["Hall 10", "Hall 2"] }),
  ];
  assert.deepEqual(listing(showings), [
    ["Dune", "Lumen, Hall 2: 1", "Lumen, Hall 10: 1", "Star, Hall 2: 1", "Star, Hall 10: 1"],
    ["Arrival", "Lumen, Hall 1: 1"],
  ]);
  assert.deepEqual(listing(showings, 2), [["Dune", "Lumen, Hall 2: 1", "Lumen, Hall 10: 1"]]);
});

test("showings are one film by their code, or else by their main title, and each version is listed by itself", () => {
  /** The indexes of each listed film's showings. @param {...[title: string, code?: string]} named */
  const listed = (...named) => {
    const [model] = showingsOf({});
    const showings = named.map(([title, code], index) => ({
      ...model,
      showing: String(index),
      title,
      titles: { ko: "듄" },
      film_code: code,
    }));
    const ofFilms = films(programme(showings), "ko", 100).map(({ places }) => places.flat());
    return ofFilms
      .map((entries) =>
        entries
          .map(({ showing }) => showing.showing)
          .sort()
          .join(""),
      )
      .sort();
  };

  assert.deepEqual(listed(["Dune"], ["du ne"], ["Arrival"]), ["01", "2"]);
  assert.deepEqual(listed(["Dune", "1"], ["Dune: Part One", "1"], ["Dune"]), ["012"]);
  assert.deepEqual(listed(["Dune", "1"], ["Dune", "2"], ["Dune", "1"], ["Dune"]), ["02", "1", "3"]);
  assert.deepEqual(listed(["Dune", "1"], ["Dune (3D)", "1"]), ["0", "1"]);
});

test("titles that only name their halls are listed as one event", () => {
  const showings = showingsOf({});
  for (const showing of showings) showing.title = `${showing.hall}, 19:00`;
  assert.deepEqual(listing(showings), [["", "Lumen, Hall 1: 1", "Lumen, Hall 2: 1"]]);
});

test("a showing before 05:00 at its venue belongs to the evening before, also when the clocks change", () => {
  for (const [zone, startsAt, day, date] of [
    ["Asia/Seoul", "2035-03-02T01:10:00+09:00", "2035-03-01", "2035-03-02"],
    ["Asia/Seoul", "2035-03-02T04:59:00+09:00", "2035-03-01", "2035-03-02"],
    ["Asia/Seoul", "2035-03-02T05:00:00+09:00", "2035-03-02", "2035-03-02"],
    ["America/New_York", "2036-01-01T00:00:00-05:00", "2035-12-31", "2036-01-01"],
    ["Europe/Berlin", "2035-03-25T05:00:00+02:00", "2035-03-25", "2035-03-25"],
    ["Europe/Berlin", "2035-10-28T04:30:00+01:00", "2035-10-27", "2035-10-28"],
  ]) {
    const [entry] = programme([{ ...showingsOf({})[0], time_zone: zone, starts_at: startsAt }]);
    assert.deepEqual([entry.day, entry.date], [day, date], startsAt);
  }
});

test("a search finds halls by name, and a search for 9 does not find Hall 29", () => {
  const entries = programme(showingsOf({ halls: ["IMAX", "Hall 9", "Hall 29"] }));
  const halls = (/** @type {string} */ query) => search(entries, query).map(({ showing }) => showing.hall);
  assert.deepEqual([halls("imax"), halls("dune 9")], [["IMAX"], ["Hall 9"]]);
});

test("a search ignores accents, and keeps Korean syllables and Japanese voiced sounds apart", () => {
  const titles = ["Amélie", "Leon", "Große Freiheit", "Łódź", "기생충", "가을", "강변", "ガメラ", "カメラ"];
  const entries = programme(showingsOf({ titles, halls: ["1"] }));
  for (const [query, title] of [
    ["amelie", "Amélie"],
    ["AMÉLIE".normalize("NFD"), "Amélie"],
    ["léon", "Leon"],
    ["grosse", "Große Freiheit"],
    ["lodz", "Łódź"],
    ["기생".normalize("NFD"), "기생충"],
    ["가", "가을"],
    ["カ", "カメラ"],
    ["ｶﾞﾒﾗ", "ガメラ"],
  ]) {
    assert.deepEqual(
      search(entries, query).map(({ showing }) => showing.title),
      [title],
      query,
    );
  }
});

test("a search finds a Korean name after every key that types it, and not after a wrong one", () => {
  const keys = {
    강남: "ㄱ 가 강 강ㄴ 강나 강남",
    가나: "ㄱ 가 간 가나",
    광화문: "고 과 광 광ㅎ 광호 광화 광홤 광화무",
    의정부: "으 의 읮 의저 의정 의정ㅂ",
    일산: "이 일 잀 일사",
    "별빛 호수": "벼 별 볇 별비 별빛ㅎ 별빛홋",
    서면: "ㅅㆍ 서 섬 서ㅁᆢ 서며",
  };

  for (const [name, steps] of Object.entries(keys)) {
    const entries = programme(showingsOf({ titles: [name], halls: ["1"] }));
    for (const query of steps.split(" ")) assert.equal(search(entries, query).length, 1, query);
    for (const query of ["강북", "강ㅂ", "간아"]) assert.deepEqual(search(entries, query), [], query);
  }
});

test("a search finds a cinema with or without its spaces", () => {
  const entries = programme(showingsOf({ venues: ["별빛 호수", "안개호수", "Old Mill"], halls: ["1"] }));
  const venues = (/** @type {string} */ query) => search(entries, query).map(({ venue }) => venue);

  assert.deepEqual(["별빛호수", "안개 호수", "oldmill"].map(venues), [["별빛 호수"], ["안개호수"], ["Old Mill"]]);
});
