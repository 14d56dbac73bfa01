# docker build -t scheduler0-mock .   (compose.yaml has it beside an app)
FROM swift:6.3-bookworm AS build
RUN apt-get -qq update \
    && apt-get -qq install --yes --no-install-recommends ca-certificates libsqlite3-dev libyaml-dev make zlib1g-dev \
    && rm -rf /var/lib/apt/lists/*
WORKDIR /source
COPY . .
RUN make notices && mkdir /data

# The program needs only a kernel and /proc, which Docker mounts. The certificates are for HTTPS webhooks.
FROM scratch
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=build /source/.build/release/scheduler0-mock /usr/local/bin/
COPY --from=build /source/LICENSE /source/.build/release/NOTICES /usr/share/doc/scheduler0-mock/
COPY --from=build /usr/share/doc/ca-certificates/copyright /usr/share/doc/ca-certificates/
COPY --from=build --chown=65534:65534 /data /data
USER 65534:65534
WORKDIR /data
# Long state documents pass through a file.
ENV TMPDIR=/data
# Not in CMD, which the arguments of `docker run` replace.
ENV SCHEDULER0_MOCK_HOST=0.0.0.0
ENV SCHEDULER0_MOCK_PORT=7070
EXPOSE 7070
# A fault such as `starting` must not make the container unhealthy.
HEALTHCHECK --interval=10s --timeout=6s --start-period=2s CMD ["scheduler0-mock", "healthcheck", "--ignore-faults"]
ENTRYPOINT ["scheduler0-mock"]
CMD ["serve"]
