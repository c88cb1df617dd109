version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    groups:
      # Its packages depend on each other's versions. A test fails if one no longer supports Node.js 20.
      aws-sdk:
        applies-to: security-updates
        patterns: ['@aws-sdk/*', '@smithy/*']
    ignore:
      # These follow the oldest VS Code and Node.js that are supported.
      - dependency-name: '@types/vscode'
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']
      # Dependabot ignores `engines`, so it would propose versions that have left Node.js 20.
      # With `update-types`, an entry still lets security updates through. With `versions`, or only a name, it does not.
      # The AWS SDK leaves Node.js 20 without a new major version.
      - dependency-name: '@aws-sdk/*'
        update-types:
          - version-update:semver-major
          - version-update:semver-minor
          - version-update:semver-patch
      - dependency-name: '@smithy/*'
        update-types:
          - version-update:semver-major
          - version-update:semver-minor
          - version-update:semver-patch
      # The latest major versions of these tools need Node.js 22.
      - dependency-name: '@sparticuz/chromium'
        update-types: ['version-update:semver-major']
      - dependency-name: '@vscode/test-electron'
        update-types: ['version-update:semver-major']
      - dependency-name: '@vscode/vsce'
        update-types: ['version-update:semver-major']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
