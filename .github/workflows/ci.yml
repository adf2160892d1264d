name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

# A newer push to a pull request cancels the older run. Runs for main and for tags always finish.
concurrency:
  group: ${{ github.workflow }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test
      - run: npm test -- --portable

  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run audit

  failover-in-electron:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    env:
      # Only Linux has no display of its own.
      WITH_DISPLAY: ${{ startsWith(matrix.os, 'ubuntu') && 'xvfb-run' || 'env' }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run build
      - name: Download Electron
        run: node node_modules/electron/install.js
      - name: Crash the member that sends the alerts, and see another one take over
        env:
          ELECTRON_OVERRIDE_DIST_PATH: ${{ github.workspace }}/node_modules/electron/dist
        run: '"$WITH_DISPLAY" npx playwright test --project=electron window/readme.spec.ts --grep failover'
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: traces-${{ matrix.os }}
          path: .cache/e2e
          include-hidden-files: true

  system:
    strategy:
      fail-fast: false
      matrix:
        # The job `test` runs the other suites.
        suites:
          - window browser screens
          - processes as-macos load
          - programs system-recordings
          - simulation long-simulation
          - long-window
          - long-processes
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # The system tests use Debian's packages, and create network namespaces.
    container:
      image: node:26-bookworm
      # Chromium needs more than the default 64 MB of shared memory.
      options: --init --privileged --shm-size=2g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # One test builds earlier releases.
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install the servers, then run the suites
        run: .ci/run ${{ matrix.suites }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: traces-system-${{ strategy.job-index }}
          path: .cache/e2e-*
          include-hidden-files: true

  seeds:
    if: github.ref_type == 'tag'
    uses: ./.github/workflows/nightly.yml

  packages:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: Install, run, upgrade and remove both Debian packages in a container
        run: sudo env "PATH=$PATH" bash .ci/packages

  # This waits for no tests, so that a fault in an installer shows beside theirs.
  installers:
    if: github.event_name == 'push'
    strategy:
      fail-fast: false
      matrix:
        # Each runner builds for its own processor, because npm installs only the native modules that fit it.
        os: [ubuntu-latest, macos-latest, macos-15-intel, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    env:
      # `kapacitor-lab init` writes this address into its workflow.
      RELEASE_DOWNLOADS: ${{ github.ref_type == 'tag' && format('{0}/{1}/releases/download/{2}', github.server_url, github.repository, github.ref_name) || '' }}
      SIGNS_MAC: ${{ github.ref_type == 'tag' && startsWith(matrix.os, 'macos') || '' }}
      SIGNS_WINDOWS: ${{ github.ref_type == 'tag' && startsWith(matrix.os, 'windows') || '' }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - name: Check that the tag names this version
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$(node -p "require('./package.json').version")"
      - run: npm ci
      - name: Build the installers. Those of a release are signed if the secrets are set
        run: npm run dist
        env:
          DEBEMAIL: ${{ vars.MAINTAINER_EMAIL }}
          CSC_LINK: ${{ env.SIGNS_MAC && secrets.MAC_CERTIFICATE }}
          CSC_KEY_PASSWORD: ${{ env.SIGNS_MAC && secrets.MAC_CERTIFICATE_PASSWORD }}
          APPLE_ID: ${{ env.SIGNS_MAC && secrets.APPLE_ID }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ env.SIGNS_MAC && secrets.APPLE_APP_SPECIFIC_PASSWORD }}
          APPLE_TEAM_ID: ${{ env.SIGNS_MAC && secrets.APPLE_TEAM_ID }}
          WIN_CSC_LINK: ${{ env.SIGNS_WINDOWS && secrets.WINDOWS_CERTIFICATE }}
          WIN_CSC_KEY_PASSWORD: ${{ env.SIGNS_WINDOWS && secrets.WINDOWS_CERTIFICATE_PASSWORD }}
          AZURE_SIGNING: ${{ env.SIGNS_WINDOWS && vars.AZURE_SIGNING }}
          AZURE_TENANT_ID: ${{ env.SIGNS_WINDOWS && secrets.AZURE_TENANT_ID }}
          AZURE_CLIENT_ID: ${{ env.SIGNS_WINDOWS && secrets.AZURE_CLIENT_ID }}
          AZURE_CLIENT_SECRET: ${{ env.SIGNS_WINDOWS && secrets.AZURE_CLIENT_SECRET }}
      - name: Pack the npm file
        if: matrix.os == 'ubuntu-latest'
        run: npm pack --pack-destination release
      - name: Keep only one copy of the VS Code extension, which is the same on every system
        if: matrix.os != 'ubuntu-latest'
        run: rm release/*.vsix
      - uses: actions/upload-artifact@v6
        with:
          name: installers-${{ matrix.os }}
          if-no-files-found: error
          retention-days: 7
          path: |
            release/*.AppImage
            release/*.deb
            release/*.dmg
            release/*.exe
            release/*.tar.gz
            release/*.tgz
            release/*.vsix

  image:
    if: github.event_name == 'push'
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-latest, arch: amd64 }
          - { os: ubuntu-24.04-arm, arch: arm64 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    env:
      IMAGE: kapacitor-member:${{ matrix.arch }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Build the image, and see that it runs
        run: |
          docker build -f resources/server/Containerfile -t "$IMAGE" --provenance=false \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
          docker run --rm "$IMAGE" kapacitord version
          docker save --output "${IMAGE#*:}.tar" "$IMAGE"
      - uses: actions/upload-artifact@v6
        with:
          name: image-${{ matrix.arch }}
          retention-days: 7
          path: ${{ matrix.arch }}.tar

  release:
    if: github.ref_type == 'tag'
    needs: [test, audit, failover-in-electron, system, seeds, packages, installers, image]
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          pattern: installers-*
          merge-multiple: true
          path: release
      - uses: actions/download-artifact@v7
        with:
          pattern: image-*
          merge-multiple: true
          path: images
      - name: Publish the image, and name it in the release's manifests
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/kapacitor-member:${GITHUB_REF_NAME#v}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for arch in amd64 arm64; do
            docker load --input "images/$arch.tar"
            docker tag "kapacitor-member:$arch" "$image-$arch"
            docker push "$image-$arch"
          done
          docker buildx imagetools create --tag "$image" "$image-amd64" "$image-arm64"
          sed -e '/# Replace this with/d' -e "s|image: .*/kapacitor-member:.*|image: $image|" \
            resources/server/kubernetes.yml >release/kubernetes.yml
      - name: Write the checksums
        working-directory: release
        run: sha256sum -- * >../SHA256SUMS
      - name: Publish
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes release/* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
