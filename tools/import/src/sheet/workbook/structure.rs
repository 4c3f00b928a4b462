//! Reads what calamine does not report about a worksheet: hidden rows and columns, merged cells, comments,
//! struck-through parts of a text, and formulas that were never calculated.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::io::{Cursor, Read};

use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use zip::ZipArchive;

use super::broken_workbook_error;
use crate::files::ImportError;

/// A cell's row and column, from 0.
pub(super) type Position = (usize, usize);

/// Excel's limits on the number of columns and rows in a sheet.
pub(super) const MAX_SHEET_COLUMNS: usize = 16_384;
const MAX_SHEET_ROWS: usize = 1_048_576;

#[derive(Default)]
pub(super) struct SheetStructure {
    pub(super) hidden_rows: BTreeSet<usize>,
    pub(super) hidden_columns: BTreeSet<usize>,
    /// The bottom right cell of each merged range, by its top left cell.
    pub(super) merges: HashMap<Position, Position>,
    pub(super) comments: BTreeMap<Position, String>,
    pub(super) partly_struck: HashSet<Position>,
    pub(super) uncalculated: BTreeSet<Position>,
}

impl SheetStructure {
    /// Reads the sheet `name`. Call `check_archive` on `bytes` first, to reject a workbook that is too large unzipped.
    pub(super) fn read(bytes: &[u8], name: &str) -> Result<Self, ImportError> {
        let mut package = Package(ZipArchive::new(Cursor::new(bytes)).map_err(broken_workbook_error)?);
        let missing = || broken_workbook_error(format!("sheet {name} is missing"));
        let workbook = package.linked_path("", "Type", "/officeDocument")?.ok_or_else(missing)?;

        let mut id = None;
        let mut awaits_calculation = false;
        walk(&package.part(&workbook)?, |node| match node {
            Node::Start("sheet", sheet) if attribute(sheet, "name").as_deref() == Some(name) => {
                id = attribute(sheet, "id").map(Cow::into_owned);
            }
            Node::Start("calcPr", options) => awaits_calculation = is_set(options, "fullCalcOnLoad"),
            _ => {}
        })?;

        let sheet = package.linked_path(&workbook, "Id", &id.ok_or_else(missing)?)?.ok_or_else(missing)?;
        let strings = package.part(&resolve(&workbook, "sharedStrings.xml"))?;
        let mut scan = SheetScan {
            struck_strings: struck_strings(&strings)?,
            awaits_calculation,
            ..SheetScan::default()
        };
        walk(&package.part(&sheet)?, |node| scan.add(&node))?;
        let mut structure = scan.finish();

        // Read threaded comments last, so that they replace their copies among the plain comments. Those copies start
        // with a compatibility notice.
        for kind in ["/comments", "/threadedComment"] {
            if let Some(path) = package.linked_path(&sheet, "Type", kind)? {
                structure.comments.extend(comments(&package.part(&path)?)?);
            }
        }
        Ok(structure)
    }
}

struct Package<'a>(ZipArchive<Cursor<&'a [u8]>>);

impl Package<'_> {
    /// Returns the text of the archive's file at `path`, or an empty string if there is no such file.
    fn part(&mut self, path: &str) -> Result<String, ImportError> {
        for index in 0..self.0.len() {
            let mut part = self.0.by_index(index).map_err(broken_workbook_error)?;
            if String::from_utf8_lossy(part.name_raw()).replace('\\', "/").eq_ignore_ascii_case(path) {
                let mut text = String::new();
                part.read_to_string(&mut text).map_err(broken_workbook_error)?;
                return Ok(text);
            }
        }
        Ok(String::new())
    }

    /// Returns the path of the file that `source` links to in its `.rels` file. `key` selects the relationship's
    /// attribute: `Id` must equal `value`, and `Type` must end with it.
    fn linked_path(&mut self, source: &str, key: &str, value: &str) -> Result<Option<String>, ImportError> {
        let file = source.rsplit('/').next().unwrap_or("");
        let mut path = None;
        walk(&self.part(&resolve(source, &format!("_rels/{file}.rels")))?, |node| {
            if let Node::Start("Relationship", link) = node
                && attribute(link, key)
                    .is_some_and(|own| own == value || (key == "Type" && own.ends_with(value)))
            {
                path = attribute(link, "Target").map(|target| resolve(source, &target));
            }
        })?;
        Ok(path)
    }
}

