<arquillian xmlns="http://jboss.org/schema/arquillian">
  <defaultProtocol type="Servlet 5.0"/>

  <container qualifier="liberty">
    <configuration>
      <property name="wlpHome">${server.home}</property>
      <property name="serverName">shop-test</property>
      <property name="deployType">xml</property>
      <property name="sharedLib">mpreg</property>
      <property name="javaVmArguments">-Xmx512m</property>
      <property name="httpPort">9089</property>
      <property name="verifyApps">mpreg</property>
      <property name="serverStartTimeout">180</property>
      <property name="verifyAppDeployTimeout">180</property>
      <property name="appDeployTimeout">180</property>
      <property name="appUndeployTimeout">60</property>
    </configuration>
  </container>

  <container qualifier="wildfly">
    <configuration>
      <property name="jbossHome">${server.home}</property>
      <property name="jbossArguments">-Dmpreg.node.data-dir=${server.home}/test-data</property>
      <property name="javaVmArguments">-Xmx512m -Djboss.http.port=9089 -Djboss.https.port=9088 -Djboss.management.http.port=9087</property>
      <property name="managementPort">9087</property>
      <property name="startupTimeoutInSeconds">180</property>
    </configuration>
  </container>
</arquillian>
