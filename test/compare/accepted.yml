# The differences from the last release that `npm run compare` accepts. See README.md.
