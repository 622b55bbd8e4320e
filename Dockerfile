# Builds an image with the programs of Narses: narses, narses-ledger, narses-etcd, narses-zookeeper and narses-consul.
# For an application of your own, `narses deploy` writes another Dockerfile. Both images have the same layout.
FROM node:24-slim AS package
WORKDIR /source
# Only the packed tarball leaves this stage.
COPY package.json pnpm-lock.yaml pnpm-workspace.yaml tsconfig.json tsconfig.base.json README.md LICENSE ./
COPY packages packages
COPY apps apps
COPY bench bench
COPY test test
RUN npx --yes pnpm@10.34.8 install --frozen-lockfile && npm run pack

FROM node:24-slim
WORKDIR /app
COPY --from=package /source/artifacts/narses-*.tgz ./
RUN npm init --yes && npm install --omit=dev ./narses-*.tgz && npm cache clean --force
# The programs run without npx, which would not pass SIGTERM on.
ENV PATH=/app/node_modules/.bin:$PATH
USER node
CMD ["narses", "--help"]