/// Returns the archive path of a link's `target`, which may be relative to the file at `source`.
fn resolve(source: &str, target: &str) -> String {
    let mut path = Vec::from_iter(source.split('/').filter(|_| !target.starts_with('/')));
    path.pop();
    for step in target.split('/') {
        match step {
            "" | "." => {}
            ".." => path.truncate(path.len().saturating_sub(1)),
            name => path.push(name),
        }
    }
    path.join("/")
}

/// An XML parsing event. Element names have no namespace prefix.
enum Node<'a> {
    Start(&'a str, &'a BytesStart<'a>),
    Text(&'a str),
    End(&'a str),
}

fn walk(xml: &str, mut visit: impl FnMut(Node<'_>)) -> Result<(), ImportError> {
    let mut reader = Reader::from_str(xml);
    reader.config_mut().expand_empty_elements = true;
    loop {
        match reader.read_event().map_err(broken_workbook_error)? {
            Event::Start(element) => visit(Node::Start(element.local_name().as_ref(), &element)),
            Event::End(element) => visit(Node::End(element.local_name().as_ref())),
            Event::Text(text) => visit(Node::Text(&text.xml10_content())),
            Event::GeneralRef(name) => {
                let reference = format!("&{};", name.xml10_content());
                visit(Node::Text(&quick_xml::escape::unescape(&reference).unwrap_or_default()));
            }
            Event::Eof => return Ok(()),
            _ => {}
        }
    }
}

fn attribute<'a>(element: &'a BytesStart<'_>, name: &str) -> Option<Cow<'a, str>> {
    let mut attributes = element.attributes();
    let found = attributes
        .with_checks(false)
        .map_while(Result::ok)
        .find(|one| one.key.local_name().as_ref() == name)?;
    found.normalized_value(XmlVersion::Implicit1_0).ok()
}

fn number(element: &BytesStart<'_>, name: &str) -> Option<usize> {
    attribute(element, name)?.parse().ok()
}

fn is_set(element: &BytesStart<'_>, name: &str) -> bool {
    matches!(attribute(element, name).as_deref(), Some("1" | "true"))
}

/// Returns whether a row or column is marked as hidden, or its `size` attribute (height or width) is 0.
fn is_hidden(element: &BytesStart<'_>, size: &str) -> bool {
    is_set(element, "hidden") || attribute(element, size).is_some_and(|size| size.parse() == Ok(0.0))
}

fn is_struck(strike: &BytesStart<'_>) -> bool {
    attribute(strike, "val").is_none() || is_set(strike, "val")
}

/// Parses an address such as `B3`.
fn position(address: &str) -> Option<Position> {
    let (letters, digits) =
        address.split_at(address.find(|c: char| c.is_ascii_digit()).filter(|at| *at <= 3)?);
    let column = letters.chars().try_fold(0, |column, c| Some(column * 26 + c.to_digit(36)? as usize - 9))?;
    let row = digits.parse::<usize>().ok().filter(|row| *row <= MAX_SHEET_ROWS)?;
    Some((row.checked_sub(1)?, column.checked_sub(1)?))
}

/// Returns the indexes of the shared strings that have a struck-through part.
fn struck_strings(xml: &str) -> Result<HashSet<usize>, ImportError> {
    let mut struck = HashSet::new();
    let mut index = 0;
    walk(xml, |node| match node {
        Node::Start("strike", strike) if is_struck(strike) => struck.extend([index]),
        Node::End("si") => index += 1,
        _ => {}
    })?;
    Ok(struck)
}

fn comments(xml: &str) -> Result<BTreeMap<Position, String>, ImportError> {
    let mut comments = BTreeMap::<_, String>::new();
    let mut cell = None;
    walk(xml, |node| match (node, cell) {
        (Node::Start("comment" | "threadedComment", comment), _) => {
            cell = attribute(comment, "ref").and_then(|address| position(&address));
        }
        (Node::Text(text), Some(at)) => comments.entry(at).or_default().push_str(text),
        (Node::End("comment" | "threadedComment"), Some(at)) => {
            comments.entry(at).or_default().push('\n');
            cell = None;
        }
        _ => {}
    })?;
    Ok(comments)
}

/// The state of one pass over a worksheet's XML.
#[derive(Default)]
struct SheetScan {
    found: SheetStructure,
    struck_strings: HashSet<usize>,
    /// Whether the workbook requests recalculation when it is opened (`fullCalcOnLoad`). Libraries that cannot
    /// evaluate formulas set this, and store 0 as each formula's result.
    awaits_calculation: bool,
    hidden_column_ranges: BTreeMap<usize, usize>,
    at: Position,
    cell: CellScan,
}

#[derive(Default)]
struct CellScan {
    value_type: String,
    has_formula: bool,
    is_in_value: bool,
    value: Option<String>,
}

impl SheetScan {
    fn add(&mut self, node: &Node<'_>) {
        match *node {
            Node::Start("col", column) if is_hidden(column, "width") => {
                self.hidden_column_ranges.extend(number(column, "min").zip(number(column, "max")));
            }
            Node::Start("row", row) => {
                let own = number(row, "r").filter(|row| (1..=MAX_SHEET_ROWS).contains(row));
                self.at = (own.map_or(self.at.0, |row| row - 1), 0);
                self.found.hidden_rows.extend(is_hidden(row, "ht").then_some(self.at.0));
            }
            Node::End("row") => self.at.0 += 1,
            Node::Start("c", cell) => {
                self.at = attribute(cell, "r").and_then(|address| position(&address)).unwrap_or(self.at);
                let value_type = attribute(cell, "t").unwrap_or_default().into_owned();
                self.cell = CellScan { value_type, ..CellScan::default() };
            }
            Node::Start("f", _) => self.cell.has_formula = true,
            Node::Start("v", _) => (self.cell.is_in_value, self.cell.value) = (true, Some(String::new())),
            Node::Text(text) if self.cell.is_in_value => {
                self.cell.value.get_or_insert_default().push_str(text)
            }
            Node::End("v") => self.cell.is_in_value = false,
            Node::Start("strike", strike) if is_struck(strike) => {
                self.found.partly_struck.insert(self.at);
            }
            Node::End("c") => self.end_cell(),
            Node::Start("mergeCell", merge) => {
                let range = attribute(merge, "ref").unwrap_or_default();
                let corners =
                    range.split_once(':').and_then(|(first, last)| position(first).zip(position(last)));
                self.found
                    .merges
                    .extend(corners.filter(|(first, last)| first.0 <= last.0 && first.1 <= last.1));
            }
            _ => {}
        }
    }

    fn end_cell(&mut self) {
        let CellScan { value_type, has_formula, value, .. } = std::mem::take(&mut self.cell);
        let lacks_result = match (value_type.as_str(), value.as_deref().map(str::trim)) {
            ("str", Some(_)) | ("inlineStr", _) => false,
            (_, None | Some("")) => true,
            (_, Some(value)) => value == "0" && self.awaits_calculation,
        };
        self.found.uncalculated.extend((has_formula && lacks_result).then_some(self.at));
        let string = value.filter(|_| value_type == "s").and_then(|index| index.trim().parse().ok());
        if string.is_some_and(|index| self.struck_strings.contains(&index)) {
            self.found.partly_struck.insert(self.at);
        }
        self.at.1 += 1;
    }

    fn finish(mut self) -> SheetStructure {
        // Column ranges are 1-based and may overlap. `next` ensures that each column is visited only once.
        let mut next = 0;
        for (first, last) in self.hidden_column_ranges {
            let end = last.min(MAX_SHEET_COLUMNS);
            self.found.hidden_columns.extend(first.saturating_sub(1).max(next)..end);
            next = next.max(end);
        }
        self.found
    }
}
