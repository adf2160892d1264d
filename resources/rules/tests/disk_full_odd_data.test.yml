# Read-only file systems are always full, and raise no alert. A Windows drive does.
script: ../tasks/disk_full.tick
series: |
  every 1m
  disk,host=web-01,path=/snap/core/1,fstype=squashfs,mode=ro used_percent: 100
  disk,host=web-01,path=/mnt/image,fstype=ext4,mode=ro used_percent: 100
  disk,host=mac-01,path=/dev,fstype=devfs,mode=rw used_percent: 100
  disk,host=win-01,path=\D:,fstype=UDF,mode=rw used_percent: 100
  disk,host=win-01,path=\C:,fstype=NTFS,mode=rw used_percent: 97 for 10m, 50
alerts:
  - time: 2026-01-01T00:05:00Z
    level: CRITICAL
    id: "disk_full:win-01:\\C:"
    message: "CRITICAL: \\C: on win-01 is 97% full"
  - time: 2026-01-01T00:10:00Z
    level: OK
    id: "disk_full:win-01:\\C:"
    message: "OK: \\C: on win-01 is 50% full"
