<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian"
            xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
            xsi:schemaLocation="http://jboss.org/schema/arquillian http://jboss.org/schema/arquillian/arquillian_1_0.xsd">
  <defaultProtocol type="Servlet 5.0"/>
  <container qualifier="wildfly" default="true">
    <configuration>
      <property name="jbossHome">${wildfly.home}</property>
      <property name="modulePath">${wildfly.home}/modules${path.separator}${wildfly.modules}</property>
      <property name="serverConfig">standalone-mpreg.xml</property>
      <property name="jbossArguments">-Djboss.server.base.dir=${wildfly.base} -Dtls.key-store=${mpreg.test.keys}/server.p12 -Dtls.key-store-password=changeit -Dtls.clients=${mpreg.test.keys}/clients.p12 -Dtls.clients-password=changeit -Dtokens.store=${mpreg.test.keys}/tokens.p12 -Dtokens.store-password=changeit -Dtokens.issuer=https://issuer.example</property>
      <property name="javaVmArguments">-Xmx512m ${server.options} -Djava.net.preferIPv4Stack=true -Djboss.socket.binding.port-offset=${wildfly.offset}</property>
      <property name="managementAddress">127.0.0.1</property>
      <property name="managementPort">${wildfly.management}</property>
      <property name="startupTimeoutInSeconds">120</property>
    </configuration>
  </container>
</arquillian>
