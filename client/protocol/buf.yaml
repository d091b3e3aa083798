# What `client/protocol/lint` checks, in the directory that it makes.
version: v2
modules:
  # What clients and tools of other makers use: every message and field says what it means.
  - path: api
    lint:
      use: [STANDARD, COMMENTS]
  # What brokers keep, and say to each other.
  - path: metadata
  - path: internal
  # Imported, not ours.
  - path: vendor
    lint:
      ignore: [vendor]
lint:
  use: [STANDARD]
# Against each release that is kept in released/.
breaking:
  use: [FILE]
