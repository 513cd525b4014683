# The differences that `npm run compare` accepts, below the release after which each change was made. See README.md.

# Since 1.0.0-rc.7
'92a36126': []

# Since 1.0.0-rc.6
'25e49153': []
