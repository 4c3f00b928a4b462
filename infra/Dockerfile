# Adds the RDS certificate authorities, which are not publicly trusted, to usher's image:
#
#   docker build --tag usher . && docker build --tag REPOSITORY:TAG infra
FROM usher
# No checksum, because AWS changes this file when it adds a region or an authority.
ADD --chmod=644 https://truststore.pki.rds.amazonaws.com/global/global-bundle.pem /etc/ssl/certs/rds.pem
# The `NEWEST` of events/src/formats.rs, so build both images from the same commit. `infra/release` reads this label to
# decide whether a rollback is safe.
LABEL usher.event-format=5
