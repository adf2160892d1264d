appId: dev.kapacitor-lab
productName: Kapacitor Lab
directories:
  output: release
files:
  - dist/**
  - resources/scenarios/**
  - resources/rules/**
  - resources/samples/**
  - resources/monitoring/**
  - resources/setup/**
  - resources/icons/icon-32.png
  - package.json
  - LICENSE
  - '!**/*.map'
  - '!dist/member/gossip-peer.js'
  # This bytecode fits only the Node that has built the app. In Electron, a lab's members save their own.
  - '!dist/**/*.bytecode'
  # Electron loads only the Node-API builds of LMDB and its decoder, and runs only with glibc.
  - '!node_modules/@{lmdb,msgpackr-extract}/*/*.{abi*,musl}.node'
  - '!node_modules/@{lmdb,msgpackr-extract}/*/*.abi*.*.node'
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
  # Desktops find the name and the icon of a running window by this.
  desktopName: kapacitor-lab.desktop
linux:
  # .tools/package/debs.ts makes the .deb, because electron-builder would install it into a folder with a space.
  target: AppImage
  syncDesktopName: true
  category: Development
  synopsis: Runs a Kapacitor cluster on your computer and shows what happens in it
  extraFiles:
    - from: .tools/package/linux/kapacitor-lab
      to: bin/kapacitor-lab
toolsets:
  # This runtime is linked statically. The default one needs libfuse2, which current distributions don't install.
  appimage: 1.0.3
appImage:
  artifactName: kapacitor-lab-${version}-${arch}.${ext}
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
  # GitHub would change the spaces of the default name, which would then differ from the one in the checksums.
  artifactName: kapacitor-lab-${version}-${arch}-setup.${ext}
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
