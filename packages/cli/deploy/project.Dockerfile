# The image of a project that has `narses` among its dependencies. Build it with the project as the context.
FROM node:26-slim
WORKDIR /app
# Only named files are copied, so that no secret reaches the image by accident.
COPY package.json package-lock.json ./
# COPY keeps the modes of the project, which a strict umask closes to the user of the container.
RUN npm ci --omit=dev && chmod -R a+rX .
# The programs run without npx, which would not pass SIGTERM on.
ENV PATH=/app/node_modules/.bin:$PATH
USER node
