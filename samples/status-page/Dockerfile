# Build the jar first; see docs/operate/status-page-setup.md.
FROM eclipse-temurin:25-jre
RUN install -d -o 10001 -g 10001 /var/lib/panopticon
COPY target/status-page.jar /opt/panopticon/status-page.jar
USER 10001:10001
# Without arguments, it reads cluster.yaml and client.yaml from this folder.
WORKDIR /etc/panopticon
VOLUME /var/lib/panopticon
EXPOSE 8080
ENTRYPOINT ["java", "-XX:+ExitOnOutOfMemoryError", "-jar", "/opt/panopticon/status-page.jar", "--data", "/var/lib/panopticon"]
