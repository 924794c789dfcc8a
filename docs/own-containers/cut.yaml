# What happens to them. `at` counts from when the workload begins.
seatrial: container-schedule
version: 1
lasts: 6s
steps:
  - { at: 1s, do: cut, service: a, peer: b, for: 4s }
