//! A hall as a picture.

use std::fmt::Write as _;

use usher_events::plan::{Area, Plan, Point, Size};

use super::drawing::{Drawn, categories, kind_name};

/// What categories without a colour of their own are drawn in; told apart by
/// people who see red and green alike.
const COLOURS: [&str; 6] = ["#0072b2", "#e69f00", "#009e73", "#cc79a7", "#56b4e9", "#d55e00"];
/// A seat is drawn so large where the plan does not say how far apart they are.
const RADIUS: f64 = 8.0;
const MARGIN: f64 = 24.0;

/// The hall, self-contained; each seat says in its title what it is.
pub(super) fn draw(plan: &Plan) -> String {
    let seats: Vec<(&str, Drawn<'_>)> = (plan.seating.zones.iter())
        .flat_map(|zone| zone.rows.iter().map(move |row| (zone, row)))
        .flat_map(|(zone, row)| {
            let drawn = |seat| (row.row_number.as_str(), Drawn::new(plan, zone, row, seat));
            row.seats.iter().map(drawn).collect::<Vec<_>>()
        })
        .collect();
    let areas = plan.seating.zones.iter().flat_map(|zone| {
        let placed = |at: Point| Point { x: zone.position.x + at.x, y: zone.position.y + at.y };
        zone.areas.iter().flat_map(Area::corners).map(placed).collect::<Vec<_>>()
    });
    let taken: Vec<Point> =
        seats.iter().map(|(_, seat)| Point { x: seat.x, y: seat.y }).chain(areas).collect();
    let least = |of: fn(&Point) -> f64| taken.iter().map(of).fold(f64::INFINITY, f64::min) - MARGIN;
    let most = |of: fn(&Point) -> f64| taken.iter().map(of).fold(f64::NEG_INFINITY, f64::max) + MARGIN;
    let (left, top) = (least(|at| at.x), least(|at| at.y));
    let (width, height) = (most(|at| at.x) - left, most(|at| at.y) - top);
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" viewBox=\"{left} {top} {width} {height}\">\n\
         <title>{}</title>\n",
        escaped(&plan.seating.name)
    );
    for zone in &plan.seating.zones {
        for area in &zone.areas {
            add_area(&mut svg, zone.position, area);
        }
    }
    for (row, seat) in &seats {
        add(&mut svg, plan, row, seat);
    }
    svg.push_str("</svg>\n");
    svg
}

fn add(svg: &mut String, plan: &Plan, row: &str, drawn: &Drawn<'_>) {
    let (x, y, colour) = (drawn.x, drawn.y, colour(plan, &drawn.seat.category));
    let fill = if drawn.blocked.is_some() { "none" } else { colour.as_str() };
    // Special seats are told apart by their shape, too.
    let shape = match drawn.kind {
        Some(_) => {
            let (x, y, side) = (x - RADIUS, y - RADIUS, RADIUS * 2.0);
            format!("<rect x=\"{x}\" y=\"{y}\" width=\"{side}\" height=\"{side}\"")
        }
        None => format!("<circle cx=\"{x}\" cy=\"{y}\" r=\"{RADIUS}\""),
    };
    let title = escaped(&title(row, drawn));
    let _ = writeln!(svg, "{shape} fill=\"{fill}\" stroke=\"{colour}\"><title>{title}</title>{}", end(drawn));
}

/// What the plan draws beside its seats, behind them.
fn add_area(svg: &mut String, from: Point, area: &Area) {
    let (x, y, rotation) = (from.x + area.position.x, from.y + area.position.y, area.rotation);
    let plain =
        |colour: &str, other: &str| if is_plain(colour) { colour.to_owned() } else { other.to_owned() };
    let colours = format!(
        "fill=\"{}\" stroke=\"{}\"",
        plain(&area.color, "#dddddd"),
        plain(&area.border_color, "none")
    );
    let shape = match (&area.rectangle, &area.circle, &area.ellipse, &area.polygon) {
        (Some(Size { width, height }), ..) if area.shape == "rectangle" => {
            format!("<rect width=\"{width}\" height=\"{height}\" {colours}/>")
        }
        (_, Some(circle), ..) if area.shape == "circle" => {
            format!("<circle r=\"{}\" {colours}/>", circle.radius)
        }
        (.., Some(ellipse), _) if area.shape == "ellipse" => {
            format!("<ellipse rx=\"{}\" ry=\"{}\" {colours}/>", ellipse.radius.x, ellipse.radius.y)
        }
        (.., Some(polygon)) if area.shape == "polygon" => {
            let points = polygon.points.iter().map(|at| format!("{},{}", at.x, at.y)).collect::<Vec<_>>();
            format!("<polygon points=\"{}\" {colours}/>", points.join(" "))
        }
        _ => String::new(),
    };
    let text = area.text.as_ref().filter(|text| !text.text.is_empty()).map(|text| {
        let Point { x, y } = text.position;
        let (size, colour) = (text.size.unwrap_or(16.0), plain(&text.color, "#333333"));
        let said = escaped(&text.text);
        format!(
            "<text x=\"{x}\" y=\"{y}\" font-size=\"{size}\" fill=\"{colour}\" text-anchor=\"middle\" dominant-baseline=\"central\">{said}</text>"
        )
    });
    let text = text.unwrap_or_default();
    let _ = writeln!(svg, "<g transform=\"translate({x} {y}) rotate({rotation})\">{shape}{text}</g>");
}

fn end(drawn: &Drawn<'_>) -> &'static str {
    if drawn.kind.is_some() { "</rect>" } else { "</circle>" }
}

fn title(row: &str, drawn: &Drawn<'_>) -> String {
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
        let _ = write!(title, ", sold from {at} on");
    }
    if let Some(reason) = drawn.blocked {
        let _ = write!(title, ", blocked: {reason}");
    }
    title
}

/// The category's colour, where it is a plain one.
fn colour(plan: &Plan, category: &str) -> String {
    let at = categories(plan).get(category).copied();
    let own = at.map(|at| plan.seating.categories[at].color.as_str());
    own.filter(|colour| is_plain(colour)).unwrap_or(COLOURS[at.unwrap_or(0) % COLOURS.len()]).to_owned()
}

fn is_plain(colour: &str) -> bool {
    let hex = colour.strip_prefix('#');
    hex.is_some_and(|hex| matches!(hex.len(), 3 | 6) && hex.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

fn escaped(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            // XML has no way to say them.
            c if c.is_control() => escaped.push('\u{fffd}'),
            c => escaped.push(c),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::super::tests::hall;
    use super::*;

    #[test]
    fn every_seat_says_what_it_is_and_nothing_of_the_plan_is_markup() {
        let svg = draw(&hall());
        assert_eq!(svg.matches("<title>").count(), 9, "the hall and its seats: {svg}");
        for title in [
            "<title>Hall 1 &amp; 2</title>",
            "<title>A 1, Prime, 27000 KRW, wheelchair place</title>",
            "<title>A 4, Prime, 30000 KRW</title>",
            "<title>B 1, &lt;Std&gt;, blocked: pillar</title>",
        ] {
            assert!(svg.contains(title), "{title} in {svg}");
        }
        assert!(!svg.contains("\"/>"), "a colour is a colour: {svg}");
        assert!(svg.contains("viewBox=\"11 -14 148 78\""), "{svg}");
    }
}
