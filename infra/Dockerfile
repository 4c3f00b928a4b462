# Adds the RDS certificate authorities, which are not publicly trusted, to usher's image:
#
#   docker build --tag usher . && docker build --tag REPOSITORY:TAG infra
FROM usher
ADD --chmod=644 https://truststore.pki.rds.amazonaws.com/global/global-bundle.pem /etc/ssl/certs/rds.pem
