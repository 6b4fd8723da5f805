<?xml version="1.0" encoding="UTF-8"?>
<!-- A client of those members. Only a client can have a near cache for JCache. -->
<hazelcast-client xmlns="http://www.hazelcast.com/schema/client-config">
  <cluster-name>mpreg-bench</cluster-name>
  <network>
    <cluster-members><address>127.0.0.1:${bench.hazelcast.port}</address></cluster-members>
    <auto-detection enabled="false"/>
  </network>
  <!-- Nobody can change a string, so it needs no copy. -->
  <near-cache name="strings"><in-memory-format>OBJECT</in-memory-format></near-cache>
  <near-cache name="objects"><in-memory-format>BINARY</in-memory-format></near-cache>
</hazelcast-client>
