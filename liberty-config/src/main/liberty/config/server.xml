<?xml version="1.0" encoding="UTF-8"?>
<!-- An Open Liberty server with MPREG. Applications that share its API name the library "mpreg", see below. -->
<server description="MPREG">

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
  </featureManager>

  <variable name="http.host" defaultValue="127.0.0.1"/>
  <variable name="http.port" defaultValue="9080"/>
  <!-- security/tls.xml adds the HTTPS port. A port or a default for it here would replace that file's. -->
  <httpEndpoint id="defaultHttpEndpoint" host="${http.host}" httpPort="${http.port}"/>

  <!-- MPREG may carry the connections of its Java clients over the server's streams. The write timeout drops clients
       that stop reading. -->
  <webContainer upgradewritetimeout="10000"/>
  <variable name="mpreg.transport.streams" defaultValue="true"/>

  <!-- A link to another cluster, and a rule for the traffic that may leave (docs/how-to/federation.md):
  <variable name="mpreg.node.cluster" value="eu"/>
  <variable name="mpreg.federation.link.us" value="wss://us.example:9443"/>
  <variable name="mpreg.federation.rule.strong" value="quake.*.strong to=us"/>
  -->

  <!-- The API, loaded once for MPREG and for every application that names this library. -->
  <library id="mpreg">
    <fileset dir="${server.config.dir}/mpreg" includes="*.jar"/>
  </library>

  <enterpriseApplication id="mpreg" name="mpreg" location="mpreg.ear">
    <classloader commonLibraryRef="mpreg"/>
  </enterpriseApplication>

  <!-- The server's /metrics is as open as the node. -->
  <variable name="mpreg.transport.secured" defaultValue="false"/>
  <mpMetrics authentication="${mpreg.transport.secured}"/>
</server>
