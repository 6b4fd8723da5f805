<?xml version="1.0" encoding="UTF-8"?>
<!-- A member of Hazelcast in the workloads beans and sessions: its defaults, on the loopback address only. -->
<hazelcast xmlns="http://www.hazelcast.com/schema/config">
  <cluster-name>mpreg-bench</cluster-name>
  <properties>
    <property name="hazelcast.phone.home.enabled">false</property>
    <property name="hazelcast.socket.bind.any">false</property>
  </properties>
  <network>
    <port auto-increment="false">${bench.hazelcast.port}</port>
    <interfaces enabled="true"><interface>127.0.0.1</interface></interfaces>
    <join>
      <auto-detection enabled="false"/>
      <multicast enabled="false"/>
      <tcp-ip enabled="true"><member>${bench.hazelcast.members}</member></tcp-ip>
    </join>
  </network>
  <!-- By default a cache evicts beyond 10 000 entries, which would lose sessions. -->
  <cache name="com.ibm.ws.session.meta.*">
    <key-type class-name="java.lang.String"/>
    <value-type class-name="java.util.ArrayList"/>
    <eviction size="10000000" max-size-policy="ENTRY_COUNT"/>
  </cache>
  <cache name="com.ibm.ws.session.attr.*">
    <key-type class-name="java.lang.String"/>
    <value-type class-name="[B"/>
    <eviction size="10000000" max-size-policy="ENTRY_COUNT"/>
  </cache>
</hazelcast>
