# File systems without inodes, and those that always use all of them, raise no alert.
script: ../tasks/inodes_full.tick
series: |
  every 1m
  disk,host=win-01,path=\C:,fstype=NTFS,mode=rw
    inodes_total: 0i for 20m
    inodes_used: 0i
  disk,host=web-01,path=/snap/core/1,fstype=squashfs,mode=ro
    inodes_total: 12000i
    inodes_used: 12000i
  disk,host=web-01,path=/,fstype=ext4,mode=rw
    inodes_total: 1000000i
    inodes_used: 200000i
alerts: []
