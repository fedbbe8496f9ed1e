# A headless Quire device. This image has not been built or tested; see docs/install.md.
FROM node:26-bookworm-slim AS build
WORKDIR /src
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY . .
RUN npm pack

FROM node:26-bookworm-slim
COPY --from=build /src/quire-*.tgz /tmp/
RUN npm install --global --offline /tmp/quire-*.tgz \
  && rm /tmp/quire-*.tgz \
  && install -d -o node -g node -m 700 /data
# Makes /data/Quire the default data directory, also for `docker exec quire quire …`.
ENV XDG_CONFIG_HOME=/data
USER node
VOLUME /data
ENTRYPOINT ["quire", "serve", "--quiet-token"]
