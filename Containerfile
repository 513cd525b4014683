# Zooscope without a desktop: `server`, `ensemble`, `serve` and the transfer commands. docs/server.md says how to build it.
FROM node:26-alpine AS installed
COPY zooscope-*.tgz /tmp/zooscope.tgz
# A global install would ignore --omit=optional.
RUN npm install --omit=optional --prefix /opt/zooscope /tmp/zooscope.tgz

FROM node:26-alpine
COPY --from=installed /opt/zooscope /opt/zooscope
RUN apk add --no-cache openssh-client kubectl
RUN mkdir /data && chown node:node /data
ENV PATH="/opt/zooscope/node_modules/.bin:$PATH" ZOOSCOPE_HOME=/data/zooscope ZOOSCOPE_CONTAINER=yes
USER node
WORKDIR /data
VOLUME /data
EXPOSE 2181 7181
# `serve` writes health-url when it is ready. The other commands have no health check, and must not count as unhealthy.
HEALTHCHECK --start-period=60s CMD ! tr '\0' '\n' </proc/1/cmdline | grep -qx serve || wget -q -Y off -O /dev/null "$(cat "$ZOOSCOPE_HOME/health-url")" || exit 1
ENTRYPOINT ["zooscope"]
CMD ["serve", "--host", "0.0.0.0"]
