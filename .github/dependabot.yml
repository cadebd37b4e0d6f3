version: 2

# The console lists its libraries in both pom.xml and package.json, so one pull request updates both.
multi-ecosystem-groups:
  libraries:
    schedule:
      interval: weekly

updates:
  - package-ecosystem: maven
    directory: /
    multi-ecosystem-group: libraries
    patterns: ["*"]
    ignore:
      - dependency-name: "*"
        update-types: ["version-update:semver-major"]
  - package-ecosystem: npm
    directories: [/console, /testing/e2e/src/test/node]
    multi-ecosystem-group: libraries
    patterns: ["*"]
    ignore:
      - dependency-name: "*"
        update-types: ["version-update:semver-major"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
