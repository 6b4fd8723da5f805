<?xml version="1.0" encoding="UTF-8"?>
<!-- WildFly: takes the MPREG API, with its beans, from the server's module. Other servers ignore this file. -->
<jboss-deployment-structure>
  <deployment>
    <dependencies>
      <module name="mpreg.api" meta-inf="import"/>
    </dependencies>
  </deployment>
</jboss-deployment-structure>
