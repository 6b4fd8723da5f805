<?xml version="1.0" encoding="UTF-8"?>
<!-- A node of Infinispan in the workloads beans, jcache and sessions. All caches are replicated, and synchronous. -->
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
        <regex>io\.mpreg\.bench\.(jcache|beans)\..*</regex>
        <regex>java\.(math|time)\..*</regex>
      </allow-list>
    </serialization>
    <!-- Nobody can change a string or a number, so these caches keep the objects. -->
    <replicated-cache name="strings"><encoding media-type="application/x-java-object"/></replicated-cache>
    <replicated-cache name="written"><encoding media-type="application/x-java-object"/></replicated-cache>
    <replicated-cache name="counters"><encoding media-type="application/x-java-object"/></replicated-cache>
    <!-- Its users keep records as objects too, and take care not to change the lists in them. -->
    <replicated-cache name="records"><encoding media-type="application/x-java-object"/></replicated-cache>
    <replicated-cache name="objects">
      <encoding>
        <key media-type="application/x-java-object"/>
        <value media-type="application/x-java-serialized-object"/>
      </encoding>
    </replicated-cache>
    <replicated-cache-configuration name="com.ibm.ws.session.*"/>
  </cache-container>
</infinispan>
