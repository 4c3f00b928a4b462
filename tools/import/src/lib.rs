//! Imports seating plans and price tables from JSON, CSV and xlsx, and implements `usher plan check`, which
//! validates a plan and draws its hall.
//!
//! Start with [`files`], which reads a plan and its price table and is also used by the HTTP API. [`prices`]
//! parses price tables, and [`schedule`] a programme of showings.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod band_names;
mod cause;
mod drawing;
pub mod encoding;
pub mod files;
mod halls;
mod misplaced;
pub mod prices;
mod remarks;
pub mod schedule;
mod sheet;
mod svg;
mod text;

use std::fmt::Write as _;
use std::io::{ErrorKind, Write as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Args, Subcommand};
use usher_events::plan::Plan;
use usher_text::bounded_file::read_bounded;
use usher_text::terminal::{fail, print};
use usher_text::user_text::{escape_line, isolate};

use self::cause::Cause;
use self::encoding::note_lines;
use self::files::{ImportError, ImportResult, InputFile, MAX_ERRORS, MappingCandidate, MappingField};
use self::prices::{PriceHints, TableMapping};
use self::sheet::BYTES_PER_MB;

/// Maximum input file size. It exceeds the JSON of the largest valid plan.
const MAX_FILE_MB: usize = 128;

/// Validate and preview seating plans.
#[derive(Debug, Args)]
pub struct PlanCommand {
    #[command(subcommand)]
    act: PlanSubcommand,
}

#[derive(Debug, Subcommand)]
enum PlanSubcommand {
    /// Validate a plan and list all errors, or preview its hall.
    ///
    /// Accepts a list or grid of seats, the output of pretix's seating plan editor, or an object with `seating` and
    /// `details` as used to add a plan to an opening. Exits with 1 if the plan is invalid.
    Check {
        /// Seating plan file (CSV, xlsx or JSON).
        file: PathBuf,
        /// Also write an SVG drawing of the hall to this file.
        #[arg(long, value_name = "FILE")]
        svg: Option<PathBuf>,
        #[command(flatten)]
        pricing: PricingOptions,
    },
}

#[derive(Debug, Default, Args)]
struct PricingOptions {
    /// Price table (CSV or xlsx). Each row has a category or a seat, and an amount in major units (50 is 50 euros) or one
    /// for each ticket type.
    #[arg(long, value_name = "FILE")]
    prices: Option<PathBuf>,
    #[command(flatten)]
    hints: PriceHints,
    #[command(flatten)]
    mapping: TableMapping,
    /// Write the plan with its prices to this file, ready to add to an opening.
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
    /// Write a price table with the plan's categories and prices to this new file, to fill in.
    #[arg(long, value_name = "FILE")]
    price_template: Option<PathBuf>,
}

