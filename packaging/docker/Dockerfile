# syntax=docker/dockerfile:1
# An e3fx member in a container: `etcd` runs the member, `etcdctl` is the client. Build from the project root:
#   docker build -f packaging/docker/Dockerfile -t e3fx .
FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN mvn --batch-mode -Dmaven.test.skip=true --projects icons,node/base,node/messages,node/snapshot,node/kubernetes,node,launcher/client,launcher/keyspace,launcher package
RUN jlink --add-modules java.base,java.logging,java.management,java.naming,java.sql,java.xml,jdk.management,jdk.net,jdk.unsupported \
        --strip-debug --no-header-files --no-man-pages --output /opt/e3fx/java \
    && mkdir /opt/e3fx/lib \
    && cp -a node/target/lib /opt/e3fx/lib/node \
    && cp -a launcher/target/lib /opt/e3fx/lib/launcher \
    && cp app/src/main/jvm/command.options /opt/e3fx/lib/launcher \
    && cp LICENSE /opt/e3fx \
    && java packaging/src/build/java/LicenceTexts.java packaging/licences/index /opt/e3fx/THIRD-PARTY.txt /opt/e3fx/lib/* \
    && cp -a packaging/docker/bin /opt/e3fx/bin
# Creates the AOT caches with the final jar paths and the runtime that will use them (docs/contributing/decisions.md).
# A failure must fail the build. Otherwise later builds would reuse a layer without the caches.
ARG E3FX_AOT=on
RUN [ "$E3FX_AOT" = off ] || sh packaging/docker/train /opt/e3fx \
    || { echo "The AOT training failed. Build again, or skip it with --build-arg E3FX_AOT=off." >&2; exit 1; }

FROM debian:bookworm-slim
RUN useradd --system --uid 2379 --home-dir /data --create-home e3fx
# Compose files for etcd often mount a volume at one of these paths. A new volume gets the owner of its mount point.
RUN install -d -o e3fx /etcd-data /var/lib/etcd
COPY --from=build /opt/e3fx /opt/e3fx
RUN ln -s /opt/e3fx/bin/etcd /opt/e3fx/bin/etcdctl /usr/local/bin/
ENV PATH=/opt/e3fx/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
# Java encodes file names and arguments in the locale's charset.
ENV LANG=C.UTF-8
USER e3fx
WORKDIR /data
VOLUME /data
EXPOSE 2379 2380
# The first success ends the start period, so only a slow start uses it up.
HEALTHCHECK --interval=5s --timeout=3s --start-period=3m CMD ["healthy"]
CMD ["etcd-with-defaults", "/data/member", "http://0.0.0.0:2379"]
