# Builds a minimal image that contains only usher and its runtime files:
#
#   docker build --tag usher .
#   docker run --rm --read-only --publish 8080:8080 usher serve --sample
#
# To package an existing binary without a Docker engine, use `packaging/image`.

# ECR Public mirrors Docker's official images. Docker Hub limits anonymous pulls per address, which CodeBuild shares.
FROM public.ecr.aws/docker/library/rust:1.100.1-trixie AS build
ARG PROFILE=dist
# `packaging/root` fetches the QR code decoder with npm, and writes the notices with Python. It copies this stage's
# shared libraries into the image, so they need Debian's security updates.
RUN apt-get update && apt-get upgrade --yes && apt-get install --yes --no-install-recommends npm python3-venv
WORKDIR /usher
COPY . .
RUN packaging/prerequisites
RUN cargo build --locked --profile "$PROFILE" --all-features --bin usher && packaging/root "target/$PROFILE/usher" image
RUN mkdir volume

FROM scratch
COPY --from=build /usher/image /
# /data holds the log of `serve` and the snapshots of `command`. A new volume inherits this directory's owner. The
# directory must not exist before this line, because `--chown` leaves an existing directory alone.
COPY --from=build --chown=65532:65532 /usher/volume /data
VOLUME /data
ENV USHER_DATA__DIR=/data USHER_HTTP__LISTEN=0.0.0.0:8080 USHER_PAGES__QR_READER=/usr/share/usher/qr
EXPOSE 8080
USER 65532:65532
ENTRYPOINT ["/usr/bin/usher"]
CMD ["serve"]
