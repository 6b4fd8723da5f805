<?xml version="1.0" encoding="UTF-8"?>
<!-- The API of MPREG as a module: loaded once for MPREG and for every application that depends on it.
     Put this file and mpreg-api.jar in modules/mpreg/api/main of the server. -->
<module xmlns="urn:jboss:module:1.9" name="mpreg.api">
  <resources>
    <resource-root path="mpreg-api.jar"/>
  </resources>
  <dependencies>
    <module name="jakarta.annotation.api"/>
    <module name="jakarta.enterprise.api"/>
    <module name="jakarta.enterprise.concurrent.api"/>
    <module name="jakarta.inject.api"/>
    <module name="jakarta.interceptor.api"/>
    <module name="jakarta.json.api"/>
    <module name="jakarta.json.bind.api"/>
    <module name="jakarta.transaction.api" optional="true"/>
    <module name="org.eclipse.microprofile.config.api"/>
    <module name="io.opentelemetry.api" optional="true"/>
    <module name="io.opentelemetry.context" optional="true"/>
    <!-- WildFly needs these modules to create the injected client's proxies, and reports WFLYWELD0052 without them. -->
    <module name="org.jboss.weld.api"/>
    <module name="org.jboss.weld.core"/>
    <module name="org.jboss.weld.spi"/>
    <module name="java.logging"/>
    <module name="java.management"/>
    <module name="java.naming"/>
    <module name="java.net.http"/>
    <module name="java.sql"/>
    <module name="java.transaction.xa"/>
    <module name="java.xml"/>
  </dependencies>
</module>
