//! Finds the direction that the audience faces, which the order of seats in the file does not reveal.

use serde::{Deserialize, Serialize};

use super::{Plan, Point};

/// The side of the seats on which the stage is drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub enum Front {
    /// The stage is above the seats in the drawing.
    Top,
    /// The stage is below the seats in the drawing.
    Bottom,
    /// The stage is left of the seats in the drawing.
    Left,
    /// The stage is right of the seats in the drawing.
    Right,
    /// The stage is surrounded by seats, as in an arena.
    Middle,
}

/// Labels that mark a stage, screen or playing field, in several languages.
const STAGE_WORDS: &[&str] = &[
    "stage",
    "screen",
    "court",
    "pitch",
    "ring",
    "rink",
    "무대",
    "스크린",
    "코트",
    "경기장",
    "링",
    "舞台",
    "舞臺",
    "银幕",
    "銀幕",
    "屏幕",
    "ステージ",
    "スクリーン",
    "bühne",
    "buehne",
    "leinwand",
    "spielfeld",
    "scène",
    "scene",
    "écran",
    "escenario",
    "pantalla",
    "palco",
    "palcoscenico",
    "schermo",
    "tela",
    "podium",
    "scena",
    "ekran",
    "panggung",
    "layar",
    "lapangan",
];

/// How far off-centre a stage must be to count as on one side, where 0 is the centre of the seats and 1 is
/// their edge.
const MIN_SIDE_OFFSET_RATIO: f64 = 0.5;

impl Plan {
    /// The centre of the stage, screen or court, if the plan draws one.
    pub fn stage(&self) -> Option<Point> {
        let zones = self.seating.zones.iter();
        let areas = zones.flat_map(|zone| zone.areas.iter().map(move |area| (zone.position, area)));
        let labelled = areas.filter_map(|(from, area)| {
            let Point { x, y } = area.center();
            let text = area.text.as_ref().map(|text| text.text.to_lowercase())?;
            Some((text, Point { x: from.x + x, y: from.y + y }))
        });
        // Prefer an exact label such as "Stage" to one such as "To the stage".
        let named: Vec<_> =
            labelled.filter(|(text, _)| split_words(text).any(|word| is_stage_word(&word))).collect();
        let exactly =
            named.iter().find(|(text, _)| is_stage_word(&text.split_whitespace().collect::<String>()));
        exactly.or(named.first()).map(|(_, at)| *at)
    }

    /// The hall's front, from the plan's details or else from the drawn stage. `None` means that the first
    /// row is in front.
    pub fn front(&self) -> Option<Front> {
        self.details.front.or_else(|| self.stage().map(|stage| self.side_of_stage(stage)))
    }

    fn side_of_stage(&self, stage: Point) -> Front {
        let places = self.seating.zones.iter().flat_map(|zone| {
            zone.rows.iter().flat_map(move |row| {
                let (x, y) = (zone.position.x + row.position.x, zone.position.y + row.position.y);
                row.seats.iter().map(move |seat| Point { x: x + seat.position.x, y: y + seat.position.y })
            })
        });
        let places: Vec<Point> = places.collect();
        // The stage's offset along one axis: 0 at the centre of the seats, -1 or 1 at their edges.
        let relative_offset = |at: f64, of: fn(&Point) -> f64| {
            let min = places.iter().map(of).fold(f64::INFINITY, f64::min);
            let max = places.iter().map(of).fold(f64::NEG_INFINITY, f64::max);
            (at - (min + max) / 2.0) / ((max - min) / 2.0).max(f64::MIN_POSITIVE)
        };
        let (x, y) = (relative_offset(stage.x, |at| at.x), relative_offset(stage.y, |at| at.y));
        match (x.abs() > y.abs(), x.abs().max(y.abs()) > MIN_SIDE_OFFSET_RATIO) {
            (_, false) => Front::Middle,
            (true, _) if x < 0.0 => Front::Left,
            (true, _) => Front::Right,
            (false, _) if y < 0.0 => Front::Top,
            (false, _) => Front::Bottom,
        }
    }
}

fn is_stage_word(text: &str) -> bool {
    STAGE_WORDS.contains(&text)
}

/// Splits a text into words. Letter-spaced text such as `S T A G E` is one word.
fn split_words(text: &str) -> impl Iterator<Item = String> {
    let words: Vec<&str> =
        text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let spaced_out = words.len() > 1 && words.iter().all(|word| word.chars().count() == 1);
    let words =
        if spaced_out { vec![words.concat()] } else { words.into_iter().map(ToOwned::to_owned).collect() };
    words.into_iter()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// A plan with four seats in two rows, and text labels at the given positions.
    fn plan_with_labels(texts: &[(&str, f64, f64)]) -> Plan {
        let seat = |name: &str, x| json!({"seat_guid": name, "position": {"x": x, "y": 0}});
        let areas = texts.iter().map(
            |(text, x, y)| json!({"shape": "text", "position": {"x": x, "y": y}, "text": {"text": text}}),
        );
        let rows = json!([
            {"row_number": "A", "position": {"x": 0, "y": 0}, "seats": [seat("A1", 0), seat("A2", 100)]},
            {"row_number": "B", "position": {"x": 0, "y": 100}, "seats": [seat("B1", 0), seat("B2", 100)]},
        ]);
        let zone = json!({"rows": rows, "areas": areas.collect::<Vec<_>>()});
        Plan::read(&json!({"name": "Hall", "zones": [zone]}).to_string()).unwrap()
    }

    #[test]
    fn the_front_is_where_the_stage_is_drawn() {
        for (text, x, y, front) in [
            ("STAGE", 50.0, -40.0, Front::Top),
            ("무대", 50.0, 160.0, Front::Bottom),
            ("Bühne", -60.0, 40.0, Front::Left),
            ("S T A G E", 170.0, 60.0, Front::Right),
            ("Court", 55.0, 45.0, Front::Middle),
        ] {
            assert_eq!(plan_with_labels(&[(text, x, y)]).front(), Some(front), "{text}");
        }
    }

    #[test]
    fn an_exact_stage_label_wins_over_one_that_mentions_the_stage() {
        let plan = plan_with_labels(&[
            ("To the stage", 50.0, 160.0),
            ("Backstage", 160.0, 50.0),
            ("Stage", 50.0, -40.0),
        ]);
        assert_eq!(plan.front(), Some(Front::Top));
        assert_eq!(plan_with_labels(&[("Backstage", 50.0, 160.0), ("Bar", 0.0, 0.0)]).front(), None);
    }

    #[test]
    fn plan_details_set_the_front_if_no_stage_is_drawn() {
        let mut plan = plan_with_labels(&[]);
        assert_eq!(plan.front(), None);
        plan.details.front = Some(Front::Bottom);
        assert_eq!(plan.front(), Some(Front::Bottom));
    }
}
