# Run it with: kapacitor-lab test
script: cpu.tick
data: cpu.lp
dbrps:
  - d.r
alerts:
  - time: 2026-03-02T10:00:01Z
    level: CRITICAL
    id: busy
