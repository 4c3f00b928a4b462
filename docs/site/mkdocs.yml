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
  # Keeps the addresses of pages that were merged into others.
  - redirects:
      redirect_maps:
        docs/integrate/events-kafka.md: docs/integrate/events.md
        docs/integrate/providers.md: docs/integrate/shop.md
        docs/integrate/refunds.md: docs/integrate/shop.md
        docs/integrate/sdk-server.md: docs/integrate/sdk.md
        docs/operate/erasure.md: docs/operate/privacy.md
        docs/reference/log-copy.md: docs/operate/backup.md
        docs/run/programme-changes.md: docs/run/import.md
        docs/run/programme.md: docs/run/import.md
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
