<?xml version="1.0" encoding="UTF-8"?>
<!-- A node of Infinispan in the workload beans. Its cache is replicated, and synchronous. -->
<infinispan>
  <jgroups>
    <!-- Its own stack for TCP, on the loopback address and with a list of members instead of multicast. -->
    <stack name="loopback" extends="tcp">
      <TCP bind_addr="127.0.0.1" bind_port="${bench.infinispan.port}" port_range="0"/>
      <TCPPING initial_hosts="${bench.infinispan.members}" port_range="0" stack.combine="REPLACE" stack.position="MPING"/>
      <FD_SOCK2 stack.combine="REMOVE"/>
    </stack>
  </jgroups>
  <cache-container>
    <transport cluster="mpreg-bench" stack="loopback"/>
    <serialization marshaller="org.infinispan.commons.marshall.JavaSerializationMarshaller">
      <allow-list>
        <regex>java\.(lang|util)\..*</regex>
        <regex>io\.mpreg\.bench\.beans\..*</regex>
        <regex>java\.(math|time)\..*</regex>
      </allow-list>
    </serialization>
    <!-- Its users keep records as objects, and take care not to change the lists in them. -->
    <replicated-cache name="records"><encoding media-type="application/x-java-object"/></replicated-cache>
  </cache-container>
</infinispan>