/// Why `usher plan check` fails.
#[derive(Debug, thiserror::Error)]
enum CheckError {
    #[error("{0}: {1}")]
    File(PathBuf, std::io::Error),
    #[error("{0}: {fault}", fault = ImportError::new(Cause::FileTooLarge, &[&MAX_FILE_MB]))]
    TooLarge(PathBuf),
    #[error("{0}")]
    InvalidPlan(String),
    #[error(transparent)]
    Json(#[from] serde_json::Error),
}

impl PlanCommand {
    pub fn run(&self) -> ExitCode {
        let PlanSubcommand::Check { file, svg, pricing } = &self.act;
        match check_plan(file, svg.as_deref(), pricing) {
            Ok(drawn) => print(&drawn),
            Err(output) => fail(&output.to_string()),
        }
    }
}

fn check_plan(file: &Path, svg: Option<&Path>, pricing: &PricingOptions) -> Result<String, CheckError> {
    let table = pricing.prices.as_deref();
    let mut mapping = pricing.mapping.clone();
    let stem = file.file_stem().map(|stem| stem.to_string_lossy().into_owned());
    mapping.hall.hall_name = mapping.hall.hall_name.or(stem);
    let mut imported = ImportResult::read(
        &read_file(file)?,
        table.map(read_file).transpose()?.as_deref(),
        &pricing.hints,
        &mapping,
    );
    let notes = note_lines(
        [(Some(file), &imported.plan_encoding), (table, &imported.prices_encoding)]
            .into_iter()
            .filter_map(|(file, encoding)| Some(encoding.as_ref()?.note(file?))),
    );
    let Some(plan) = imported.plan.take().filter(|_| imported.faults.is_empty()) else {
        return Err(CheckError::InvalidPlan(describe_errors(imported.faults, file, table) + &notes));
    };

    write_requested_files(&plan, &imported, svg, pricing)?;

    let mut output = text::draw(&plan);
    for line in &imported.ignored_in_hall.lines {
        let _ = writeln!(output, "line {line}: ignored as a title, total or footnote");
    }
    for column in &imported.ignored_in_hall.columns {
        let _ = writeln!(output, "column `{}`: ignored", isolate(column));
    }
    if table.is_some() {
        output.push_str(&describe_price_table(&plan, imported));
    }
    if !notes.is_empty() {
        let _ = writeln!(output, "{notes}");
    }
    Ok(output)
}

fn write_requested_files(
    plan: &Plan,
    imported: &ImportResult,
    svg: Option<&Path>,
    pricing: &PricingOptions,
) -> Result<(), CheckError> {
    let write = |file: &Path, text| {
        std::fs::write(file, text).map_err(|error| CheckError::File(file.to_owned(), error))
    };

    if let Some(svg) = svg {
        write(svg, svg::draw(plan))?;
    }
    if let Some(json) = &pricing.json {
        write(json, serde_json::to_string(plan)?)?;
    }
    if let Some(file) = &pricing.price_template {
        let template = schedule::Templates::for_plan(plan, imported.bands.clone());
        std::fs::File::create_new(file)
            .and_then(|mut created| created.write_all(template.as_bytes()))
            .map_err(|error| CheckError::File(file.clone(), error))?;
    }
    Ok(())
}

fn describe_price_table(plan: &Plan, imported: ImportResult) -> String {
    let ImportResult { prices, bands, ignored_lines, ignored_columns, unpriced, .. } = imported;
    let mut output = String::new();
    let _ = writeln!(output, "\n{} from the table", count_with_noun(prices.len(), "price", "prices"));
    for line in prices {
        let ticket_type = line.ticket_type.map(|name| format!(", {name}")).unwrap_or_default();
        let band = line.band.map(|name| format!(", band `{name}`")).unwrap_or_default();
        let _ =
            writeln!(output, "  {}: {}", escape_line(format!("{}{ticket_type}{band}", line.of)), line.price);
    }

    if let Some(default) = plan.details.ticket_types.first() {
        let _ = writeln!(output, "  default ticket type: {}", isolate(&default.name));
    }
    if !bands.is_empty() {
        output.push_str("  the plan has the standard prices; a schedule's band column selects the others\n");
    }

    for column in ignored_columns {
        let _ = writeln!(output, "  column `{}`: ignored", isolate(&column));
    }
    for category in unpriced {
        let _ = writeln!(output, "  category `{}`: no price", isolate(&category));
    }
    for line in ignored_lines {
        let _ = writeln!(output, "  line {line}: ignored as a title, total or footnote");
    }
    output
}

/// Lists the errors under the price table's name if all of them are in it, and otherwise under the plan's.
fn describe_errors(faults: Vec<ImportError>, file: &Path, table: Option<&Path>) -> String {
    let named = table.filter(|_| faults.iter().all(|fault| fault.file == InputFile::Prices)).unwrap_or(file);
    let mut output = errors_heading(named, faults.len());

    let suggests_template = faults.iter().any(ImportError::suggests_template);
    output.extend(faults.into_iter().map(describe_error));
    if suggests_template {
        output.push_str("\nFor a table that usher can read, replace --prices with --price-template FILE.");
    }
    output
}

/// Readers stop at [`MAX_ERRORS`], so a file with that many may have more.
fn errors_heading(file: &Path, count: usize) -> String {
    let bound = if count >= MAX_ERRORS { "at least " } else { "" };
    format!("{}: {bound}{} wrong", isolate(file.display()), count_with_noun(count, "thing is", "things are"))
}

/// Describes an error for a terminal. A question lists the flag for each answer, and favours none.
fn describe_error(error: ImportError) -> String {
    let as_line = |MappingCandidate { field, value, label }: &MappingCandidate| {
        let is_plain = value.chars().all(|c| c.is_alphanumeric() || "=-_.:".contains(c));
        // As a separate argument, a value that starts with a dash would be read as a flag.
        let joiner = if value.starts_with('-') { '=' } else { ' ' };
        let value = match field {
            MappingField::RemoveOmitted
            | MappingField::ShopSetsPrices
            | MappingField::NewStandard
            | MappingField::OneOffPrices
            | MappingField::BandsOnly => String::new(),
            _ if is_plain => format!("{joiner}{value}"),
            _ => format!("{joiner}'{}'", value.replace('\'', r"'\''")),
        };
        format!("\n    {}", escape_line(format!("{label}: {}{value}", field.flag())))
    };
    let (error, candidates) = error.split_candidates();
    let answers = String::from_iter(candidates.iter().map(as_line));
    format!("\n  {}{answers}", escape_line(message_with_flags(&error)))
}

fn read_file(file: &Path) -> Result<Vec<u8>, CheckError> {
    read_bounded(file, MAX_FILE_MB * BYTES_PER_MB).map_err(|error| match error.kind() {
        ErrorKind::FileTooLarge => CheckError::TooLarge(file.to_owned()),
        _ => CheckError::File(file.to_owned(), error),
    })
}

/// Returns the error's message for the command line: a trailing request field name, such as `currency`,
/// becomes its flag.
fn message_with_flags(error: &ImportError) -> String {
    let mut message = error.to_string();
    if matches!(
        error.cause,
        Cause::NoCurrency | Cause::AmbiguousAmount | Cause::UnknownEncoding | Cause::InvalidText
    ) && let Some((at, _)) = message.rmatch_indices('`').nth(1)
    {
        message.insert_str(at + 1, "--");
    }
    message
}

fn count_with_noun(count: usize, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}

/// Returns the first `max_chars` characters of `value`, with an ellipsis if it has more.
fn shorten(value: impl std::fmt::Display, max_chars: usize) -> String {
    let text = format!("{value:.*}", max_chars + 1);
    match text.char_indices().nth(max_chars) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a plan of two rows with an aisle, prices, special seat kinds and a blocked seat.
    pub(super) fn sample_plan() -> Plan {
        let seat = |row: &str, number: i32| {
            serde_json::json!({
                "seat_guid": format!("{row}{number}"), "seat_number": number.to_string(),
                "category": if row == "A" { "Prime" } else { "<Std>" },
                "position": {"x": f64::from(number + i32::from(number > 2)) * 25.0, "y": 0.0},
            })
        };
        let row = |name: &str, y: i32| {
            serde_json::json!({
                "row_number": name, "position": {"x": 0, "y": y},
                "seats": (1..=4).map(|number| seat(name, number)).collect::<Vec<_>>(),
            })
        };
        let plan = serde_json::json!({
            "seating": {
                "name": "Hall 1 & 2",
                "categories": [{"name": "Prime", "color": "#b45309"}, {"name": "<Std>", "color": "\"/>"}],
                "zones": [{"name": "Floor", "position": {"x": 10, "y": 10}, "rows": [row("A", 0), row("B", 30)]}],
                "size": {"width": 200, "height": 100},
            },
            "details": {
                "kinds": {"A1": "wheelchair", "A2": "companion", "B4": "restricted_view"},
                "blocked": {"B1": "pillar"},
                "category_prices": {"Prime": {"amount": 27_000, "currency": "KRW"}},
                "seat_prices": {"A4": {"amount": 30_000, "currency": "KRW"}},
            },
        });
        Plan::read(&plan.to_string()).unwrap()
    }

    fn temp_file_with(json: &str) -> tempfile::NamedTempFile {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), json).unwrap();
        file
    }

    fn errors_in(text: &str) -> String {
        check_plan(temp_file_with(text).path(), None, &PricingOptions::default()).unwrap_err().to_string()
    }

    #[test]
    fn a_list_of_errors_that_was_cut_says_that_there_may_be_more() {
        let output = errors_in(&format!(r#"{{"name": "x", "zones": [{}0]}}"#, "0,".repeat(MAX_ERRORS)));
        assert!(output.contains(": at least 1000 things are wrong"), "{output:.200}");
    }

    #[test]
    fn a_long_cell_is_quoted_with_an_ellipsis() {
        let output = errors_in(&format!("Row,Seat,Kind\nA,1,{}", "x".repeat(1_000)));
        assert!(output.contains(&format!("`{}…`", "x".repeat(200))), "{output}");
    }

    #[test]
    fn an_invalid_plan_is_reported_with_all_its_errors() {
        let broken = r#"{"name": "x", "zones": [{"rows": [{"seats": [{"seat_guid": ""}, {}]}]}]}"#;
        let output = check_plan(temp_file_with(broken).path(), None, &PricingOptions::default())
            .unwrap_err()
            .to_string();
        assert!(output.contains("2 things are wrong"), "{output}");
        assert!(output.contains("\n  zones[0].rows[0].seats[0].seat_guid: "), "{output}");
        assert!(output.contains("\n  zones[0].rows[0].seats[1]: missing field `seat_guid`"), "{output}");
    }

    #[test]
    fn a_valid_plan_is_drawn_as_text_and_as_svg() {
        let plan = serde_json::to_string(&sample_plan()).unwrap();
        let picture = tempfile::NamedTempFile::new().unwrap();
        let drawn =
            check_plan(temp_file_with(&plan).path(), Some(picture.path()), &PricingOptions::default())
                .unwrap();
        assert!(drawn.contains("8 seats"), "{drawn}");
        assert!(std::fs::read_to_string(picture.path()).unwrap().starts_with("<svg "));
    }

    #[test]
    fn misplaced_seat_details_in_plan_json_are_reported_instead_of_dropped() {
        let mut plan = serde_json::to_value(sample_plan()).unwrap();
        plan["seating"]["details"] = plan["details"].clone();
        plan["blocked"] = plan["details"]["blocked"].clone();
        let paths = |plan: &serde_json::Value| {
            let faults =
                ImportResult::from_files(plan.to_string().into_bytes(), None, &PriceHints::default()).faults;
            Vec::from_iter(faults.into_iter().filter_map(|fault| fault.path))
        };
        assert_eq!(paths(&plan), ["seating.details", "blocked"]);
        assert_eq!(paths(&plan["seating"]), ["details"]);
    }

    #[test]
    fn the_flags_suggested_by_errors_select_the_price_columns_and_unit() {
        let plan = temp_file_with(&serde_json::to_string(&sample_plan()).unwrap());
        let table = temp_file_with("구분,평일(천 원),주말(천 원)\nPrime,27,30.5\n합계,27,30.5");
        let run = |flags: &str| {
            let files =
                ["plan", "check", plan.path().to_str().unwrap(), "--prices", table.path().to_str().unwrap()];
            let matches = PlanCommand::augment_args(clap::Command::new("plan"))
                .get_matches_from(files.into_iter().chain(flags.split_whitespace()));
            let command: PlanCommand = clap::FromArgMatches::from_arg_matches(&matches).unwrap();
            let PlanSubcommand::Check { file, pricing, .. } = command.act;
            check_plan(&file, None, &pricing)
        };
        assert!(run("").unwrap_err().to_string().contains("평일(천 원): --price-column 2\n"));
        assert!(run("--price-column 3").unwrap_err().to_string().contains("--unit thousands\n"));
        let output = run("--price-column 3 --price-column 2 --unit thousands").unwrap();
        assert!(output.contains("`Prime`, 주말: 30500 KRW\n  category `Prime`, 평일: 27000 KRW"), "{output}");
        assert!(output.contains("line 3: ignored"), "{output}");
        assert!(run("").unwrap_err().to_string().ends_with("--band-column headings"));
        let bands = "--band-column headings --unit thousands";
        assert!(
            run(bands)
                .unwrap_err()
                .to_string()
                .ends_with("--standard-band 평일\n    주말: --standard-band 주말")
        );
        let output = run(&format!("{bands} --standard-band 평일")).unwrap();
        assert!(output.contains("`Prime`, band `주말`: 30500 KRW"), "{output}");
    }

    #[test]
    fn a_suggested_value_that_starts_with_a_dash_is_joined_to_its_flag() {
        let answer = MappingCandidate::new(MappingField::StandardBand, "-10:00", "early".to_owned());
        let question =
            ImportError::new(crate::cause::Cause::WhichStandardBand, &[]).with_candidates(vec![answer]);
        assert!(describe_error(question).ends_with("early: --standard-band=-10:00"));
    }

    #[test]
    fn errors_name_flags_instead_of_request_fields() {
        for (table, flag) in [("Standard;5", "as `--currency`"), ("Standard;1.234 €", "specify `--decimal`")]
        {
            let table = temp_file_with(table);
            let pricing =
                PricingOptions { prices: Some(table.path().to_owned()), ..PricingOptions::default() };
            assert!(
                check_plan(temp_file_with("A1,A2").path(), None, &pricing)
                    .unwrap_err()
                    .to_string()
                    .ends_with(flag)
            );
        }
    }

    #[test]
    fn the_errors_of_a_plan_have_causes_that_the_console_can_translate() {
        let causes = |json: &str| {
            let faults = ImportResult::from_files(json, None, &PriceHints::default()).faults;
            Vec::from_iter(faults.iter().map(|fault| format!("{:?} {}", fault.cause, fault.values.join("|"))))
        };
        let seats = |seats: &str| {
            causes(&format!(r#"{{"name": "", "zones": [{{"rows": [{{"seats": [{seats}]}}]}}]}}"#))
        };
        assert_eq!(seats(""), ["NoSeats "]);
        assert_eq!(seats(r#"{}, {"seat_guid": ""}"#), ["MissingField seat_guid", "BadId 190"]);
        let twice = r#"{"seat_guid": "A1"}, {"seat_guid": "A1", "category": "Gold"}"#;
        assert_eq!(seats(twice), ["DuplicateSeat A1", "UnknownCategory Gold"]);
        assert!(causes(r#"// Hall 1 {"seat_guid": "A1"}"#)[0].starts_with("NotJson"));
        assert!(causes("{")[0].starts_with("NotJson EOF"));
    }

    #[test]
    fn a_guessed_encoding_is_named_below_the_hall_and_below_its_errors() {
        let check = |table: &str| {
            let saved = encoding::tests::SavedTable::new(encoding_rs::EUC_KR, table);
            let file = tempfile::NamedTempFile::new().unwrap();
            std::fs::write(file.path(), &saved.bytes).unwrap();
            let mapping = TableMapping { decoding: saved.decoding(), ..TableMapping::default() };
            check_plan(file.path(), None, &PricingOptions { mapping, ..PricingOptions::default() })
        };

        let drawn = check("Seat,Category\nA1,R석").unwrap();
        let errors = check("Seat,Category\nA1,R석\nA1,R석").unwrap_err().to_string();
        for output in [drawn, errors] {
            assert!(output.contains("read as EUC-KR, which is a guess: R석"), "{output}");
            assert!(output.trim_end().ends_with("--encoding"), "{output}");
        }
    }

    #[test]
    fn the_error_for_a_missing_file_names_the_file() {
        assert!(
            check_plan(Path::new("no-such-plan.json"), None, &PricingOptions::default())
                .unwrap_err()
                .to_string()
                .starts_with("no-such-plan.json: ")
        );
    }
}
