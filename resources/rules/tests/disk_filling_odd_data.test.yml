# A large copy, rotated logs and a read-only disk raise no alert. A Windows drive that has run full doesn't recover.
script: ../tasks/disk_filling.tick
series: |
  every 1m
  disk,host=db-01,path=/backup,fstype=xfs,mode=rw used_percent: 62 for 1h, to 80 over 20m, 80
  disk,host=db-01,path=/var/log,fstype=xfs,mode=rw used_percent: 70 to 75 over 59m, 75, repeat
  disk,host=db-01,path=/mnt/image,fstype=ext4,mode=ro used_percent: 100
  disk,host=win-01,path=\C:,fstype=NTFS,mode=rw used_percent: 80 to 100 over 2h, 100 for 3h
alerts:
  - time: 2026-01-01T01:10:00Z
    level: CRITICAL
    id: "disk_filling:win-01:\\C:"
    message: "CRITICAL: \\C: on win-01 is 92% full, and will be full in 0.8 hours"
