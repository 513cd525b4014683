name: prepare Linux
description: Prepares an Ubuntu runner for scripts/install-prerequisites.sh and the desktop tests.
runs:
  using: composite
  steps:
    # The runner's default Java is too old for the tests.
    - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
      with:
        distribution: temurin
        java-version: 25
    # The script installs kubectl and actionlint with micromamba.
    - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      with:
        init-shell: none
    - name: Allow the user namespaces that Chromium's sandbox needs
      shell: bash
      run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
