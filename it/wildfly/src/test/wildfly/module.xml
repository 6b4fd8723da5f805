<?xml version="1.0" encoding="UTF-8"?>
<!-- The drivers of the data sources that test applications define. -->
<module xmlns="urn:jboss:module:1.9" name="drivers">
  <resources>
    <resource-root path="h2.jar"/>
    <resource-root path="postgresql.jar"/>
    <resource-root path="mariadb.jar"/>
  </resources>
  <dependencies>
    <module name="java.se"/>
  </dependencies>
</module>
