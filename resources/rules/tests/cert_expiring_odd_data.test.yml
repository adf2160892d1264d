# An expired certificate has a negative expiry, and its successor has other tags. An intermediate one is ignored.
script: ../tasks/cert_expiring.tick
series: |
  every 10m
  x509_cert,host=win-01,source=C:\certs\shop.pem,common_name=shop.example.com,serial_number=1
    expiry: -172800i falling 1/s for 1h, gap
  x509_cert,host=win-01,source=C:\certs\shop.pem,common_name=shop.example.com,serial_number=2
    expiry: gap for 1h, 7776000i for 30m
  x509_cert,host=win-01,source=C:\certs\shop.pem,common_name=Old\ CA,type=intermediate expiry: 86400i
alerts:
  - time: 2026-01-01T00:10:00Z
    level: CRITICAL
    id: cert_expiring:win-01:C:\certs\shop.pem:shop.example.com
    message: "CRITICAL: the certificate shop.example.com at C:\\certs\\shop.pem expired 2.0 days ago"
  - time: 2026-01-01T01:10:00Z
    level: OK
    id: cert_expiring:win-01:C:\certs\shop.pem:shop.example.com
    message: "OK: the certificate shop.example.com at C:\\certs\\shop.pem expires in 90.0 days"
