# From the root of a checkout: docker build -f packaging/Dockerfile -t ottla .
FROM debian:13-slim AS runtime
# Java's package needs the manual folder that slim images leave out.
RUN mkdir -p /usr/share/man/man1 \
 && apt-get update \
 && apt-get install -y --no-install-recommends openjdk-25-jre-headless curl \
 && rm -rf /var/lib/apt/lists/*
ENV LC_ALL=C.UTF-8

FROM maven:3.10-eclipse-temurin-25 AS build
RUN apt-get update && apt-get install -y --no-install-recommends make
COPY . /src
RUN make -C /src dist

FROM runtime
COPY --from=build /src/target/ottla /opt/ottla
COPY packaging/entrypoint.sh /opt/ottla/
ENV PATH=/opt/ottla/bin:$PATH
# The class data archive is made here, so that no container runs a second JVM for it.
RUN useradd --uid 10001 --user-group --no-create-home ottla \
 && chmod 755 /opt/ottla/entrypoint.sh \
 && install -d -o ottla -g ottla /var/lib/ottla \
 && OTTLA_ARCHIVE=now ottla --version
USER 10001
WORKDIR /var/lib/ottla
VOLUME /var/lib/ottla
EXPOSE 9092 8080 2551
# With TLS the port speaks HTTPS, and its certificate need not name the loopback address.
HEALTHCHECK --interval=10s --start-period=60s CMD curl -fsS --noproxy '*' http://127.0.0.1:8080/health/ready \
    || curl -fsSk --noproxy '*' https://127.0.0.1:8080/health/ready
ENTRYPOINT ["/opt/ottla/entrypoint.sh"]
