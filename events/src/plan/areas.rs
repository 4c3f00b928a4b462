//! Decorative shapes in a plan. They are only displayed, so an invalid one is dropped instead of failing the
//! plan.

use std::fmt;

use serde::de::{self, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

use super::{Point, Size};
use crate::policy::deserialize_null_as_default;
use crate::text;

/// A decorative shape, as exported by the plan editor.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[serde(default)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = PlanArea))]
pub struct Area {
    /// The kind of shape: `rectangle`, `circle`, `ellipse`, `polygon` or `text`.
    #[cfg_attr(feature = "schema", schema(required = true, example = "rectangle"))]
    pub shape: String,
    /// The area's position, relative to its zone.
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub position: Point,
    /// The rotation around the area's position, in degrees.
    #[serde(deserialize_with = "deserialize_null_as_default")]
    #[cfg_attr(feature = "schema", schema(required = true, example = 0.0))]
    pub rotation: f64,
    /// The fill, as a CSS colour.
    #[serde(deserialize_with = "deserialize_null_as_default")]
    #[cfg_attr(feature = "schema", schema(required = true, example = "#cccccc"))]
    pub color: String,
    /// The border, as a CSS colour.
    #[serde(deserialize_with = "deserialize_null_as_default")]
    #[cfg_attr(feature = "schema", schema(required = true, example = "#888888"))]
    pub border_color: String,
    /// A rectangle that extends right and down from the area's position.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rectangle: Option<Size>,
    /// A circle centred on the area's position.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub circle: Option<Circle>,
    /// An ellipse centred on the area's position.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ellipse: Option<Ellipse>,
    /// A polygon relative to the area's position.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub polygon: Option<Polygon>,
    /// The area's label.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<AreaText>,
}

/// The dimensions of a circular area in a plan's drawing.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = PlanCircle))]
pub struct Circle {
    /// The radius in drawing units.
    #[cfg_attr(feature = "schema", schema(example = 30.0))]
    pub radius: f64,
}

/// The dimensions of an elliptical area in a plan's drawing.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = PlanEllipse))]
pub struct Ellipse {
    /// The horizontal and vertical radii.
    pub radius: Point,
}

/// The outline of a polygonal area in a plan's drawing.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = PlanPolygon))]
pub struct Polygon {
    /// The vertices, relative to the area's position.
    pub points: Vec<Point>,
}

/// A text label in a plan's drawing.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[serde(default)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = PlanAreaText))]
pub struct AreaText {
    /// The text to display.
    #[cfg_attr(feature = "schema", schema(required = true, example = "Screen"))]
    pub text: String,
    /// The text's centre, relative to the area's position.
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub position: Point,
    /// The text's CSS colour.
    #[serde(deserialize_with = "deserialize_null_as_default")]
    #[cfg_attr(feature = "schema", schema(required = true, example = "#333333"))]
    pub color: String,
    /// The font size, if specified.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub size: Option<f64>,
}

impl Area {
    /// The area's centre, relative to its zone.
    pub(super) fn center(&self) -> Point {
        let corners = self.corners();
        let count = corners.len().max(1) as f64;
        let sum = corners.iter().fold(Point::default(), |sum, at| Point { x: sum.x + at.x, y: sum.y + at.y });
        Point { x: sum.x / count, y: sum.y / count }
    }

    /// The corners of the area's outline, relative to its zone.
    pub fn corners(&self) -> Vec<Point> {
        let around = |x: f64, y: f64| {
            vec![Point { x: -x, y: -y }, Point { x, y: -y }, Point { x, y }, Point { x: -x, y }]
        };
        let beside = match (&self.rectangle, &self.circle, &self.ellipse, &self.polygon) {
            (Some(Size { width: x, height: y }), ..) if self.shape == "rectangle" => {
                [(0.0, 0.0), (*x, 0.0), (*x, *y), (0.0, *y)].map(|(x, y)| Point { x, y }).to_vec()
            }
            (_, Some(circle), ..) if self.shape == "circle" => around(circle.radius, circle.radius),
            (.., Some(ellipse), _) if self.shape == "ellipse" => around(ellipse.radius.x, ellipse.radius.y),
            (.., Some(polygon)) if self.shape == "polygon" => polygon.points.clone(),
            _ => vec![self.text.as_ref().map(|text| text.position).unwrap_or_default()],
        };
        beside.into_iter().map(|at| self.rotate_and_translate(at)).collect()
    }

    /// Converts an offset from the area's position to zone coordinates. Editors rotate an area around its
    /// position.
    fn rotate_and_translate(&self, offset: Point) -> Point {
        let Point { x, y } = self.position;
        let (sin, cos) = self.rotation.to_radians().sin_cos();
        Point { x: x + offset.x * cos - offset.y * sin, y: y + offset.x * sin + offset.y * cos }
    }

    fn has_valid_text(&self) -> bool {
        let text = self.text.as_ref().map(|text| [&text.text, &text.color]).into_iter().flatten();
        text.chain([&self.shape, &self.color, &self.border_color])
            .all(|text| text::validation_error(text).is_none())
    }
}

#[derive(Deserialize)]
#[serde(untagged)]
enum MaybeValid<T> {
    Known(T),
    Other(IgnoredAny),
}

impl<T> MaybeValid<T> {
    fn into_option(self) -> Option<T> {
        match self {
            Self::Known(value) => Some(value),
            Self::Other(_) => None,
        }
    }
}

/// Deserializes a list of areas and drops the invalid ones.
pub(super) fn deserialize_valid_areas<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Vec<Area>, D::Error> {
    deserializer.deserialize_any(ValidAreas)
}

/// Reads one area at a time, because [`MaybeValid`] buffers all of its value. Anything but a list has no areas.
struct ValidAreas;

macro_rules! visit_as_no_areas {
    ($($method:ident($($type:ty)?))*) => {$(
        fn $method<E: de::Error>(self, $(_: $type)?) -> Result<Vec<Area>, E> {
            Ok(Vec::new())
        }
    )*};
}

impl<'de> Visitor<'de> for ValidAreas {
    type Value = Vec<Area>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list of areas")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Vec<Area>, A::Error> {
        let mut areas = Vec::new();
        while let Some(area) = items.next_element::<MaybeValid<Area>>()? {
            areas.extend(area.into_option().filter(Area::has_valid_text));
        }
        Ok(areas)
    }

    fn visit_map<A: MapAccess<'de>>(self, entries: A) -> Result<Vec<Area>, A::Error> {
        IgnoredAny.visit_map(entries).map(|_| Vec::new())
    }

    visit_as_no_areas! {
        visit_unit() visit_bool(bool) visit_i64(i64) visit_u64(u64) visit_f64(f64) visit_str(&str)
    }
}

