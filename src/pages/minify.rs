//! Minifies a script with oxc.

use oxc_allocator::Allocator;
use oxc_codegen::{Codegen, CodegenOptions};
use oxc_compat::EngineTargets;
use oxc_minifier::{
    CompressOptions, CompressOptionsKeepNames, MangleOptions, MangleOptionsKeepNames, Minifier,
    MinifierOptions,
};
use oxc_parser::Parser;
use oxc_span::SourceType;

/// The manual's oldest browser, whose syntax the result must keep to.
const TARGETS: &str = "es2022,safari15.4";

/// Fails with the message of the first syntax error.
pub(super) fn minify(source: &str, keeps_function_names: bool) -> Result<String, String> {
    let allocator = Allocator::default();
    let mut parsed = Parser::new(&allocator, source, SourceType::mjs()).parse();
    if let Some(error) = parsed.diagnostics.first() {
        return Err(error.to_string());
    }

    let compress = CompressOptions {
        target: EngineTargets::from_target(TARGETS)?,
        keep_names: CompressOptionsKeepNames { function: keeps_function_names, class: false },
        ..CompressOptions::smallest()
    };
    let mangle = MangleOptions {
        keep_names: MangleOptionsKeepNames { function: keeps_function_names, class: false },
        ..MangleOptions::default()
    };
    let options =
        MinifierOptions { compress: Some(compress), mangle: Some(mangle), ..MinifierOptions::default() };
    let names = Minifier::new(options).minify(&allocator, &mut parsed.program);

    let printer = Codegen::new()
        .with_options(CodegenOptions::minify())
        .with_scoping(names.scoping)
        .with_private_member_mappings(names.class_private_mappings);
    Ok(printer.build(&parsed.program).code)
}
