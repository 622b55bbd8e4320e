version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule: { interval: monthly }
  - package-ecosystem: cargo
    directory: /packages/crypto/addon
    schedule: { interval: monthly }
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
