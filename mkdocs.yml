# The manual as a site. `mkdocs build` writes it to target/site, and fails on a broken link or anchor.
# The navigation follows docs/README.md.
site_name: Attune
site_description: A configuration server that asks your applications before it changes them
site_dir: target/site
strict: true
hooks: [dist/manual/hooks.py]
watch: [dist/manual]

theme:
  name: material
  custom_dir: dist/manual/theme
  font: false # The default loads fonts from Google.
  logo: icon.svg
  favicon: icon.svg
  features: [navigation.tabs, navigation.sections, navigation.top, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Switch to light mode}
extra: {generator: false}
extra_css: [manual.css]

plugins:
  - search: {separator: '[\s\-@,:]+'}

markdown_extensions:
  - pymdownx.highlight: {guess_lang: false}
  - pymdownx.superfences
  - toc:
      permalink: true
      toc_depth: 3
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
