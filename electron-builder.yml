appId: dev.kapacitor-lab
productName: Kapacitor Lab
directories:
  output: release
files:
  - dist/**
  - resources/scenarios/**
  - resources/samples/**
  - resources/icons/icon-32.png
  - package.json
  - LICENSE
  - '!**/*.map'
  # Electron loads only the Node-API build of LMDB, and runs only with glibc.
  - '!node_modules/@lmdb/*/*.{abi*,musl}.node'
  - '!node_modules/@lmdb/*/*.abi*.*.node'
  - '!node_modules/lmdb/{dependencies,src}/**'
# The app speaks only English. macOS has its own name for it.
electronLanguages: [en-US, en]
# People can read the licence without opening the archive. Each folder in dist/ has the notices of what it bundles.
extraResources:
  - LICENSE
  - from: dist
    to: notices
    filter: ['*/NOTICES.txt']
asarUnpack:
  - '**/*.node'
  - node_modules/lmdb/**
  # Terminals need helper programs, which can't run from inside an archive.
  - node_modules/@lydell/**
npmRebuild: false
icon: resources/icons/icon.png
extraMetadata:
  # A deb must name a page. This is what its tools write if a project has none.
  homepage: https://example.com/no-uri-given
  # Desktops find the name and the icon of a running window by this.
  desktopName: kapacitor-lab.desktop
linux:
  target: [AppImage, deb]
  maintainer: The Kapacitor Lab maintainers
  syncDesktopName: true
  category: Development
  synopsis: Runs a Kapacitor cluster on your computer and shows what happens in it
  extraFiles:
    - from: .tools/package/linux/kapacitor-lab
      to: bin/kapacitor-lab
deb:
  # The usual scripts would put the window on the PATH instead of the command line.
  afterInstall: .tools/package/linux/after-install
  afterRemove: .tools/package/linux/after-remove
toolsets:
  # This runtime is linked statically. The default one needs libfuse2, which current distributions don't install.
  appimage: 1.0.3
appImage:
  # By default, the desktop entry passes --no-sandbox.
  executableArgs: []
mac:
  target: dmg
  artifactName: kapacitor-lab-${version}-${arch}.${ext}
  category: public.app-category.developer-tools
  extendInfo:
    NSLocalNetworkUsageDescription: Kapacitor Lab connects to the Kapacitor and InfluxDB servers that you name.
win:
  target: nsis
protocols:
  name: Kapacitor Lab
  schemes: [kapacitor-lab]
electronFuses:
  # Members and command lines run with the same binary as plain Node.
  runAsNode: true
  # Without this, Electron also drops NODE_EXTRA_CA_CERTS.
  enableNodeOptionsEnvironmentVariable: true
  # Nobody can change the app through its arguments or files.
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  # The page comes from lab://app, never from a file.
  grantFileProtocolExtraPrivileges: false
