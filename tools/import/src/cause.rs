//! Every reason to reject a file. The console translates them in `web/console/plans/file-causes.js`.

use serde::Serialize;

use crate::files::ImportErrorKind;

macro_rules! causes {
    ($($kind:ident { $($cause:ident => $template:literal,)* })*) => {
        /// The cause of an error, for clients that write their own messages.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
        #[serde(rename_all = "kebab-case")]
        #[schema(as = FileFaultCause)]
        pub(crate) enum Cause {
            $($($cause,)*)*
        }

        const CAUSES: &[Cause] = &[$($(Cause::$cause,)*)*];

        impl Cause {
            pub(crate) fn kind(self) -> ImportErrorKind {
                match self {
                    $($(Self::$cause)|* => ImportErrorKind::$kind,)*
                }
            }

            /// Returns the message template. Each `{}` is replaced by the next value.
            fn template(self) -> &'static str {
                match self {
                    $($(Self::$cause => $template,)*)*
                }
            }
        }
    };
}

causes! {
    Encoding {
        Unsupported => "this is {}, which is not supported: use a table (CSV or xlsx) or, for a hall, pretix's \
            seating plan JSON",
        OldWorkbook => "this is an xls workbook, or has a password: save it as xlsx without one, or as CSV",
        ReducedBuild => "this is a workbook, which this build cannot read: save it as CSV, or use the full build, \
            `cargo build --release`",
        BrokenWorkbook => "this is not a readable xlsx workbook ({}): save it as xlsx or CSV",
        UnknownEncoding => "this is not UTF-8: save it as UTF-8, in Excel as \"CSV UTF-8\", or specify `encoding`",
        InvalidText => "this is not valid {}: save it as UTF-8, in Excel as \"CSV UTF-8\", or specify another \
            `encoding`",
        UnmarkedUtf16 => "this is UTF-16 without a byte order mark, or is not text: save it as UTF-8",
        JsonNotUnicode => "this JSON is neither UTF-8 nor UTF-16 with a byte order mark: save it as UTF-8",
    }
    Table {
        FileTooLarge => "the file is larger than {} MB",
        WorkbookTooLarge => "the workbook is too large when unpacked: copy the table into a new one, or save it as CSV",
        TableTooLarge => "the table has more than {} rows or {} columns, or too many cells",
        CellError => "cell {} has the error {}",
        Uncalculated => "cell {} has a formula without a result: open and save the workbook in a spreadsheet",
        StruckThrough => "cell {} (`{}`) is struck through: delete it, or remove the strikethrough",
        NoPrices => "there is no price: expected rows of a category or seat and an amount, like `Prime;50`",
        Transposed => "the categories are columns: transpose the table, so that each has a row",
        WhichCategories => "the table names no seat category, and there are several: which do its prices apply to?",
        TypeOrOther => "is `{}` a ticket type that anybody can choose for a seat?",
        BandAmongTypes => "`{}` is a time, not a ticket type: put the times into their own column",
        SecondTable => "another table with other headings starts here: keep only one",
        NoRowsForHall => "the table has no rows for `{}`: correct its `Venue` and `Hall` cells, add rows that leave \
            them empty, or ignore those columns",
        NoStandardRows => "the rows for `{}` have no standard prices: add a row without a band for each category",
        NoName => "`{}`: expected a category or seat",
        NoType => "category `{}` has no ticket type",
        TooManyTypes => "there are more than {} ticket types",
        TooManyBands => "there are more than {} price bands",
        RowPrice => "`{}` is a whole row: give each of its seats a line, or give them a category in the hall",
        SeatWithTypes => "seat `{}` has one price for all ticket types: give it only once",
        UnnamedType => "column {} needs the name of its own ticket type as its heading",
        OtherDefault => "the table's default ticket type is `{}`, but the plan's is `{}`: give that one a price too, \
            and keep it the default",
        MixedUnits => "the columns have different units, `{}` and `{}`: use one for all",
        UnclosedQuote => "a cell starts with a quotation mark that is not closed: close it, or remove it",
        UnquotedComma => "`{},{}` can be one amount or two cells: quote it, or separate cells by semicolons",
        NotAHall => "no seats were found: expected a row for each seat under the headings `Row` and `Seat`, or a \
            grid of seats like `A1`",
        SeatCounts => "these look like seat counts or ranges: list every seat, or use the headings `Row`, `From` \
            and `To`",
        BadRange => "`{}` to `{}` is not a range of seats: expected two numbers, like 1 and 20",
        WrongCount => "`{}` to `{}` are not {} seats: correct the range or the count",
        EmptyCell => "the cell under `{}` is empty: fill it in every row, also where cells are merged",
        StrayCell => "`{}` has no heading: quote cells that contain the separator",
        BadRow => "`{}` is not a row name",
        BadSeat => "`{}` is not a seat: expected one like `A7`, or a number like `7` beside its row's name",
        BadKind => "`{}` is not a kind of seat that usher knows: what does it mean for seat `{}`?",
        UnknownNote => "the note `{}` may change how seat `{}` is sold: what does it mean?",
        UnknownColor => "seat `{}` is coloured unlike other seats: what does its colour mean?",
        UnusedNote => "`{}` may change what is sold, but would be ignored: put it into the table's cells, or confirm \
            that it changes nothing",
        UnknownMeaning => "`{}`: expected MEANING=TEXT, with one of the meanings {}",
        BadFlag => "`{}` under `{}` is neither yes nor no",
        UnclearFlag => "`{}` under `{}` can mean yes or no: write `yes` and `no`",
        BadCoordinate => "`{}` is not a coordinate: expected a number like 120 or 12.5",
        SamePosition => "this seat has the same position as the one in line {}",
        UnclearMark => "`{}` can be a seat or a gap: what does it mean?",
        TotalOrSeat => "`{}` with `{}` looks like a total: remove the line or, if it is a seat, name its row like \
            the others or number it 1",
        CountOrSeat => "`{}` looks like the number of seats in row `{}`: is it a seat?",
        ObstacleOrSeat => "`{}` can be a category or an obstacle: say which, or write one such seat as `{}`",
        UnclearOrder => "`{}` and `{}` may not be neighbours: list the seats from left to right, like 1 2 3 4 or \
            3 1 2 4, or add `X` and `Y` columns",
        UnsupportedUnit => "amounts in `{}` are not supported: write them in full, and remove the unit",
    }
    Name {
        UnknownName => "the plan has no category and no seat `{}`. Its categories are: {}",
        AmbiguousName => "`{}` can be {} `{}` or {} `{}`: use the exact spelling, under the heading `category` or \
            `seat`",
        WhichSection => "`{}` can be seat `{}` or `{}`: name its section in a `Section` column, or use only a \
            `Seat` column, with ids",
    }
    Twice {
        PricedTwice => "{} `{}` is in line {} too",
        TwoStandardPrices => "{} `{}` is in line {} too, and both prices count as standard (one without a band always \
            does): change a band's name, or which band is the standard",
        SeatTwice => "seat `{}` is in line {} too: remove one, or tell them apart in a seat list's `Section`, \
            `Row`, `Seat` or `Id` column",
    }
    Amount {
        NotAnAmount => "`{}` is not an amount: expected one like 50 or 19.50, and 0 for free",
        WrongDecimals => "`{}` is not an amount of {}, with {} decimals{}",
        NoDefaultPrice => "{} `{}` needs a price for `{}`: the default ticket type is sold everywhere",
    }
    Currency {
        NotACurrency => "`{}` is not a currency: expected a code like EUR",
        DifferentCurrencies => "`{}` and `{}` are not the same currency",
        NoCurrency => "the currency is not known: name it by its code, in the table or as `currency`",
        TwoCurrencies => "the hall would have prices in {} and in {}: use one currency for all of them",
    }
    Ambiguous {
        AmbiguousAmount => "`{}` can be {}: remove the thousands separator, or specify `decimal`",
    }
    Column {
        UnknownColumn => "there is no column `{}`, or it is chosen twice",
        SameHeading => "several columns are headed `{}`",
        WhichNames => "several columns have categories or seats",
        NoNameColumn => "no column has categories or seats",
        WhichPrices => "there are several columns of amounts: choose one, or one for each ticket type",
        NoPriceColumn => "no column has prices",
        UnknownPriceHeading => "`{}` is not a known heading of prices: choose the column only if it has prices",
        PriceOrRevenue => "`{}` can be one ticket's price or the total of several: choose the column only if it has \
            prices",
        UnusedColumn => "column `{}`, with `{}`, may change what is sold: say what it is, or ignore it",
        PricesInHall => "column `{}` has prices, which are read only from a price table: ignore it here and give \
            this file as the price table too, or make each price a category",
        WhichDefaultType => "which ticket type is the default? Seats are shown and first held at its price",
        WhichStandardBand => "which band has the standard prices? They apply to showings without a band",
        OnePriceColumn => "a table with a column of ticket types has one column of prices",
        UnheadedAmounts => "`{}`: expected one amount; one with a comma needs quotes, and other columns need headings",
        WhichHallColumn => "which column has each seat's {}?",
        UnknownRole => "`{}`: expected ROLE=COLUMN, with one of the roles {}",
    }
    Sheet {
        WhichSheet => "choose one of the workbook's sheets",
        HiddenCells => "cell {} is in a hidden row or column: choose whether to read hidden cells",
    }
    Unit {
        WhichUnit => "amounts in `{}` are read only if you confirm the unit",
    }
    Plan {
        Misplaced => "this would be ignored here: expected {\"seating\": {...}, \"details\": {\"category_prices\": ...}}",
        NotJson => "this is not JSON: {}",
        MissingField => "missing field `{}`",
        UnknownField => "unknown field `{}`, expected {}",
        NoSeats => "the plan has no seat",
        TooManySeats => "the plan has {} seats, but the limit is {}",
        DuplicateSeat => "duplicate seat `{}`",
        DuplicateCategory => "duplicate category `{}`",
        UnknownCategory => "unknown category `{}`",
        StraySeat => "no seat `{}`",
        StrayCategory => "no category `{}`",
        ControlCharacter => "has the control character {}",
        BadId => "expected a seat_guid of 1 to {} characters without control characters",
        InvalidValue => "{}",
    }
    Schedule {
        NotASchedule => "no showings were found: expected a row for each under the headings Film, Hall, Date and Start",
        UnsupportedLayout => "the times under `{}` cannot be assigned to a day, a hall and a start",
        TooManyShowings => "this makes {} showings, but an opening has at most {}: put the rest into another one",
        ShowingsTooLarge => "the showings exceed {} MB with their names and prices: add fewer at once",
        MissingScheduleColumn => "no column is headed as each showing's {}",
        UnknownScheduleColumn => "column `{}`, with `{}`, may change what is sold: say what it is, or ignore it",
        EmptyScheduleCell => "the cell under `{}` is empty: fill it, or confirm that empty cells repeat the one above",
        HeadingBetweenRows => "this row has empty cells under the heading in line {}: fill them in",
        SkippedNote => "`{}` is not a showing, but may change what is sold: put it into the table's columns, or \
            confirm that it changes nothing",
        UnreadComment => "the comment `{}` may change what is sold: put it into the table's columns, or confirm \
            that it changes nothing",
        DateBetweenRows => "`{}` looks like the date of the rows below it: put the dates into a `Date` column",
        WhichHall => "the file has no hall column: which hall are all its showings in?",
        DateInTitle => "the file has no date column: are all its showings on `{}`?",
        OneEndForSeveral => "the end `{}` cannot apply to several starts: write ranges like 10:00~11:50, or give a \
            running time",
        BadName => "`{}` is not a name: expected at most {} characters, without control characters",
        UnknownLanguage => "the language of `{}` is not known: head its column `English title` or `Korean title`",
        UnknownFilmCode => "no film with the code `{}` is known yet: give its title under the heading `Film`",
        AmbiguousFilm => "several films are called `{}`: give this one's code under the heading `Film code`",
        BadDate => "`{}` is not a date: expected one like 2027-03-02",
        BadTime => "`{}` is not a time: expected one like 19:30, 7:30 PM or 25:10, without a remark",
        BadRunningTime => "`{}` is not a running time: expected minutes, like 120",
        Contradiction => "`{}` and `{}` contradict each other: correct one",
        WrongWeekday => "{} is not on the weekday that this row names: correct one",
        WhichYear => "`{}` has no year: in which year is the first date?",
        WhichDateOrder => "which day is `{}`?",
        WhichNight => "`{}` has a start after midnight: on which day is it? Write an afternoon start like 13:00",
        MorningOrEvening => "`{}` can be morning or evening: write it like 07:30, 19:30 or 7:30 PM",
        EndBeforeStart => "the end `{}` is not after the start `{}`",
        SkippedTime => "there is no {}, because the clocks go forward: correct the time",
        RepeatedTime => "{} occurs twice, because the clocks go back: which one is meant?",
        NoTimeZone => "the time zone is not known: expected one like Asia/Seoul",
        UnknownHall => "the opening has no hall `{}`: add it, or use one of {}",
        AmbiguousHall => "several halls are called `{}`: name the venue in a `Venue` column, or name the plan: {}",
        UnpricedBand => "the band `{}` has no prices. The bands with prices are: {}",
        UnpricedHall => "`{}` has seats without a price: {}",
        IncompleteTable => "one-off prices must be complete, but `{}` gets none for {}: add them to the price table",
        WhichPurpose => "what is the price table for? Its standard prices are not those of {} ({})",
        BandForOtherStandard => "the band `{}` was written for other standard prices than `{}` has from {} ({}): give \
            the hall rows of its own in the price table, with a `Hall` column, or use a table with its standard prices",
        ShowingTwice => "line {} has the same hall and start: remove or correct one",
        Overlap => "this showing overlaps the one in line {}, in the same hall",
        OverlapWithExisting => "this showing overlaps `{}` at {}, which is not in the file: remove or move that, or skip \
            this one. A showing without an end counts as an hour long",
        OverlapWithKept => "this showing overlaps `{}` at {}, which stays as it is: move or cancel that first, or \
            skip this one. A showing without an end counts as an hour long",
        OverlapWithOtherOpening => "this showing overlaps `{}` at {} of the opening `{}`, in the same hall: move or \
            cancel that first, or skip this one",
        UnknownEnd => "`{}` at {} has no end, and may still be running when `{}` starts at {}, in the same hall: give \
            it an end or a running time",
        UnknownShowing => "the answer about `{}` matches no showing: check its id",
        SoldShowing => "`{}` at {} (seats booked or held: {}) would become `{}` at {}. Bookings: {}. Change it?",
        StaffChanged => "`{}` at {} was set or changed by staff, and the row (`{}` at {}) would change its {}. Change it?",
        LostFilmDetails => "`{}` at {} would become `{}`, and lose its {}. If it is the same film, give those in the \
            file. Is it another film?",
    }
}

