# The command and the status page. Build it in the root of a checkout:
#   docker build -t panopticon -f samples/distribution/Dockerfile .
# For nodes of another architecture, add --platform linux/amd64. No step then needs emulation.
ARG BUILD_IMAGE=docker.io/library/maven:3-eclipse-temurin-25
ARG RUN_IMAGE=docker.io/library/eclipse-temurin:25-jre

FROM --platform=${BUILDPLATFORM:-linux} ${BUILD_IMAGE} AS build
WORKDIR /source
COPY . .
# A checkout on Windows can have other line ends.
RUN sed -i 's/\r$//' .mvn/*.config \
    && mvn -B -q -DskipTests -pl :panopticon-distribution -am package \
    && tar -xzf samples/distribution/target/panopticon.tar.gz \
    && mkdir /empty

FROM ${RUN_IMAGE}
COPY --from=build /source/panopticon /opt/panopticon
COPY --from=build --chown=10001:10001 /empty /var/lib/panopticon
ENV PATH=/opt/panopticon:$PATH
USER 10001:10001
# This folder keeps the rules, the password and the history.
WORKDIR /var/lib/panopticon
VOLUME /var/lib/panopticon
EXPOSE 8080
ENTRYPOINT ["panopticon"]
CMD ["serve", "--host=0.0.0.0", "--password-file=password"]