/// Deserializes a string, or `None` if the value is blank or invalid.
pub(super) fn deserialize_optional_text<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<String>, D::Error> {
    let is_valid = |text: &String| !text.trim().is_empty() && text::validation_error(text).is_none();
    Ok(MaybeValid::<String>::deserialize(deserializer)?.into_option().filter(is_valid))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::Zone;
    use super::*;

    #[test]
    fn invalid_areas_are_dropped_without_rejecting_the_plan() {
        let zone = |areas| serde_json::from_value::<Zone>(json!({"rows": [], "areas": areas})).unwrap().areas;
        let stage = json!({
            "shape": "rectangle", "color": null, "rotation": 0, "position": {"x": 5, "y": 5},
            "rectangle": {"width": 100, "height": 20}, "text": {"text": "STAGE", "position": {"x": 50, "y": 10}},
        });
        assert_eq!(zone(json!([stage])).len(), 1);
        assert_eq!(zone(json!([stage, 7, {"rectangle": "wide"}, {"text": {"text": "\u{1b}[2J"}}])).len(), 1);
        for no_list in [json!(null), json!("none"), json!(false), json!(-1), json!(1), json!(0.5), stage] {
            assert_eq!(zone(no_list), []);
        }
    }

    #[test]
    fn rotating_an_area_moves_its_center() {
        let area = Area {
            shape: "rectangle".to_owned(),
            rectangle: Some(Size { width: 100.0, height: 20.0 }),
            ..Area::default()
        };
        assert_eq!(area.center(), Point { x: 50.0, y: 10.0 });
        let turned = Area { rotation: 90.0, ..area }.center();
        assert!((turned.x + 10.0).abs() < 1e-9 && (turned.y - 50.0).abs() < 1e-9, "{turned:?}");
    }
}
