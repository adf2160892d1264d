# A certificate has 15 days left, and is renewed after 13.
script: ../tasks/cert_expiring.tick
series: |
  every 6h
  x509_cert,host=web-01,source=https://shop.example.com:443,common_name=shop.example.com,type=leaf
    expiry: 1296000i falling 1/s for 13d, 7776000i falling 1/s for 1d
alerts:
  - time: 2026-01-02T06:00:00Z
    level: WARNING
    id: cert_expiring:web-01:https://shop.example.com:443:shop.example.com
    message: "WARNING: the certificate shop.example.com at https://shop.example.com:443 expires in 13.8 days"
  - time: 2026-01-13T06:00:00Z
    level: CRITICAL
    id: cert_expiring:web-01:https://shop.example.com:443:shop.example.com
    message: "CRITICAL: the certificate shop.example.com at https://shop.example.com:443 expires in 2.8 days"
  - time: 2026-01-14T06:00:00Z
    level: OK
    id: cert_expiring:web-01:https://shop.example.com:443:shop.example.com
    message: "OK: the certificate shop.example.com at https://shop.example.com:443 expires in 89.8 days"
