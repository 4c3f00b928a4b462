//! Where people look: which seats are in front does not follow from their order in
//! the file.

use serde::{Deserialize, Serialize};

use super::{Plan, Point};

/// On which side of a hall's seats the stage is, in the drawing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Front {
    /// Above them.
    Top,
    /// Below them.
    Bottom,
    /// To their left.
    Left,
    /// To their right.
    Right,
    /// Among them, as in an arena.
    Middle,
}

/// What plans call what people look at.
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

/// Farther from the seats' middle than this, in halves of their extent, it is on a
/// side of them.
const SIDE_THRESHOLD: f64 = 0.5;

impl Plan {
    /// The middle of the stage, the screen or the court, where the plan draws it.
    pub fn stage(&self) -> Option<Point> {
        let zones = self.seating.zones.iter();
        let areas = zones.flat_map(|zone| zone.areas.iter().map(move |area| (zone.position, area)));
        let labelled = areas.filter_map(|(from, area)| {
            let Point { x, y } = area.center();
            let text = area.text.as_ref().map(|text| text.text.to_lowercase())?;
            Some((text, Point { x: from.x + x, y: from.y + y }))
        });
        // "Stage" is the stage, sooner than "To the stage" is.
        let named: Vec<_> = labelled.filter(|(text, _)| words(text).any(|word| is_stage(&word))).collect();
        let exactly = named.iter().find(|(text, _)| is_stage(&text.split_whitespace().collect::<String>()));
        exactly.or(named.first()).map(|(_, at)| *at)
    }

    /// Where the front is: as the details say, or where the stage is drawn. None:
    /// the first row is in front.
    pub fn front(&self) -> Option<Front> {
        self.details.front.or_else(|| self.stage().map(|stage| self.side_of(stage)))
    }

    fn side_of(&self, stage: Point) -> Front {
        let places = self.seating.zones.iter().flat_map(|zone| {
            zone.rows.iter().flat_map(move |row| {
                let (x, y) = (zone.position.x + row.position.x, zone.position.y + row.position.y);
                row.seats.iter().map(move |seat| Point { x: x + seat.position.x, y: y + seat.position.y })
            })
        });
        let places: Vec<Point> = places.collect();
        // How far it is from the middle, in halves of the extent.
        let relative_offset = |at: f64, of: fn(&Point) -> f64| {
            let min = places.iter().map(of).fold(f64::INFINITY, f64::min);
            let max = places.iter().map(of).fold(f64::NEG_INFINITY, f64::max);
            (at - (min + max) / 2.0) / ((max - min) / 2.0).max(f64::MIN_POSITIVE)
        };
        let (x, y) = (relative_offset(stage.x, |at| at.x), relative_offset(stage.y, |at| at.y));
        match (x.abs() > y.abs(), x.abs().max(y.abs()) > SIDE_THRESHOLD) {
            (_, false) => Front::Middle,
            (true, _) if x < 0.0 => Front::Left,
            (true, _) => Front::Right,
            (false, _) if y < 0.0 => Front::Top,
            (false, _) => Front::Bottom,
        }
    }
}

fn is_stage(text: &str) -> bool {
    STAGE_WORDS.contains(&text)
}

/// The words of a text; one that is spaced out, `S T A G E`, is one word.
fn words(text: &str) -> impl Iterator<Item = String> {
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

    /// Four seats in two rows, and texts with where they stand.
    fn hall(texts: &[(&str, f64, f64)]) -> Plan {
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
            assert_eq!(hall(&[(text, x, y)]).front(), Some(front), "{text}");
        }
    }

    #[test]
    fn a_way_to_the_stage_is_no_stage_where_there_is_one() {
        let plan = hall(&[("To the stage", 50.0, 160.0), ("Backstage", 160.0, 50.0), ("Stage", 50.0, -40.0)]);
        assert_eq!(plan.front(), Some(Front::Top));
        assert_eq!(hall(&[("Backstage", 50.0, 160.0), ("Bar", 0.0, 0.0)]).front(), None);
    }

    #[test]
    fn a_plan_without_a_stage_may_say_where_the_front_is() {
        let mut plan = hall(&[]);
        assert_eq!(plan.front(), None);
        plan.details.front = Some(Front::Bottom);
        assert_eq!(plan.front(), Some(Front::Bottom));
    }
}
