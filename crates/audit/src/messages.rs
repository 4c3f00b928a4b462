//! Localised texts for the audit report and `usher audit why`, from the Fluent files in `messages/`.

use std::sync::LazyLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use usher_text::user_text::isolate;

use crate::formatting::{Language, format_count};

const ENGLISH_FLUENT_FILES: [&str; 2] =
    [include_str!("../messages/en/report.ftl"), include_str!("../messages/en/why.ftl")];
const KOREAN_FLUENT_FILES: [&str; 2] =
    [include_str!("../messages/ko/report.ftl"), include_str!("../messages/ko/why.ftl")];

/// Formats a localised message as plain text: `say!(language, "seats-sold", seats = 12, hall = name)`.
///
/// Numbers select plural forms, and integers are printed with thousands separators. Each text is [isolated](isolate),
/// because it may be a name that a user chose.
macro_rules! say {
    ($language:expr, $id:expr $(, $name:ident = $value:expr)* $(,)?) => {
        $language.message($id, vec![$((stringify!($name), fluent_bundle::FluentValue::from($value))),*])
    };
}
pub(crate) use say;

fn build_bundle(locale: &str, files: [&str; 2]) -> FluentBundle<FluentResource> {
    let mut bundle = FluentBundle::new_concurrent(locale.parse().into_iter().collect());
    // Fluent would put isolation marks around every value, and some terminals display them.
    bundle.set_use_isolating(false);
    bundle.set_formatter(Some(|value, _| match value {
        FluentValue::Number(number) => number.as_string().parse::<u64>().ok().map(format_count),
        _ => None,
    }));
    for file in files {
        let resource = FluentResource::try_new(file.to_owned()).unwrap_or_else(|(readable, _)| readable);
        bundle.add_resource_overriding(resource);
    }
    bundle
}

impl Language {
    pub(crate) fn message(self, id: &str, values: Vec<(&str, FluentValue<'_>)>) -> String {
        static BUNDLES: LazyLock<[FluentBundle<FluentResource>; 2]> = LazyLock::new(|| {
            [build_bundle("en", ENGLISH_FLUENT_FILES), build_bundle("ko", KOREAN_FLUENT_FILES)]
        });
        let bundle = &BUNDLES[self as usize];
        let values = FluentArgs::from_iter(values.into_iter().map(|(name, value)| match value {
            FluentValue::String(text) => (name, FluentValue::from(isolate(text))),
            value => (name, value),
        }));
        let mut errors = Vec::new();
        let pattern = bundle.get_message(id).and_then(|message| message.value());
        let text = pattern.map(|pattern| bundle.format_pattern(pattern, Some(&values), &mut errors));
        debug_assert!(text.is_some() && errors.is_empty(), "message {id} in {self:?}: {errors:?}");
        text.map_or_else(|| id.to_owned(), Into::into)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use super::*;

    /// Each message's id with the variables that it uses.
    fn variables_by_message(files: [&str; 2]) -> BTreeMap<&str, BTreeSet<&str>> {
        let (mut all, mut id) = (BTreeMap::<_, BTreeSet<_>>::new(), "");
        for file in files {
            FluentResource::try_new(file.to_owned()).map_err(|(_, errors)| errors).unwrap();
            for line in file.lines().filter(|line| !line.starts_with('#')) {
                if line.starts_with(char::is_alphabetic) {
                    id = line.split(' ').next().unwrap();
                    assert_eq!(all.insert(id, BTreeSet::new()), None, "{id} is defined twice");
                }
                for rest in line.split('$').skip(1) {
                    let name = rest.split(|letter: char| !letter.is_alphanumeric() && letter != '_').next();
                    all.get_mut(id).unwrap().extend(name);
                }
            }
        }
        all
    }

    #[test]
    fn korean_has_the_same_messages_as_english_and_no_extra_variables() {
        let (english, korean) =
            (variables_by_message(ENGLISH_FLUENT_FILES), variables_by_message(KOREAN_FLUENT_FILES));
        assert_eq!(Vec::from_iter(english.keys()), Vec::from_iter(korean.keys()));
        for (id, values) in korean {
            assert!(values.is_subset(&english[id]), "{id}");
        }
    }
}
