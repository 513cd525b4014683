version: 2
updates:
  - package-ecosystem: npm
    directories: [/, /build]
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      compatible:
        update-types: [minor, patch]
    # For the reasons, see "Dependencies" in CONTRIBUTING.md.
    ignore:
      - { dependency-name: '@types/node', update-types: ['version-update:semver-major'] }
      - { dependency-name: typescript, update-types: ['version-update:semver-major'] }
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/*]
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    groups:
      actions:
        patterns: ['*']
