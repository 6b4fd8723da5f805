<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian"
            xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
            xsi:schemaLocation="http://jboss.org/schema/arquillian http://jboss.org/schema/arquillian/arquillian_1_0.xsd">
  <defaultProtocol type="Servlet 5.0"/>
  <container qualifier="liberty" default="true">
    <configuration>
      <property name="wlpHome">${liberty.home}</property>
      <property name="usrDir">${liberty.usr}</property>
      <property name="serverName">contract</property>
      <property name="httpPort">${mpreg.test.port}</property>
      <property name="deployType">xml</property>
      <property name="sharedLib">mpreg</property>
      <property name="appDeployTimeout">120</property>
      <property name="appUndeployTimeout">60</property>
      <property name="serverStartTimeout">120</property>
      <property name="javaVmArguments">-Xmx512m ${server.options}</property>
    </configuration>
  </container>
</arquillian>
