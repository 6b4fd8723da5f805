<?xml version="1.0" encoding="UTF-8"?>
<!-- The provider of Jakarta Messaging as a module, for mpreg-jms.rar and the applications.
     Put this file and mpreg-jms.jar in modules/mpreg/jms/main of the server. -->
<module xmlns="urn:jboss:module:1.9" name="mpreg.jms">
  <resources>
    <resource-root path="mpreg-jms.jar"/>
  </resources>
  <dependencies>
    <module name="mpreg.api"/>
    <module name="jakarta.jms.api"/>
    <module name="jakarta.resource.api"/>
    <module name="jakarta.transaction.api"/>
    <module name="java.naming"/>
    <module name="java.transaction.xa"/>
  </dependencies>
</module>
