version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    groups:
      minor:
        update-types: [minor, patch]
    ignore:
      # The oldest supported servers decide these versions.
      - dependency-name: "jakarta.*"
      - dependency-name: "org.eclipse.microprofile.*"
      - dependency-name: "io.opentelemetry:*"
  - package-ecosystem: npm
    directory: /mpreg-web
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
