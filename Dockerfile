# Builds an image with the programs of Narses: narses, narses-ledger, narses-etcd, narses-zookeeper and narses-consul.
# For an application of your own, `narses deploy` writes another Dockerfile. Both images have the same layout.
FROM rust:1.100-bookworm AS rust

# This stage has a linker for the signature addon. The last stage has the same Debian, so that the addon loads there.
FROM node:26-bookworm AS package
COPY --from=rust /usr/local/cargo /usr/local/cargo
COPY --from=rust /usr/local/rustup /usr/local/rustup
ENV CARGO_HOME=/usr/local/cargo RUSTUP_HOME=/usr/local/rustup PATH=/usr/local/cargo/bin:$PATH
WORKDIR /source
# Only the packed tarball leaves this stage.
COPY package.json pnpm-lock.yaml pnpm-workspace.yaml tsconfig.json tsconfig.base.json README.md LICENSE ./
COPY packages packages
COPY apps apps
COPY bench bench
COPY test test
# `pack` alone would go on without the addon if cargo failed.
RUN npx --yes pnpm@12.31.0 install --frozen-lockfile && npm run addon && npm run pack

FROM node:26-bookworm-slim
WORKDIR /app
COPY --from=package /source/artifacts/narses-*.tgz ./
RUN npm init --yes && npm install --omit=dev ./narses-*.tgz && npm cache clean --force && chmod -R a+rX .
# The programs run without npx, which would not pass SIGTERM on.
ENV PATH=/app/node_modules/.bin:$PATH
USER node
# Narses would run without the addon and say nothing, so the build checks that it loads.
RUN node -e "require('./node_modules/narses/packages/crypto/addon/built/linux-' + process.arch + '.node')"
CMD ["narses", "--help"]
