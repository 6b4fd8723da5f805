<?xml version="1.0" encoding="UTF-8"?>
<!-- For WildFly: secured.cli sets the property, so that only MPREG gets its kinds of authentication. -->
<jboss-web>
  <security-domain>${io.mpreg.security-domain:other}</security-domain>
  <!-- The filter asks for authentication, so that it can report the cause of a refusal. -->
  <proactive-authentication>false</proactive-authentication>
</jboss-web>
