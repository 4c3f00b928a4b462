# docs/site/build uses this file. The navigation comes from docs/README.md, through navigation.py.
site_name: usher
docs_dir: ../../target/site-pages
site_dir: ../../target/site
hooks: [navigation.py]

theme:
  name: material
  font: false # web fonts would not work offline
  icon:
    logo: material/seat
  palette:
    - { media: "(prefers-color-scheme: light)", scheme: default, primary: black }
    - { media: "(prefers-color-scheme: dark)", scheme: slate, primary: black }
  features: [navigation.tabs, navigation.sections, navigation.footer, content.code.copy, search.highlight]

plugins:
  - offline
  - search:
      # Also split at underscores and dots, so that `max_seats` and `http.listen` are found by their parts.
      separator: '[\s\-_.,:!=\[\]()"`/]+'

extra:
  generator: false
  polyfills: [assets/iframe-worker.js]
extra_css: [assets/style.css]
extra_javascript: [assets/mermaid.js]

markdown_extensions:
  - toc:
      permalink: true
      # The same anchors as on GitHub and GitLab.
      slugify: !!python/object/apply:pymdownx.slugs.slugify { kwds: { case: lower } }
  - sane_lists
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - { name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format "" }

# With --strict, each warning fails the build.
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
