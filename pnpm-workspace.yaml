packages: [packages/*, apps/*, test, bench]
verifyDepsBeforeRun: install
engineStrict: true
strictPeerDependencies: true
confirmModulesPurge: false
pmOnFail: ignore
# No dependency needs its install script: the native ones ship prebuilt binaries in their tarballs.
allowBuilds: { esbuild: false, msgpackr-extract: false, classic-level: false, protobufjs: false }
# The newest releases of these need Node 22.
overrides: { p-retry: 7.1.1, strip-json-comments: 5.0.3 }
# Where recheck has no native build, it uses JavaScript instead of Java.
ignoredOptionalDependencies: [recheck-jar]
