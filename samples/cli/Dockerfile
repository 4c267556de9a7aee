# The panopticon command. See docs/operate/installing.md.
FROM docker.io/library/eclipse-temurin:25-jre

# A path in this folder, or the URL of a published panopticon-cli jar.
ARG JAR=target/panopticon.jar
ADD ${JAR} /opt/panopticon/panopticon.jar
COPY src/main/launcher/panopticon /opt/panopticon/
RUN chmod -R a+rX /opt/panopticon && ln -s /opt/panopticon/panopticon /usr/local/bin/panopticon

WORKDIR /rules
USER 65534:65534
ENTRYPOINT ["panopticon"]
