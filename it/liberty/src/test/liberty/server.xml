<?xml version="1.0" encoding="UTF-8"?>
<!-- The server of the contract suite. The features are those that users get, plus what deploying from a test needs. -->
<server description="MPREG contract suite">
  <featureManager>
    <feature>servlet-6.0</feature>
    <feature>websocket-2.1</feature>
    <feature>cdi-4.0</feature>
    <feature>enterpriseBeansLite-4.0</feature>
    <feature>concurrent-3.0</feature>
    <feature>jsonb-3.0</feature>
    <feature>restfulWS-3.1</feature>
    <feature>mpConfig-3.1</feature>
    <feature>mpFaultTolerance-4.1</feature>
    <feature>mpHealth-4.0</feature>
    <feature>mpMetrics-5.1</feature>
    <feature>appSecurity-5.0</feature>
    <feature>persistence-3.1</feature>
    <feature>pages-3.1</feature>
    <feature>localConnector-1.0</feature>
    <feature>usr:arquillian-support-jakarta-2.1</feature>
  </featureManager>
  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="${test.port}"/>
  <variable name="https.port" value="${test.https.port}"/>
  <webContainer upgradewritetimeout="10000"/>
  <variable name="mpreg.transport.streams" defaultValue="true"/>
  <variable name="tls.key-store" value="${keys}/server.p12"/>
  <variable name="tls.key-store-password" value="changeit"/>
  <variable name="tls.clients" value="${keys}/clients.p12"/>
  <variable name="tls.clients-password" value="changeit"/>
  <variable name="tokens.store" value="${keys}/tokens.p12"/>
  <variable name="tokens.store-password" value="changeit"/>
  <variable name="tokens.issuer" value="https://issuer.example"/>
  <applicationMonitor updateTrigger="mbean"/>
  <!-- Each deployment waits until the server has seen the change of this file. -->
  <config monitorInterval="100ms"/>
  <library id="mpreg">
    <fileset dir="${server.config.dir}/mpreg" includes="*.jar"/>
  </library>
  <basicRegistry id="users" realm="mpreg">
    <user name="ann" password="ann-secret"/>
    <user name="bob" password="bob-secret"/>
    <user name="cleo" password="cleo-secret"/>
    <group name="clerk">
      <member name="cleo"/>
    </group>
    <group name="mpreg-admin">
      <member name="ann"/>
    </group>
  </basicRegistry>
  <mpMetrics authentication="false"/>
</server>
