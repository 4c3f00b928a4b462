//! Draws a hall as SVG.

use std::fmt::Write as _;

use maud::{Markup, html};
use usher_events::plan::{Area, Plan, Point};
use usher_text::user_text::escape_controls;

use super::drawing::{DrawnSeat, category_indexes, kind_name};

/// Colours for categories that have none of their own. People with red-green colour blindness can tell them
/// apart.
const DEFAULT_COLOURS: [&str; 6] = ["#0072b2", "#e69f00", "#009e73", "#cc79a7", "#56b4e9", "#d55e00"];
/// The radius of a drawn seat, in the plan's units.
const SEAT_RADIUS: f64 = 8.0;
const MARGIN: f64 = 24.0;

/// Returns the hall as a self-contained SVG image, in which each seat has a descriptive title.
pub(super) fn draw(plan: &Plan) -> String {
    let seats: Vec<(&str, DrawnSeat<'_>)> = (plan.seating.zones.iter())
        .flat_map(|zone| zone.rows.iter().map(move |row| (zone, row)))
        .flat_map(|(zone, row)| {
            let drawn = |seat| (row.row_number.as_str(), DrawnSeat::new(plan, zone, row, seat));
            row.seats.iter().map(drawn).collect::<Vec<_>>()
        })
        .collect();
    let areas = plan.seating.zones.iter().flat_map(|zone| {
        let placed = |at: Point| Point { x: zone.position.x + at.x, y: zone.position.y + at.y };
        zone.areas.iter().flat_map(Area::corners).map(placed).collect::<Vec<_>>()
    });
    let taken: Vec<Point> =
        seats.iter().map(|(_, seat)| Point { x: seat.x, y: seat.y }).chain(areas).collect();

    let min_of =
        |coordinate: fn(&Point) -> f64| taken.iter().map(coordinate).fold(f64::INFINITY, f64::min) - MARGIN;
    let max_of = |coordinate: fn(&Point) -> f64| {
        taken.iter().map(coordinate).fold(f64::NEG_INFINITY, f64::max) + MARGIN
    };
    let left = min_of(|at| at.x);
    let top = min_of(|at| at.y);
    let (width, height) = (max_of(|at| at.x) - left, max_of(|at| at.y) - top);

    // maud writes void elements without a slash, so every element here has a body to keep the XML well-formed.
    let svg = html! {
        svg xmlns="http://www.w3.org/2000/svg" role="img" viewBox={ (left) " " (top) " " (width) " " (height) } {
            "\n" title { (plan.seating.name) } "\n"
            @for zone in &plan.seating.zones {
                @for area in &zone.areas { (draw_area(zone.position, area)) "\n" }
            }
            @for (row, seat) in &seats { (draw_seat(plan, row, seat)) "\n" }
        }
        "\n"
    };
    // XML cannot represent these noncharacters, nor most control characters.
    escape_controls(&svg.into_string()).replace(['\u{fffe}', '\u{ffff}'], "\u{fffd}")
}

fn draw_seat(plan: &Plan, row: &str, drawn: &DrawnSeat<'_>) -> Markup {
    let x = drawn.x;
    let y = drawn.y;
    let colour = category_colour(plan, &drawn.seat.category);
    let fill = if drawn.blocked_reason.is_some() { "none" } else { colour.as_str() };
    let label = html! { title { (seat_title(row, drawn)) } };
    let side = SEAT_RADIUS * 2.0;
    html! {
        // Draw special seats as squares, so that they differ in more than colour.
        @if drawn.kind.is_some() {
            rect x=(x - SEAT_RADIUS) y=(y - SEAT_RADIUS) width=(side) height=(side) fill=(fill) stroke=(colour) { (label) }
        } @else {
            circle cx=(x) cy=(y) r=(SEAT_RADIUS) fill=(fill) stroke=(colour) { (label) }
        }
    }
}

/// Draws a shape or label of the plan, behind the seats.
fn draw_area(from: Point, area: &Area) -> Markup {
    let (x, y) = (from.x + area.position.x, from.y + area.position.y);
    let fill = hex_colour_or(&area.color, "#dddddd");
    let stroke = hex_colour_or(&area.border_color, "none");
    html! {
        g transform={ "translate(" (x) " " (y) ") rotate(" (area.rotation) ")" } {
            @match (area.shape.as_str(), &area.rectangle, &area.circle, &area.ellipse, &area.polygon) {
                ("rectangle", Some(size), ..) => {
                    rect width=(size.width) height=(size.height) fill=(fill) stroke=(stroke) {}
                }
                ("circle", _, Some(circle), ..) => { circle r=(circle.radius) fill=(fill) stroke=(stroke) {} }
                ("ellipse", .., Some(ellipse), _) => {
                    ellipse rx=(ellipse.radius.x) ry=(ellipse.radius.y) fill=(fill) stroke=(stroke) {}
                }
                ("polygon", .., Some(polygon)) => {
                    polygon points={ @for at in &polygon.points { (at.x) "," (at.y) " " } }
                        fill=(fill) stroke=(stroke) {}
                }
                _ => {}
            }
            @if let Some(label) = area.text.as_ref().filter(|label| !label.text.is_empty()) {
                text x=(label.position.x) y=(label.position.y) font-size=(label.size.unwrap_or(16.0))
                    fill=(hex_colour_or(&label.color, "#333333")) text-anchor="middle" dominant-baseline="central" {
                    (label.text)
                }
            }
        }
    }
}

fn hex_colour_or<'a>(colour: &'a str, fallback: &'a str) -> &'a str {
    if is_hex_colour(colour) { colour } else { fallback }
}

fn seat_title(row: &str, drawn: &DrawnSeat<'_>) -> String {
    let mut title = format!("{row} {}", drawn.seat.seat_number);
    if !drawn.seat.category.is_empty() {
        let _ = write!(title, ", {}", drawn.seat.category);
    }
    if let Some(price) = drawn.price {
        let _ = write!(title, ", {price}");
    }
    if let Some(kind) = drawn.kind {
        let _ = write!(title, ", {}", kind_name(kind));
    }
    if let Some(at) = drawn.opens_at {
        let _ = write!(title, ", on sale from {at}");
    }
    if let Some(reason) = drawn.blocked_reason {
        let _ = write!(title, ", blocked: {reason}");
    }
    title
}

/// Returns the category's colour if it is a valid hex colour, or else a default one.
fn category_colour(plan: &Plan, category: &str) -> String {
    let at = category_indexes(plan).get(category).copied();
    let own = at.map(|at| plan.seating.categories[at].color.as_str());
    own.filter(|colour| is_hex_colour(colour))
        .unwrap_or(DEFAULT_COLOURS[at.unwrap_or(0) % DEFAULT_COLOURS.len()])
        .to_owned()
}

fn is_hex_colour(colour: &str) -> bool {
    let hex = colour.strip_prefix('#');
    hex.is_some_and(|hex| matches!(hex.len(), 3 | 6) && hex.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

#[cfg(test)]
mod tests {
    use super::super::tests::sample_plan;
    use super::*;

    #[test]
    fn every_seat_has_a_title_and_plan_text_is_escaped() {
        let svg = draw(&sample_plan());
        assert_eq!(svg.matches("<title>").count(), 9, "expected titles for the hall and 8 seats: {svg}");
        for title in [
            "<title>Hall 1 &amp; 2</title>",
            "<title>A 1, Prime, 27000 KRW, wheelchair place</title>",
            "<title>A 4, Prime, 30000 KRW</title>",
            "<title>B 1, &lt;Std&gt;, blocked: pillar</title>",
        ] {
            assert!(svg.contains(title), "{title} is missing from {svg}");
        }
        assert!(!svg.contains("\"/>"), "a colour must not inject markup: {svg}");
        assert!(svg.contains("viewBox=\"11 -14 148 78\""), "{svg}");
    }

    #[test]
    fn characters_that_xml_forbids_are_replaced() {
        let mut plan = sample_plan();
        plan.seating.name = "a\u{1}b\u{ffff}".to_owned();
        assert!(draw(&plan).contains("<title>a\\u0001b\u{fffd}</title>"));
    }
}