impl Cause {
    pub(crate) fn message(self, values: &[String]) -> String {
        let values = values.iter().map(String::as_str).chain(std::iter::repeat(""));
        self.template().split("{}").zip(values).flat_map(<[&str; 2]>::from).collect()
    }

    /// Returns whether the error may mean that the table is laid out in a way that usher cannot read.
    pub(crate) fn concerns_layout(self) -> bool {
        use ImportErrorKind::{Amount, Column, Name, Table, Twice};
        matches!(self.kind(), Table | Column | Name | Twice | Amount)
            || matches!(
                self,
                Self::NotASchedule
                    | Self::UnsupportedLayout
                    | Self::MissingScheduleColumn
                    | Self::HeadingBetweenRows
                    | Self::DateBetweenRows
                    | Self::BadDate
                    | Self::BadTime
            )
    }

    /// Recovers the cause and the values of a plan error, which `usher-events` provides only as a message.
    pub(crate) fn from_plan_message(message: &str) -> (Self, Vec<&str>) {
        let mut causes = CAUSES.iter().filter(|cause| cause.kind() == ImportErrorKind::Plan);
        causes
            .find_map(|cause| Some((*cause, cause.parse_values(message)?)))
            .unwrap_or((Self::InvalidValue, vec![message]))
    }

    fn parse_values(self, message: &str) -> Option<Vec<&str>> {
        let mut texts = self.template().split("{}");
        let mut rest = message.strip_prefix(texts.next()?)?;
        let mut values = Vec::new();
        for text in texts {
            let (value, after) = if text.is_empty() { (rest, "") } else { rest.split_once(text)? };
            values.push(value);
            rest = after;
        }
        rest.is_empty().then_some(values)
    }
}
